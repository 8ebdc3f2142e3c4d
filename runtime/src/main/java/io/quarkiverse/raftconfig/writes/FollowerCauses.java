package io.quarkiverse.raftconfig.writes;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Cause.Detail;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.writes.kinds.UndoByTransaction;

/**
 * Decides on a member which cause the write of a follower gets. A follower may be faulty or compromised, so the member accepts
 * only an import, which anybody who may write can make, and a rollback or an undo that the history confirms.
 */
final class FollowerCauses {
    private static final Set<Detail> OF_IMPORTS = Set.of(Detail.SOURCE, Detail.COMMIT, Detail.COUNT);

    /** Printable ASCII without blanks, because clients may show a detail without quotes. */
    private static final Pattern DETAIL = Pattern.compile("[!-~]{1,200}");

    private FollowerCauses() {
    }

    /** @return {@link Cause#CHANGE} if the follower has named no cause, or one that it may not name */
    static Cause accepted(StampedCommand write, ClientVisibleState state) {
        if (write instanceof Rollback rollback) {
            return Cause.of(Cause.Kind.ROLLBACK).with(Detail.REVISION, rollback.toRevision());
        }
        Cause named = write.cause();
        long revision = named.number(Detail.REVISION);
        List<Change> changes = ((Transaction) write).allChanges();
        boolean isAccepted = named.of() == null
                && named.details().values().stream().allMatch(DETAIL.asMatchPredicate())
                && switch (named.kind()) {
                    case IMPORT -> OF_IMPORTS.containsAll(named.details().keySet());
                    case ROLLBACK -> named.details().size() == 1 && restore(changes, revision, state);
                    case UNDO -> named.details().size() == 1 && restore(changes, revision - 1, state);
                    default -> false;
                };
        if (!isAccepted) {
            return Cause.CHANGE;
        }
        return named.kind() == Cause.Kind.UNDO ? UndoByTransaction.ofFollower(named, (Transaction) write) : named;
    }

    /** Whether each property gets the value that it had at {@code revision}, or after the end that was planned then. */
    private static boolean restore(List<Change> changes, long revision, ClientVisibleState whole) {
        ClientVisibleState state = whole.narrowedTo(PropertyOwners.ofAll(changes.stream().map(Change::name).toList()));
        if (revision < 0 || revision >= state.revision() || !state.reaches(revision)) {
            return false;
        }
        ConfigTable then = state.at(revision);
        ConfigTable afterEnds = state.permanentAt(revision);
        return changes.stream().allMatch(change -> Stream.of(then, afterEnds)
                .anyMatch(it -> Objects.equals(it.get(change.name()).map(Property::value).orElse(null), change.value())));
    }
}
