package io.quarkiverse.raftconfig.runtime.live;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;

/** The reason why a bean or setting can't use the current values. The object is reused as long as the same values fail. */
final class ReloadFailure {
    private final String owner;
    private final String reason;

    /** @param reason without the value of a property */
    ReloadFailure(String owner, String reason) {
        this.owner = owner;
        this.reason = reason;
    }

    /** The class of the cause, and where it was thrown. Its message may contain a secret. */
    static String reason(Throwable failure) {
        Throwable cause = failure;
        Set<Throwable> seen = new HashSet<>();
        while (seen.add(cause) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        // The JDK's classes have a module: "at Integer.parseInt" would not help.
        return cause.getClass().getName() + Stream.of(cause.getStackTrace()).filter(it -> it.getModuleName() == null)
                .findFirst().map(it -> " at " + it).orElse("");
    }

    /** @param names without profiles, whose present values it does not use */
    RejectedValues rejecting(Set<String> names) {
        return new RejectedValues(owner, reason, names);
    }

    void log(StateWithTrial state) {
        RaftConfigLog.LOG.newValuesRejected(owner, state.revision(), reason);
    }

    @Override
    public String toString() {
        return owner + " (" + reason + ")";
    }
}
