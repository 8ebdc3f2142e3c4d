package io.quarkiverse.raftconfig.rest.webhooks;

import java.time.Duration;
import java.time.Instant;

import io.quarkiverse.raftconfig.api.webhooks.DeliveryView;

/**
 * The result of one attempt to send an event. It has nothing of the response but its status.
 *
 * @param outcome the HTTP status, or one of the errors below
 * @param retryAfter how long the endpoint wants the next attempt to wait; not stored
 */
public record DeliveryResult(String outcome, Instant at, Duration retryAfter) {

    static final String TIMEOUT = "timeout";
    static final String UNREACHABLE = "unreachable";
    static final String TLS_FAILED = "tls-failed";
    /** The proxy can't be reached, or has refused to connect to the endpoint. */
    static final String PROXY_FAILED = "proxy-failed";
    static final String PROXY_INVALID = "proxy-invalid";
    static final String HOST_NOT_ALLOWED = "host-not-allowed";
    /** The leader can't decrypt the URL. */
    static final String KEY_MISSING = "key-missing";
    /** A bug. The log has the exception. */
    static final String INTERNAL_ERROR = "internal-error";

    DeliveryResult(String outcome, Instant at) {
        this(outcome, at, Duration.ZERO);
    }

    boolean isSuccess() {
        return outcome.startsWith("2");
    }

    /** Whether the endpoint wants no more events. */
    boolean isGone() {
        return outcome.equals("410");
    }

    /**
     * How often an event may fail in this way before the event itself is suspected. A firewall answers 403 for its content, or
     * closes the connection, and a program may crash on it. But those can also be faults that pass, so they get about an hour.
     */
    int attemptsBeforeTest() {
        return switch (outcome) {
            // The endpoint asks for the event again.
            case "408", "429", "502", "503", "504" -> Integer.MAX_VALUE;
            // The content of an event can't cause these.
            case "407", PROXY_FAILED, PROXY_INVALID, TLS_FAILED, HOST_NOT_ALLOWED, KEY_MISSING -> Integer.MAX_VALUE;
            default -> outcome.startsWith("4") ? 5 : 20;
        };
    }

    private boolean isStatus() {
        return Character.isDigit(outcome.charAt(0));
    }

    DeliveryView view() {
        return isStatus() ? new DeliveryView(isSuccess(), at.toString(), Integer.valueOf(outcome), "")
                : new DeliveryView(false, at.toString(), null, outcome);
    }

    @Override
    public String toString() {
        return isStatus() ? "status " + outcome : outcome;
    }
}
