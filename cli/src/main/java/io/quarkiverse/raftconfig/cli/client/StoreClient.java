package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

import io.quarkiverse.raftconfig.cli.terminal.Terminal;

/**
 * Sends requests to a store with one or more addresses. A request goes to the next address if one fails.
 * <p>
 * A write is <em>in doubt</em> once its response is lost, or says that the outcome is unknown. It is then repeated only if it
 * has an idempotency key, and only the answer to that key ends the doubt. A later rejection does not, because the first request
 * may still be in progress.
 */
public final class StoreClient {
    private static final Duration PAUSE = Duration.ofMillis(500);
    /** An application that has just started is often too slow for its first check. */
    private static final int UNCHECKED_REPEATS = 2;

    private final String name;
    private final List<String> addresses;
    private final Login login;
    private final HttpTransport transport;
    private int current;

    /** @param timeout how long one address may work on a request, and how long a request is repeated */
    public StoreClient(StoreSettings settings, Duration timeout, Terminal terminal) {
        this.name = settings.name();
        this.addresses = settings.addresses();
        this.login = new Login(settings, terminal);
        this.transport = new HttpTransport(timeout, settings.caFile().map(TrustedCertificates::trusting).orElse(null));
    }

    public String name() {
        return name;
    }

    /** @throws CommandFailure unless an address answers with success */
    public Response send(Request request) {
        Map<String, String> reasons = new LinkedHashMap<>();
        long deadline = deadline();
        boolean isInDoubt = false;
        boolean hasReached = false;
        for (int attempts = 1;; attempts++) {
            String address = addresses.get(current);
            boolean isLost;
            try {
                Response response = sendTo(address, request);
                if (response.isSuccess()) {
                    return response;
                } else if (!isTemporary(response)) {
                    // After 412, the condition of the first request can't hold any more either.
                    throw isInDoubt && response.status() != 412 ? unknown(request, reasons, response.json())
                            : rejected(response);
                }
                reasons.put(address,
                        response.isProblem() ? Response.messageOf(response.json()) : "HTTP status " + response.status());
                isLost = response.status() != 429 && !(response.status() == 503 && response.isProblem());
                hasReached = true;
            } catch (IOException e) {
                reasons.put(address, String.valueOf(e.getMessage()));
                isLost = !(e instanceof HttpTransport.NotDelivered);
                hasReached |= isLost;
            }
            if (isLost && request.changesStore() && !isInDoubt) {
                isInDoubt = true;
                deadline = deadline();
            }
            boolean isOver = attempts >= addresses.size() && (!hasReached || System.nanoTime() - deadline > 0);
            if (isInDoubt && (isOver || !request.hasKey())) {
                throw unknown(request, reasons, Json.MISSING);
            } else if (isOver) {
                throw new CommandFailure(ExitCode.NOT_REACHABLE, lines("The store " + name + " is not reachable."
                        + (request.isRead() ? "" : " Nothing was changed."), reasons), Json.MISSING);
            }
            current = (current + 1) % addresses.size();
            if (attempts % addresses.size() == 0) {
                pause();
            }
        }
    }

    /** Lets the next request begin at the next address, after a pause. */
    public void moveOn() {
        current = (current + 1) % addresses.size();
        pause();
    }

    private Response sendTo(String address, Request request) throws IOException {
        Response response = transport.send(address, request, login.authorization());
        if (response.status() == 401 && login.ask()) {
            response = transport.send(address, request, login.authorization());
        }
        for (int i = 0; i < UNCHECKED_REPEATS && response.is("unchecked"); i++) {
            pause();
            response = transport.send(address, request, login.authorization());
        }
        return response;
    }

    private static boolean isTemporary(Response response) {
        return response.status() == 429 || (response.status() >= 500 && response.status() != 507 && !response.is("unchecked"));
    }

    private CommandFailure rejected(Response response) {
        if (response.status() == 401) {
            return login.rejected();
        } else if (!response.isProblem()) {
            return new CommandFailure(ExitCode.REJECTED, "The request was rejected with HTTP status " + response.status() + "."
                    + (response.status() == 413 ? " Raise quarkus.http.limits.max-body-size, or the limit of a proxy." : ""));
        }
        return new CommandFailure(response.is("not-found") ? ExitCode.NOT_FOUND : ExitCode.REJECTED, List.of(),
                response.json());
    }

    private static CommandFailure unknown(Request request, Map<String, String> reasons, Json laterProblem) {
        List<String> lines = lines("The outcome is unknown: the change may have been made. To check, run: "
                + request.howToCheck(), reasons);
        if (!laterProblem.isMissing()) {
            lines.add("The store rejected the retry: " + Response.messageOf(laterProblem));
        }
        return new CommandFailure(ExitCode.OUTCOME_UNKNOWN, lines, Json.MISSING);
    }

    private static List<String> lines(String summary, Map<String, String> reasons) {
        List<String> lines = new ArrayList<>(List.of(summary));
        reasons.forEach((address, reason) -> lines.add("! " + address + ": " + reason));
        return lines;
    }

    /** The {@link System#nanoTime} until which a request that begins now is repeated. */
    public long deadline() {
        return System.nanoTime() + transport.timeout().toNanos();
    }

    private static void pause() {
        LockSupport.parkNanos(PAUSE.toNanos());
    }
}
