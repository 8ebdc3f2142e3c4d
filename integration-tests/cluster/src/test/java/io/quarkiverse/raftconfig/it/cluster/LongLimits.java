package io.quarkiverse.raftconfig.it.cluster;

import java.util.List;
import java.util.stream.Stream;

/** Options with which a process outlasts a stall of two seconds on a busy machine: it causes no election and no timeout. */
final class LongLimits {

    /** The shortest limit of the product, that of a hand-over, is 3 s with this factor. */
    static final List<String> PROPERTIES = properties(6);

    static final List<String> JVM = jvm(PROPERTIES);

    /** For tests that wait until a limit of a check or a trial expires. The shortest of those is 3 s with this factor. */
    static final List<String> JVM_WITH_EXPIRING_LIMITS = jvm(properties(3));

    private LongLimits() {
    }

    /** An idle leader sends a heartbeat every quarter of the election timeout, so a stall must be shorter than the rest. */
    private static List<String> properties(int factor) {
        return List.of("-Draft-config.test.time-factor=" + factor, "-Dquarkus.raft-config.election-timeout=5s",
                "-Dquarkus.raft-config.startup.timeout=" + Cluster.START_TIMEOUT.toSeconds() + "s",
                "-Dquarkus.raft-config.shutdown.timeout=30s");
    }

    private static List<String> jvm(List<String> properties) {
        return Stream.concat(Cluster.SMALL_JVM.stream(), properties.stream()).toList();
    }

    /** For the processes that a script starts. */
    static void passTo(ProcessBuilder script) {
        script.environment().merge("JAVA_TOOL_OPTIONS", String.join(" ", PROPERTIES), (own, added) -> own + " " + added);
    }
}
