package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;

/**
 * Holds up the start while the store has values with which Quarkus would end it, and reports a failed start for them. No bean
 * exists yet, so no code runs with a wrong value. After {@code startup.timeout} the start goes on, and Quarkus decides.
 *
 * @param finder returns the stored names with such values
 * @param variables returns the environment variables that would override stored names
 */
record CorrectionWait(ValidatedSettings settings, Node node, StartReporter reporter,
        Function<StateWithTrial, List<String>> finder, Function<List<String>, List<String>> variables) {

    /**
     * False if no correction can arrive. A node that waits has no HTTP API, so a member needs another one. A developer wants to
     * see the error at once.
     */
    static boolean canSucceed(ValidatedSettings settings, Node node) {
        return settings.isStartRecorded()
                && (node.status() instanceof MemberStatus member ? !member.peers().isEmpty() : !settings.follow().isEmpty());
    }

    /**
     * @param first the state with which the start was reported
     * @return whether it has waited
     */
    boolean awaitValidValues(StateWithTrial first, Supplier<StateWithTrial> states) {
        InvalidNames invalid = invalidIn(first);
        if (invalid.names().isEmpty()) {
            return false;
        }
        reporter.failsFor(invalid.revision(), invalid.names());
        InvalidNames reported = invalid;
        long deadline = node.clock().nowMillis() + settings.mapping().startup().timeout().toMillis();
        while (!invalid.names().isEmpty() && awaitWrite(invalid, deadline)) {
            StateWithTrial now = states.get();
            invalid = invalidIn(now);
            if (!reported.cover(invalid.names(), now.committed())) {
                reporter.failsFor(invalid.revision(), invalid.names());
                reported = invalid;
            }
        }
        return true;
    }

    private InvalidNames invalidIn(StateWithTrial state) {
        try {
            return new InvalidNames(state.revision(), finder.apply(state));
        } catch (RuntimeException e) {
            // Quarkus makes its own check. The message may contain a value.
            RaftConfigLog.LOG.debugf("The stored values were not checked before the start: %s", e.getClass().getName());
            return new InvalidNames(state.revision(), List.of());
        }
    }

    /** False if none has come before the deadline. */
    private boolean awaitWrite(InvalidNames invalid, long deadline) {
        long leftMillis = deadline - node.clock().nowMillis();
        if (leftMillis <= 0) {
            return false;
        }
        var hasCome = node.awaitRevision(invalid.revision() + 1, leftMillis).handle((_, failure) -> failure == null)
                .toCompletableFuture();
        new StartWait(settings, node).awaitOrStop(hasCome.thenApply(_ -> null), () -> describe(invalid.names()),
                Long.MAX_VALUE);
        return hasCome.join();
    }

    private String describe(List<String> names) {
        String problem = "a correction, for at most " + key("startup.timeout")
                + ", because the application can't use the stored value of " + PropertyName.shortened(names, name -> name);
        if (node.isFollower()) {
            return problem + ". Correct it in the store";
        }
        List<String> overriding = variables.apply(names);
        return problem + ". Correct it through the HTTP API of another replica. If none runs, start one with "
                + (overriding.isEmpty() ? "QUARKUS_RAFT_CONFIG_STARTUP_VALUES=none"
                        : "a valid value in the environment variable " + PropertyName.shortened(overriding, name -> name));
    }
}
