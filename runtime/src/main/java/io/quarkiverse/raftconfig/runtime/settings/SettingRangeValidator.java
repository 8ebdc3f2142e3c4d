package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.name.RestrictedNames;
import io.quarkiverse.raftconfig.raft.RaftSettings;

/** Validates the numbers, durations, sizes and patterns among the settings. Their rules are the same in each launch mode. */
record SettingRangeValidator(RaftConfigSettings settings, SettingProblems problems) {

    /** More voters would only make each write slower. */
    static final int VOTERS_MAX = 99;
    private static final int NAME_SIZE_MAX = 255;
    private static final Duration ELECTION_TIMEOUT_MIN = Duration.ofMillis(10);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration CENTURY = Duration.ofDays(36_500);
    /** A write is one log entry, which must fit into one message to a peer: 16 MiB, or 40 MiB if it is encrypted. */
    private static final long ENTRY_BYTES_MAX = 12L << 20;
    private static final String ENTRY_MAX = "12M";
    /** An import of this many small properties still fits into such a message, with the overhead of each. */
    private static final int PROPERTIES_MAX = 1_000_000;
    /** The most for one node. A leader accepts more than twice as many from each peer. */
    private static final int IN_FLIGHT_MAX = 10_000;
    /** A quarter of the log's size limit, so that a snapshot is taken before the log is full. */
    private static final long SNAPSHOT_BYTES_MAX = RaftSettings.DEFAULTS.logBytesMax() / 4;
    /** Larger sizes don't fit into an array. */
    private static final long BYTES_MAX = 1L << 30;

    void check() {
        checkNumbers();
        checkDurations();
        checkSizes();
        checkRights(settings.rights());
        checkApplicationGlobs("names.application-trial", settings.names().applicationTrial().orElse(List.of()));
        checkApplicationGlobs("names.application-approval", settings.names().applicationApproval().orElse(List.of()));
        settings.trials().acceptable().ifPresent(this::checkObjections);
    }

    private void checkNumbers() {
        problems.range("peer.port", settings.peer().port(), 0, 65_535);
        settings.voters().ifPresent(voters -> problems.range("voters", voters, 1, VOTERS_MAX));
        problems.range("limits.name-size", settings.limits().nameSize(), 1, NAME_SIZE_MAX);
        problems.range("limits.properties", settings.limits().properties(), 1, PROPERTIES_MAX);
        problems.range("limits.transaction-operations", settings.limits().transactionOperations(), 1, Integer.MAX_VALUE);
        problems.range("limits.watches", settings.limits().watches(), 0, Integer.MAX_VALUE);
        problems.range("limits.in-flight", settings.limits().inFlight(), 1, IN_FLIGHT_MAX);
        problems.range("idempotency.keys", settings.idempotency().keys(), 1, Integer.MAX_VALUE);
        problems.range("history.revisions", settings.history().revisions(), 1, Integer.MAX_VALUE);
        problems.range("snapshot.entries", settings.snapshot().entries(), 1, Integer.MAX_VALUE);
        if (!StartupValues.isValid(settings.startup().values())) {
            problems.add("startup.values", settings.startup().values(), "all, none, or the number of an earlier revision");
        }
        if (settings.peer().host().isBlank()) {
            problems.add("peer.host", settings.peer().host(), "an address of this machine, or 0.0.0.0 for all");
        }
    }

    private void checkDurations() {
        Duration electionTimeout = settings.electionTimeout();
        boolean electionIsValid = problems.range("election-timeout", electionTimeout, ELECTION_TIMEOUT_MIN, HOUR);
        boolean heartbeatIsValid = problems.range("heartbeat-interval", settings.heartbeatInterval(), Duration.ofMillis(1),
                HOUR);
        if (electionIsValid && heartbeatIsValid && settings.heartbeatInterval().compareTo(electionTimeout) >= 0) {
            problems.add("heartbeat-interval", SettingProblems.text(settings.heartbeatInterval()),
                    "less than " + key("election-timeout") + " (" + SettingProblems.text(electionTimeout) + "), otherwise "
                            + "followers start elections although the leader works. A tenth of it is a good value");
        }
        settings.replaceLostAfter().ifPresent(it -> problems.range("replace-lost-after", it, Duration.ofSeconds(1), YEAR));
        settings.removeGoneAfter().ifPresent(it -> problems.range("remove-gone-after", it, Duration.ofSeconds(1), YEAR));
        problems.range("checks.timeout", settings.checks().timeout(), Duration.ofSeconds(1), Duration.ofMinutes(1));
        problems.range("trials.min-duration", settings.trials().minDuration(), WriteOptions.TRIAL_MIN, WriteOptions.TRIAL_MAX);
        problems.range("startup.timeout", settings.startup().timeout(), Duration.ofMillis(1), DAY);
        problems.range("restart.drain-time", settings.restart().drainTime(), Duration.ZERO, HOUR);
        problems.range("shutdown.timeout", settings.shutdown().timeout(), Duration.ofMillis(1), HOUR);
        problems.range("shutdown.majority-timeout", settings.shutdown().majorityTimeout(), Duration.ZERO, HOUR);
        problems.range("idempotency.age", settings.idempotency().age(), Duration.ofMillis(1), YEAR);
        problems.range("history.age", settings.history().age(), Duration.ofMillis(1), CENTURY);
    }

    private void checkSizes() {
        RaftConfigSettings.Limits limits = settings.limits();
        problems.size("limits.state-size", limits.stateSize(), BYTES_MAX, "1G");
        limits.applicationSize().ifPresent(bytes -> problems.size("limits.application-size", bytes, BYTES_MAX, "1G"));
        problems.size("limits.import-size", limits.importSize(), ENTRY_BYTES_MAX, ENTRY_MAX);
        problems.size("snapshot.size", settings.snapshot().size(), SNAPSHOT_BYTES_MAX, "64M");
        boolean areValid = problems.size("limits.value-size", limits.valueSize(), ENTRY_BYTES_MAX, ENTRY_MAX)
                && problems.size("limits.transaction-size", limits.transactionSize(), ENTRY_BYTES_MAX, ENTRY_MAX);
        if (areValid && limits.valueSize().asLongValue() > limits.transactionSize().asLongValue()) {
            problems.add("limits.value-size", limits.valueSize().asLongValue() + " bytes", "at most "
                    + key("limits.transaction-size") + " (" + limits.transactionSize().asLongValue()
                    + " bytes), because a larger value does not fit into a write");
        }
    }

    private void checkRights(RaftConfigSettings.Rights rights) {
        checkPatterns("rights.applications.read", rights.applications().read());
        checkPatterns("rights.applications.write", rights.applications().write());
        checkPatterns("rights.applications.own", rights.applications().own());
        rights.applications().profiles().stream().filter(it -> !PropertyName.isProfile(it))
                .forEach(it -> problems.add("rights.applications.profiles", it, "names of profiles, such as prod,eu"));
        for (String prefix : rights.prefixes().keySet()) {
            String name = prefix.endsWith(".") ? prefix + "x" : prefix;
            if (PropertyName.problem(name) != null) {
                problems.add("rights.prefixes", prefix, "the beginning of property names, up to a dot, such as "
                        + key("rights.prefixes") + ".\"pricing.\".read");
            }
        }
    }

    private void checkPatterns(String setting, Optional<List<String>> patterns) {
        String placeholder = RaftConfigSettings.Rights.Applications.PLACEHOLDER;
        patterns.orElse(List.of()).stream()
                .filter(it -> !it.contains(placeholder) || it.indexOf(placeholder) != it.lastIndexOf(placeholder))
                .forEach(it -> problems.add(setting, it,
                        "roles that have " + placeholder + " once, such as team-" + placeholder));
    }

    private void checkApplicationGlobs(String setting, List<String> globs) {
        globs.stream().filter(it -> !RestrictedNames.isOfApplication(it)).forEach(glob -> problems.add(setting, glob,
                "globs that begin with the name of one application, such as %orders.* or %orders.payments.*"));
    }

    private void checkObjections(List<String> words) {
        words.stream().filter(it -> ObjectionKind.named(List.of(it)).isEmpty()).findFirst()
                .ifPresent(it -> problems.add("trials.acceptable", it, "a list of failures, refusals, latency or errors"));
    }
}
