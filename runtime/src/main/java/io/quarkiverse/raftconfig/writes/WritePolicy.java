package io.quarkiverse.raftconfig.writes;

import static io.quarkiverse.raftconfig.writes.WriteRule.APPROVAL;
import static io.quarkiverse.raftconfig.writes.WriteRule.CHECKED;
import static io.quarkiverse.raftconfig.writes.WriteRule.CONDITIONS;
import static io.quarkiverse.raftconfig.writes.WriteRule.DRIFT;
import static io.quarkiverse.raftconfig.writes.WriteRule.IF_MATCH;
import static io.quarkiverse.raftconfig.writes.WriteRule.KEY;
import static io.quarkiverse.raftconfig.writes.WriteRule.KNOWN_NAMES;
import static io.quarkiverse.raftconfig.writes.WriteRule.NAMES;
import static io.quarkiverse.raftconfig.writes.WriteRule.NEW_VALUES;
import static io.quarkiverse.raftconfig.writes.WriteRule.NEXT_START;
import static io.quarkiverse.raftconfig.writes.WriteRule.OTHER_APPLICATIONS;
import static io.quarkiverse.raftconfig.writes.WriteRule.PLANNABLE;
import static io.quarkiverse.raftconfig.writes.WriteRule.PROPOSABLE;
import static io.quarkiverse.raftconfig.writes.WriteRule.READABLE_SECRETS;
import static io.quarkiverse.raftconfig.writes.WriteRule.REMOVALS;
import static io.quarkiverse.raftconfig.writes.WriteRule.REQUIRED_TRIAL;
import static io.quarkiverse.raftconfig.writes.WriteRule.RESERVED_NAMES;
import static io.quarkiverse.raftconfig.writes.WriteRule.RIGHTS;
import static io.quarkiverse.raftconfig.writes.WriteRule.SIZE;
import static io.quarkiverse.raftconfig.writes.WriteRule.TIMES;
import static io.quarkiverse.raftconfig.writes.WriteRule.TRIABLE;
import static io.quarkiverse.raftconfig.writes.WriteRule.TYPES;
import static io.quarkiverse.raftconfig.writes.WriteRule.USED_NAMES;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Which rules a write must pass. Their order is that of the errors that clients see. {@code docs/architecture.md} has the same
 * table, and {@code WritePolicyTest} compares them.
 */
final class WritePolicy {

    /** Whatever the kind: to a member, a rollback that was sent as a transaction looks like any other. */
    private static final List<WriteRule> OF_FOLLOWERS = List.of(SIZE, NAMES, NEXT_START, OTHER_APPLICATIONS, KNOWN_NAMES,
            CHECKED);
    /** The application's own code may write what people may not. */
    private static final Set<WriteRule> ONLY_OVER_HTTP = EnumSet.of(KEY, IF_MATCH, REQUIRED_TRIAL, APPROVAL, PROPOSABLE, RIGHTS,
            DRIFT, REMOVALS, KNOWN_NAMES, USED_NAMES);

    private WritePolicy() {
    }

    static List<WriteRule> of(Write.Kind kind, Write.Origin origin) {
        return switch (origin) {
            case HTTP -> of(kind);
            case JAVA, LEADER -> of(kind).stream().filter(it -> !ONLY_OVER_HTTP.contains(it)).toList();
            case FOLLOWER -> OF_FOLLOWERS;
        };
    }

    private static List<WriteRule> of(Write.Kind kind) {
        return switch (kind) {
            case CHANGE -> List.of(TIMES, KEY, IF_MATCH, REQUIRED_TRIAL, APPROVAL, RESERVED_NAMES, PROPOSABLE, SIZE, NEW_VALUES,
                    CONDITIONS, PLANNABLE, NEXT_START, OTHER_APPLICATIONS, KNOWN_NAMES, READABLE_SECRETS, CHECKED, TRIABLE);
            case IMPORT -> List.of(REQUIRED_TRIAL, APPROVAL, RESERVED_NAMES, IF_MATCH, PROPOSABLE, SIZE, NEW_VALUES, CONDITIONS,
                    DRIFT, REMOVALS, NEXT_START, OTHER_APPLICATIONS, KNOWN_NAMES, USED_NAMES, READABLE_SECRETS, CHECKED);
            case APPROVAL -> List.of(TIMES, SIZE, TYPES, PLANNABLE, NEXT_START, OTHER_APPLICATIONS, READABLE_SECRETS, CHECKED);
            case BEGIN -> List.of(SIZE, NEW_VALUES, NEXT_START, OTHER_APPLICATIONS);
            // Going back needs no mapping that has the name.
            case UNDO -> List.of(KEY, IF_MATCH, REQUIRED_TRIAL, APPROVAL, PROPOSABLE, SIZE, TYPES, CONDITIONS, NEXT_START,
                    OTHER_APPLICATIONS, READABLE_SECRETS, CHECKED, TRIABLE);
            case ROLLBACK ->
                List.of(SIZE, TYPES, IF_MATCH, RIGHTS, APPROVAL, PROPOSABLE, OTHER_APPLICATIONS, READABLE_SECRETS, CHECKED);
            case RESTORE -> List.of(SIZE, TYPES);
            case CANCEL, RETIRE -> List.of(APPROVAL, PROPOSABLE);
            // A temporary value must end, even if its earlier value is not allowed any more.
            case END, UPKEEP -> List.of();
        };
    }

    static boolean requires(WriteRule rule, Write write) {
        return of(write.kind(), write.origin()).contains(rule);
    }
}
