package io.quarkiverse.raftconfig.writes;

import static io.quarkiverse.raftconfig.writes.WriteRule.APPROVAL;
import static io.quarkiverse.raftconfig.writes.WriteRule.CHECKED;
import static io.quarkiverse.raftconfig.writes.WriteRule.DRIFT;
import static io.quarkiverse.raftconfig.writes.WriteRule.IF_MATCH;
import static io.quarkiverse.raftconfig.writes.WriteRule.KEY;
import static io.quarkiverse.raftconfig.writes.WriteRule.KNOWN_NAMES;
import static io.quarkiverse.raftconfig.writes.WriteRule.NAMES;
import static io.quarkiverse.raftconfig.writes.WriteRule.NEXT_START;
import static io.quarkiverse.raftconfig.writes.WriteRule.OTHER_APPLICATIONS;
import static io.quarkiverse.raftconfig.writes.WriteRule.OVERRIDES;
import static io.quarkiverse.raftconfig.writes.WriteRule.PROPOSABLE;
import static io.quarkiverse.raftconfig.writes.WriteRule.REMOVALS;
import static io.quarkiverse.raftconfig.writes.WriteRule.REQUIRED_TRIAL;
import static io.quarkiverse.raftconfig.writes.WriteRule.REVEALABLE;
import static io.quarkiverse.raftconfig.writes.WriteRule.RIGHTS;
import static io.quarkiverse.raftconfig.writes.WriteRule.SIZE;
import static io.quarkiverse.raftconfig.writes.WriteRule.USED_NAMES;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rules of one {@link WriteKind}, for each origin. Their order is that of the errors that clients see.
 * {@code docs/contributing/architecture.md} has all policies in one table, and {@code WritePolicyTest} compares it with the
 * code.
 *
 * @param overHttp all rules of the kind
 * @param inProcess those that also hold for the Java API and for the leader
 */
record WritePolicy(List<WriteRule> overHttp, List<WriteRule> inProcess) {

    /** The same for all kinds: a member can't tell a rollback that was sent as a transaction from any other transaction. */
    private static final List<WriteRule> OF_FOLLOWERS = List.of(SIZE, NAMES, NEXT_START, OTHER_APPLICATIONS, KNOWN_NAMES,
            CHECKED);
    /** The application's own code may write what people may not. */
    private static final Set<WriteRule> ONLY_OVER_HTTP = EnumSet.of(KEY, IF_MATCH, REQUIRED_TRIAL, APPROVAL, PROPOSABLE, RIGHTS,
            REVEALABLE, DRIFT, REMOVALS, OVERRIDES, KNOWN_NAMES, USED_NAMES);

    static WritePolicy of(WriteRule... rules) {
        return new WritePolicy(List.of(rules), Stream.of(rules).filter(it -> !ONLY_OVER_HTTP.contains(it)).toList());
    }

    List<WriteRule> rulesFor(Write.Origin origin) {
        return switch (origin) {
            case HTTP -> overHttp;
            case JAVA, LEADER -> inProcess;
            case FOLLOWER -> OF_FOLLOWERS;
        };
    }
}
