package io.quarkiverse.raftconfig.runtime.boot;

import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.PropertyName;

/**
 * Keeps a starting instance from becoming ready while it uses another value in place of a stored secret. Its node still runs,
 * because only running members can store a lost secret again. Thread-safe.
 *
 * <pre>
 * STARTING ── a secret can't be read ──► LACKING ── all are stored again, or removed ──► CHECKING
 *  │    ▲                                                                                  │  │
 *  │    └────────────────────────── it uses the stored values ─────────────────────────────┘  │ it keeps a wrong value
 *  ▼ it has caught up, or was reported as ready                                               ▼
 * RUNNING: it never leaves the load balancer for a stored value                            EXITING
 * </pre>
 */
final class SecretsReadiness {
    private enum Phase {
        STARTING,
        LACKING,
        CHECKING,
        EXITING,
        RUNNING
    }

    private final Supplier<Set<String>> unreadable;
    private final BooleanSupplier hasSettled;
    private final Supplier<CompletionStage<Boolean>> usesStoredValues;
    private final Runnable exit;
    private Phase phase;

    /**
     * @param hasLacked whether a secret was unreadable when the application began to read its configuration
     * @param unreadable the stored secrets that the application would read now, and this node can't decrypt
     * @param hasSettled whether the node has had the current values
     * @param usesStoredValues finds out whether no place of the application keeps another value
     * @param exit ends the process, so that it is started again; must not block
     */
    SecretsReadiness(boolean hasLacked, Supplier<Set<String>> unreadable, BooleanSupplier hasSettled,
            Supplier<CompletionStage<Boolean>> usesStoredValues, Runnable exit) {
        this.phase = hasLacked ? Phase.LACKING : Phase.STARTING;
        this.unreadable = unreadable;
        this.hasSettled = hasSettled;
        this.usesStoredValues = usesStoredValues;
        this.exit = exit;
    }

    /** Called after each change, and when the node has caught up. */
    synchronized void update() {
        if (phase != Phase.STARTING && phase != Phase.LACKING) {
            return;
        }
        // First, so that the state which is read next is at least the one with which it has settled.
        boolean isSettled = hasSettled.getAsBoolean();
        if (!unreadable.get().isEmpty()) {
            phase = Phase.LACKING;
        } else if (phase == Phase.LACKING) {
            phase = Phase.CHECKING;
            usesStoredValues.get().whenComplete((isRight, failure) -> checked(failure == null && isRight));
        } else if (isSettled) {
            phase = Phase.RUNNING;
        }
    }

    private synchronized void checked(boolean isRight) {
        if (isRight) {
            phase = Phase.STARTING;
            update();
        } else {
            phase = Phase.EXITING;
            exit.run();
        }
    }

    /** Called if nothing else keeps the instance from being ready. Returns the reason for staying unready, or null for good. */
    synchronized @Nullable String admit() {
        update();
        if (phase == Phase.STARTING || phase == Phase.RUNNING) {
            phase = Phase.RUNNING;
            return null;
        } else if (phase == Phase.LACKING) {
            return "the application uses other values in place of these stored secrets, which this node can't decrypt: "
                    + PropertyName.shortened(new TreeSet<>(unreadable.get()), name -> name)
                    + ". Restart it with their quarkus.raft-config.secrets.key. If that is lost, give all members a new key, "
                    + "and store the secrets again";
        }
        return "the application has started without a stored secret, and "
                + (phase == Phase.EXITING ? "must restart to use it" : "is about to get it");
    }
}
