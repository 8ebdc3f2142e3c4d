package io.quarkiverse.raftconfig.writes;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.command.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.NextPlanStep;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.kinds.BeginPlanWrite;
import io.quarkiverse.raftconfig.writes.kinds.EndPlanWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteKind;
import io.quarkiverse.raftconfig.writes.steps.EndedWrite;
import io.quarkiverse.raftconfig.writes.steps.Writer;

/**
 * Makes planned changes on time, while this node leads. Without plans it does nothing. Thread-safe.
 * <p>
 * It needs no certainty that this node still leads: what it writes only succeeds if the plan is still there, and nobody has
 * changed the property.
 * <p>
 * It makes one plan of each application at a time. A plan waits for the checks of its application, and the plans of other
 * applications must not wait with it.
 */
public final class DuePlans {
    /** The wall clock may be set meanwhile. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Supplier<PublishedState> state;
    private final BooleanSupplier leads;
    private final Supplier<Writer> writer;
    private final SecretEncryption encryption;
    private final Supplier<Clocks> clocks;
    private final IntSupplier stops;
    private final Timer timer;
    private @Nullable Instant nextCheck;

    /** The {@link PropertyOwners} for which a write is in progress. */
    private final Set<String> busyOwners = new HashSet<>();
    private boolean holdsBegins;
    private boolean wasEmpty;
    /** The stops of all nodes that this one has noticed, and the revision after the last one. */
    private int stopsKnown;
    private long revisionAfterStop;
    /** Stored plans that could not be made just now: others must not wait for them. */
    private final Set<String> postponed = new HashSet<>();

    /** Why plans wait, as far as the log has it. */
    private Set<String> logged = Set.of();

    /** Calls a task once, on a thread that may block. */
    @FunctionalInterface
    public interface Timer {
        void schedule(Duration delay, Runnable task);
    }

    /**
     * @param state of this node
     * @param leads whether this node is the leader
     * @param writer needed for the first plan that is due
     * @param stops as {@link io.quarkiverse.raftconfig.cluster.node.MemberNode#stops}
     */
    public DuePlans(Supplier<PublishedState> state, BooleanSupplier leads, Supplier<Writer> writer, SecretEncryption encryption,
            Supplier<Clocks> clocks, IntSupplier stops, Timer timer) {
        this.state = state;
        this.leads = leads;
        this.writer = writer;
        this.encryption = encryption;
        this.clocks = clocks;
        this.stops = stops;
        this.timer = timer;
        this.wasEmpty = state.get().revision() == 0;
    }

    /** While begins are held, only temporary values end. That needs no checks of an application. */
    public synchronized void holdBegins(boolean holds) {
        holdsBegins = holds;
    }

    /** The state or the leader has changed, or this node has noticed a stop. */
    public synchronized void changed() {
        PublishedState now = state.get();
        boolean isFirst = wasEmpty && now.revision() > 0;
        wasEmpty = now.revision() == 0;
        if (!leads.getAsBoolean()) {
            return;
        } else if (isFirst) {
            // It may be a backup, whose nodes stopped long ago.
            revisionAfterStop = now.revision();
        }
        Duration next = revisionAfterStop > 0 && !busyOwners.isEmpty() ? null
                : NextPlanStep.next(now, clocks.get(), waiting(now));
        if (next != null) {
            checkAfter(revisionAfterStop > 0 || stopsKnown != stops.getAsInt() ? Duration.ZERO : next);
        }
    }

    /**
     * The stored plans that this node can't make now: it can't decrypt what they need, is making another one of their
     * application, or holds begins. Logs once why a value is unreadable.
     */
    private Set<String> waiting(PublishedState now) {
        List<Property> unreadable = encryption.unreadableForPlans(now);
        Set<String> reasons = unreadable.stream().map(encryption::whyNotMade).collect(Collectors.toSet());
        reasons.stream().filter(it -> !logged.contains(it)).forEach(RaftConfigLog.LOG::planWaits);
        logged = reasons;
        Set<String> waiting = new HashSet<>(NextPlanStep.plannedWith(unreadable, now));
        waiting.addAll(NextPlanStep.plannedBy(busyOwners, now));
        if (holdsBegins) {
            waiting.addAll(NextPlanStep.begins(now));
        }
        return waiting;
    }

    private void checkAfter(Duration delay) {
        Instant now = clocks.get().wall();
        Instant check = now.plus(delay.isNegative() ? Duration.ZERO : delay.compareTo(WAIT_MAX) > 0 ? WAIT_MAX : delay);
        Instant planned = nextCheck;
        if (planned == null || check.isBefore(planned)) {
            nextCheck = check;
            // Rounded up, so that it is not too early.
            timer.schedule(Duration.between(now, check).plusMillis(1), this::check);
        }
    }

    private void check() {
        NextPlanStep due;
        synchronized (this) {
            nextCheck = null;
            if (!leads.getAsBoolean()) {
                return;
            }
            due = due(state.get(), clocks.get());
            if (due != null) {
                busyOwners.addAll(PropertyOwners.ofAll(due.names()));
            } else if (!postponed.isEmpty()) {
                postponed.clear();
                checkAfter(RETRY_AFTER);
                return;
            }
        }
        if (due != null) {
            write(due);
        }
        changed();
    }

    private @Nullable NextPlanStep due(PublishedState now, Clocks time) {
        if (stopsKnown != stops.getAsInt()) {
            stopsKnown = stops.getAsInt();
            revisionAfterStop = now.revision();
        }
        DecryptedState decrypted = encryption.decrypted(now);
        NextPlanStep afterStop = revisionAfterStop == 0 ? null : decrypted.afterStop(time, revisionAfterStop);
        if (afterStop != null) {
            // Nothing is due before it. If it has just failed, it is repeated after a pause.
            return postponed.isEmpty() && busyOwners.isEmpty() ? afterStop : null;
        }
        revisionAfterStop = 0;
        Set<String> without = new HashSet<>(postponed);
        without.addAll(waiting(now));
        // The clear state lacks the plans that this node can't decrypt.
        NextPlanStep obsolete = NextPlanStep.obsolete(now, without);
        return obsolete != null ? obsolete : decrypted.due(time, without);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The last stage handles each failure.
    private void write(NextPlanStep due) {
        WriteKind kind = due.kind() == PlannedChange.Kind.BEGIN ? BeginPlanWrite.KIND : EndPlanWrite.KIND;
        Writer planWriter = writer.get();
        planWriter.write(Write.decoded(Write.Origin.LEADER, kind, due.transaction(), TIMEOUT))
                .thenApplyAsync(EndedWrite::report, planWriter.answers()).whenComplete((_, failure) -> {
                    if (failure == null) {
                        made(due);
                    } else {
                        failed(due, RequestFailedException.unwrapped(failure));
                    }
                });
    }

    private void made(NextPlanStep due) {
        if (due.droppedBecause() != null) {
            RaftConfigLog.LOG.planDropped(String.join(", ", due.names()), due.droppedBecause());
        }
        written(due);
    }

    private void failed(NextPlanStep due, Throwable failure) {
        if (due.kind() == PlannedChange.Kind.BEGIN && failure instanceof RejectedWrite rejected && isPermanent(rejected)) {
            // The message has the rule, but not the value.
            write(due.dropped(String.valueOf(rejected.forJavaApi().getMessage())));
        } else if (failure instanceof RevisionMismatch && due.transaction().expectedRevision() == Transaction.ANY_REVISION) {
            written(due);
        } else {
            postpone(due);
        }
    }

    /** Whether no retry can succeed. */
    private static boolean isPermanent(RejectedWrite rejected) {
        return rejected.reason() == RejectedWrite.Reason.REFUSED || rejected.reason() == RejectedWrite.Reason.TOO_LARGE;
    }

    private synchronized void postpone(NextPlanStep due) {
        due.transaction().changes().stream().map(Transaction.Change::name).filter(Plans.KIND::has).forEach(postponed::add);
        written(due);
    }

    private synchronized void written(NextPlanStep due) {
        busyOwners.removeAll(PropertyOwners.ofAll(due.names()));
        changed();
    }
}
