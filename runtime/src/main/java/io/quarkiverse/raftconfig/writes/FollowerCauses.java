package io.quarkiverse.raftconfig.writes;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.fleet.previous.UndoByTransaction;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Cause.Detail;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.CollectionForms;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;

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
    static Cause accepted(StampedCommand write, boolean isDryRun, ClientVisibleState state, CollectionForms forms) {
        if (write instanceof Rollback rollback) {
            return Cause.of(Cause.Kind.ROLLBACK).with(Detail.REVISION, rollback.toRevision());
        } else if (isDryRun && write.stamp().cause() == null) {
            return UndoByTransaction.ofDryRun((Transaction) write, state);
        }
        Cause named = write.cause();
        long revision = named.number(Detail.REVISION);
        List<Change> changes = ((Transaction) write).allChanges();
        boolean isAccepted = named.of() == null
                && named.details().values().stream().allMatch(DETAIL.asMatchPredicate())
                && switch (named.kind()) {
                    case IMPORT -> OF_IMPORTS.containsAll(named.details().keySet());
                    case ROLLBACK -> named.details().size() == 1 && restore(changes, revision, state, forms);
                    case UNDO -> named.details().size() == 1 && restore(changes, revision - 1, state, forms);
                    default -> false;
                };
        if (!isAccepted) {
            return Cause.CHANGE;
        }
        return named.kind() == Cause.Kind.UNDO ? UndoByTransaction.markedIfGuessed(named, (Transaction) write) : named;
    }

    /**
     * Whether each property gets the value that it had at {@code revision}, or after the end that was planned then. The plans
     * of that time may come back, and a form of a list or map that was hidden then may be removed.
     */
    private static boolean restore(List<Change> changes, long revision, ClientVisibleState whole, CollectionForms forms) {
        List<String> names = changes.stream().map(Change::name).toList();
        ClientVisibleState state = whole.narrowedTo(PropertyOwners.ofAll(names));
        if (revision < 0 || revision >= state.revision() || !state.reaches(revision)) {
            return false;
        }
        ConfigTable then = state.at(revision);
        ConfigTable afterEnds = state.permanentAt(revision);
        Set<String> hidden = forms.hidden(names, then.properties());
        return changes.stream().filter(it -> it.value() != null || !hidden.contains(it.name()))
                .allMatch(it -> hasValue(then, it) || hasValue(afterEnds, it) || wasPlanned(it, revision, state));
    }

    private static boolean hasValue(ConfigTable table, Change change) {
        return Objects.equals(table.get(change.name()).map(Property::value).orElse(null), change.value());
    }

    private static boolean wasPlanned(Change change, long revision, ClientVisibleState state) {
        PlannedChange plan = Plans.storedBy(change);
        if (plan == null) {
            return false;
        }
        PlannedChange earlier = state.asOf(revision).planOf(plan.name());
        return earlier != null && earlier.kind() == plan.kind() && Objects.equals(earlier.value(), plan.value());
    }
}
