package io.quarkiverse.raftconfig.cluster.node.host;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.StoreWrite;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.Answer;
import io.quarkiverse.raftconfig.raft.DiskWrite;
import io.quarkiverse.raftconfig.raft.Effects;
import io.quarkiverse.raftconfig.raft.Input;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftCore;
import io.quarkiverse.raftconfig.raft.Rejection;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * Feeds the core, one input after the other, and carries out the effects of each in the order in which {@link Effects} lists
 * them. All other parts of the node reach the core through this class. Lives on the loop.
 */
public final class CoreHost {
    /** Why a node that was removed from the cluster rejects requests. */
    public static final String REMOVED = "this node is not a member of the cluster any more: ask one that is";

    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".node.host.CoreHost");

    /** A commit index that no write carried is recorded by itself after this time, for a quick start. */
    private static final int COMMIT_INDEX_DELAY_MILLIS = 100;

    private final ReplicaId self;
    private final NodeEventLoop loop;
    private final StoreWriter writer;
    private final PeerTransport transport;
    private final NodeAvailability availability;
    private final ClusterAffiliation affiliation;
    private final Queue<Input> inputs = new ArrayDeque<>();
    private final Map<Long, Consumer<Answer>> awaited = new HashMap<>();
    private final ReschedulableTimer wake;
    private final ReschedulableTimer commitIndexTimer;
    private @Nullable Handlers handlers;
    private RaftCore core;
    private DurabilityFence<Message> fence;
    private long lastTicket;
    private boolean stepping;
    private boolean halted;
    private boolean hasBeenMember;
    private long recordedCommitIndex;
    private @Nullable DiskWrite lastPersisted;
    private boolean hasNewlyPersisted;

    public interface SnapshotEffects {
        /** The core has decided to install this snapshot, which was received before: its state replaces the present one. */
        void install(SnapshotPoint point);

        /** Takes, sends and gives up snapshots, and cuts the log. The committed entries of {@code effects} are applied. */
        void carryOut(Effects effects);
    }

    private record Handlers(EntryApplier applier, SnapshotEffects snapshots, Runnable onStep) {
    }

    public CoreHost(RaftCore core, ReplicaId self, NodeEventLoop loop, StoreWriter writer, PeerTransport transport,
            NodeAvailability availability, ClusterAffiliation affiliation) {
        this.core = core;
        this.self = self;
        this.loop = loop;
        this.writer = writer;
        this.transport = transport;
        this.availability = availability;
        this.affiliation = affiliation;
        this.fence = new DurabilityFence<>(transport::send);
        this.wake = new ReschedulableTimer(loop, () -> feed(new Input.TimePassed()));
        this.commitIndexTimer = new ReschedulableTimer(loop, this::writeCommitIndex);
        this.recordedCommitIndex = core.commitIndex();
    }

    /**
     * Called once, before the first input.
     *
     * @param onStep runs when some inputs were taken, and all their effects carried out
     */
    public void begin(EntryApplier applier, SnapshotEffects snapshots, Runnable onStep) {
        handlers = new Handlers(applier, snapshots, onStep);
        affiliation.applied(core, applier.lastApplied());
    }

    /** Continues with another core after {@link #halt}: this node has founded a cluster. */
    public void restart(RaftCore founded) {
        core = founded;
        fence = new DurabilityFence<>(transport::send);
        lastPersisted = null;
        recordedCommitIndex = founded.commitIndex();
        halted = false;
        affiliation.applied(founded, handlers().applier.lastApplied());
    }

    /** For reading only: inputs go through {@link #feed}. */
    public RaftCore core() {
        return core;
    }

    public boolean takesPart() {
        return !halted;
    }

    public boolean isLeader() {
        return !halted && core.role() == Role.LEADER;
    }

    /** The leader, if it is another node; null if this node leads, or knows no leader. */
    public @Nullable NodeId otherLeader() {
        ReplicaId leader = halted ? null : core.leader();
        return leader == null || leader.node().equals(self.node()) ? null : leader.node();
    }

    public boolean knowsLeader() {
        return isLeader() || otherLeader() != null;
    }

    /** Whether there is no other member. */
    public boolean isAlone() {
        return core.membership().replicas().size() == 1;
    }

    /**
     * Whether the cluster has removed this node, as far as it knows: it does not receive what is decided from now on. A node
     * that is being added may know an earlier membership than its own, but a leader sends to it.
     */
    public boolean isRemoved() {
        return !core.membership().isBlank() && !isMember() && (hasBeenMember || core.leader() == null);
    }

    private boolean isMember() {
        return core.membership().isMember(self) || core.committedMembership().isMember(self);
    }

    /** Takes the input: now, or if a step is in progress, after it. Drops it after {@link #halt}. */
    public void feed(Input input) {
        if (halted) {
            return;
        }
        inputs.add(input);
        if (stepping) {
            return;
        }
        stepping = true;
        try {
            for (Input next = inputs.poll(); next != null; next = inputs.poll()) {
                carryOut(core.step(loop.nowMillis(), next));
            }
        } catch (Throwable e) {
            // Out of memory, for instance: a step that was not carried out completely must not be followed by another.
            halt();
            availability.broken("a rule of the algorithm does not hold", e);
        } finally {
            stepping = false;
        }
        hasBeenMember |= isMember();
        handlers().onStep.run();
    }

    /** @return a ticket for one input, whose answer {@code consumer} gets */
    public long awaitAnswer(Consumer<Answer> consumer) {
        awaited.put(++lastTicket, consumer);
        return lastTicket;
    }

    /** The answer for {@code ticket} is not awaited any more. */
    public void forgetAnswer(long ticket) {
        awaited.remove(ticket);
    }

    /** How many answers are awaited. */
    public int awaitedAnswers() {
        return awaited.size();
    }

    /** For good, unless {@link #restart} follows: no input, no timer, and nothing that waits for the disk is sent. */
    public void halt() {
        halted = true;
        inputs.clear();
        fence.drop();
        wake.cancel();
        commitIndexTimer.cancel();
    }

    /**
     * The store has made a commit: the core gets the last write in it, which stands for those before.
     *
     * @param isOverdue whether a write has waited for an election timeout. After other work of the store, such as recording
     *        the commit index, a leader then gets its last write again, which shows that its disk still answers
     */
    public void storeCommitted(boolean isOverdue) {
        DiskWrite write = lastPersisted;
        if (write != null && (hasNewlyPersisted || (isOverdue && isLeader()))) {
            hasNewlyPersisted = false;
            feed(new Input.Persisted(write.sequence(), write.term()));
        }
    }

    /** Records how far the log is committed, if no write has. */
    public void writeCommitIndex() {
        if (core.commitIndex() > recordedCommitIndex) {
            recordedCommitIndex = core.commitIndex();
            writer.write(StoreWrite.ofCommitIndex(recordedCommitIndex, affiliation.hasBeenMember()), () -> {
            });
        }
    }

    private void carryOut(Effects effects) {
        DiskWrite write = effects.persist();
        if (write != null) {
            persist(write);
        }
        for (Rejection rejection : effects.rejections()) {
            LOG.debugf("Node %s rejected %s", self.node(), rejection);
        }
        effects.send().forEach(transport::send);
        fence.send(effects.sendWhenDurable());
        if (write != null && write.install() != null) {
            // At its place in the log: no entry that is applied before or after is mixed with it.
            handlers().snapshots.install(write.install());
        }
        handlers().applier.apply(effects.apply());
        affiliation.applied(core, handlers().applier.lastApplied());
        effects.answers().forEach(this::answer);
        handlers().snapshots.carryOut(effects);
        wake.setTo(effects.wakeAtMillis());
        if (core.commitIndex() > recordedCommitIndex) {
            commitIndexTimer.setToEarlierOf(loop.nowMillis() + COMMIT_INDEX_DELAY_MILLIS);
        }
    }

    private void persist(DiskWrite write) {
        if (fence.issue() != write.sequence()) {
            throw new IllegalStateException("write " + write.sequence() + " is not the next one");
        }
        recordedCommitIndex = write.commitIndex();
        StoreWrite stored = affiliation.storeWrite(write, core);
        writer.write(stored, () -> {
            affiliation.durable(stored);
            fence.durable(write.sequence());
            lastPersisted = write;
            hasNewlyPersisted = true;
        });
    }

    private void answer(Answer answer) {
        Consumer<Answer> consumer = awaited.remove(answer.ticket());
        if (consumer != null) {
            consumer.accept(answer);
        }
    }

    private Handlers handlers() {
        if (handlers == null) {
            throw new IllegalStateException("not begun");
        }
        return handlers;
    }
}
