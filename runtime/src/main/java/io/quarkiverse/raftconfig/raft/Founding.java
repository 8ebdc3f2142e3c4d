package io.quarkiverse.raftconfig.raft;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

/**
 * Founds a cluster, once: a second pure state machine, which ends where {@link RaftCore} begins.
 *
 * <pre>{@code
 *   founder (the first of the listed members)        every other listed member
 *
 *   make a new attempt durable
 *   Ask            ------------------------------->  blank, and free or promised to an earlier attempt of the same
 *                  <-------------------------------  founder: promise durably, then answer
 *   all promised:
 *   Confirm        ------------------------------->  still blank and promised to exactly this attempt?
 *                  <-------------------------------
 *   all confirmed: found.                            stays passive until the leader reaches it
 *   anything else: Release, pause, next attempt ->   drops exactly this promise
 * }</pre>
 *
 * Every promise was given before the first confirmation was requested, and held until it was confirmed: so all promises held
 * at one moment. A promise binds a member to one founder, so no other founder had all promises then, or can get them later.
 * That is why two processes with the founder's name, after an operator's mistake, can't found two clusters.
 * <p>
 * Not thread-safe: the host calls {@link #step} from one thread.
 */
public final class Founding {
    /** What a founder is doing. {@code NOTHING} on all other nodes, and after the founding. */
    enum Phase {
        /** Not begun. */
        READY,
        ASKING,
        CONFIRMING,
        PAUSING,
        NOTHING
    }

    private final ReplicaId self;
    private final SortedSet<NodeId> members;
    private final SortedSet<NodeId> others;
    private final RaftSettings settings;
    private final RandomGenerator random;

    private FoundingRecord kept;
    Phase phase;
    /** By node, the incarnation that has promised itself to the current attempt. */
    final SortedMap<NodeId, ReplicaId> answered = new TreeMap<>();
    /** The members that have confirmed their promise. */
    final SortedSet<NodeId> confirmed = new TreeSet<>();
    private final SortedMap<NodeId, FoundingMessage.Verdict> refusals = new TreeMap<>();
    /** The latest ask that lists other members than this node does. */
    private FoundingMessage.@Nullable Ask otherAsk;
    boolean blank;
    /** The peers that are known to belong to a cluster. */
    private final SortedSet<NodeId> inCluster = new TreeSet<>();
    /** When to ask again or, during a pause, to begin the next attempt. */
    long dueAt;

    // Of the current step.
    private long now;
    private List<FoundingEffects.Outgoing> send = new ArrayList<>();
    private boolean found;

    /**
     * @param members the listed ones, this node included; empty for a cluster of one
     * @param kept what was stored about this founding; {@link FoundingRecord#NONE} if nothing was
     * @param blank whether this node belongs to no cluster
     * @param random draws the pauses between attempts, and nothing else
     * @throws IllegalArgumentException if the list does not contain this node
     */
    public Founding(ReplicaId self, SortedSet<NodeId> members, FoundingRecord kept, boolean blank, RaftSettings settings,
            RandomGenerator random) {
        this.self = self;
        this.settings = settings;
        this.random = random;
        this.members = Collections
                .unmodifiableSortedSet(members.isEmpty() ? new TreeSet<>(List.of(self.node())) : new TreeSet<>(members));
        if (!this.members.contains(self.node())) {
            throw new IllegalArgumentException("the listed members " + members + " do not name this node, " + self.node());
        }
        others = new TreeSet<>(this.members);
        others.remove(self.node());
        this.kept = kept;
        this.blank = blank;
        phase = blank ? Phase.READY : Phase.NOTHING;
    }

    /** @param now as of {@link RaftCore#step} */
    public FoundingEffects step(long now, FoundingInput input) {
        this.now = now;
        FoundingRecord keptBefore = kept;
        found = false;
        switch (input) {
            case FoundingInput.Received received -> handle(received.from(), received.message());
            case FoundingInput.Connected connected -> onConnected(connected);
            case FoundingInput.Joined _ -> {
                blank = false;
                phase = Phase.NOTHING;
            }
            case FoundingInput.TimePassed _ -> {
            }
        }
        afterInput();
        List<FoundingEffects.Outgoing> toSend = send;
        send = new ArrayList<>();
        return new FoundingEffects(kept.equals(keptBefore) ? null : kept, toSend, found ? voters() : null,
                phase == Phase.NOTHING ? Long.MAX_VALUE : dueAt);
    }

    /** Whether this node has to found the cluster. */
    public boolean isFounder() {
        return self.node().equals(members.first());
    }

    /** What must survive a restart. */
    public FoundingRecord kept() {
        return kept;
    }

    /** The members whose promise or confirmation this founder still waits for; empty on other nodes. */
    public SortedSet<NodeId> awaited() {
        SortedSet<NodeId> awaited = new TreeSet<>();
        if (phase == Phase.ASKING || phase == Phase.CONFIRMING) {
            awaited.addAll(others);
            awaited.removeAll(phase == Phase.ASKING ? answered.keySet() : confirmed);
        }
        return awaited;
    }

    /** By node, why its latest answer refused this founder. */
    public SortedMap<NodeId, FoundingMessage.Verdict> refusals() {
        return Collections.unmodifiableSortedMap(new TreeMap<>(refusals));
    }

    /** The latest ask that this node refused because it lists other members; null if there is none. */
    public FoundingMessage.@Nullable Ask otherAsk() {
        return otherAsk;
    }

    /** The peers that are known to belong to a cluster, which is founded already. */
    public SortedSet<NodeId> inCluster() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(inCluster));
    }

    private void handle(ReplicaId from, FoundingMessage message) {
        boolean isOwnFounding = message.founder().equals(self) && others.contains(from.node());
        boolean isFromFounder = message.founder().equals(from) && !from.node().equals(self.node());
        switch (message) {
            case FoundingMessage.AskAnswer answer when isOwnFounding -> onAskAnswer(from, answer);
            case FoundingMessage.ConfirmAnswer answer when isOwnFounding -> onConfirmAnswer(from, answer);
            case FoundingMessage.Ask ask when isFromFounder -> onAsk(ask);
            case FoundingMessage.Confirm confirm when isFromFounder -> onConfirm(confirm);
            case FoundingMessage.Release release when isFromFounder -> onRelease(release);
            case FoundingMessage.AskAnswer _,FoundingMessage.ConfirmAnswer _ -> {
                // They answer another founder.
            }
            case FoundingMessage.Ask _,FoundingMessage.Confirm _,FoundingMessage.Release _ -> {
                // Only the founder itself sends these messages, and never to itself.
            }
        }
    }

    // What every member does.

    private void onAsk(FoundingMessage.Ask ask) {
        if (!blank || !inCluster.isEmpty()) {
            answer(ask, FoundingMessage.Verdict.NOT_BLANK);
        } else if (!ask.members().equals(members) || !ask.founder().node().equals(members.first())) {
            otherAsk = ask;
            answer(ask, FoundingMessage.Verdict.OTHER_MEMBERS);
        } else if (isLate(ask)) {
            return;
        } else if (kept.promisedTo() != null && !kept.promisedTo().equals(ask.founder())) {
            answer(ask, FoundingMessage.Verdict.PROMISED_TO_ANOTHER);
        } else {
            // A later attempt of the same founder replaces its earlier one.
            kept = new FoundingRecord(kept.attempt(), ask.founder(), ask.attempt(), kept.releasedBy(), kept.released());
            otherAsk = null;
            answer(ask, FoundingMessage.Verdict.PROMISED);
        }
    }

    /** Whether a release or a later ask has overtaken this one. */
    private boolean isLate(FoundingMessage.Ask ask) {
        return (ask.founder().equals(kept.releasedBy()) && ask.attempt() <= kept.released())
                || (ask.founder().equals(kept.promisedTo()) && ask.attempt() < kept.promisedAttempt());
    }

    private void answer(FoundingMessage.Ask ask, FoundingMessage.Verdict verdict) {
        send(ask.founder().node(), new FoundingMessage.AskAnswer(ask.founder(), ask.attempt(), verdict));
    }

    private void onConfirm(FoundingMessage.Confirm confirm) {
        boolean holds = blank && inCluster.isEmpty() && isPromisedTo(confirm);
        send(confirm.founder().node(), new FoundingMessage.ConfirmAnswer(confirm.founder(), confirm.attempt(), holds));
    }

    private void onRelease(FoundingMessage.Release release) {
        boolean known = release.founder().equals(kept.releasedBy()) && release.attempt() <= kept.released();
        boolean promised = isPromisedTo(release);
        if (promised || !known) {
            kept = new FoundingRecord(kept.attempt(), promised ? null : kept.promisedTo(),
                    promised ? 0 : kept.promisedAttempt(), release.founder(), release.attempt());
        }
    }

    private boolean isPromisedTo(FoundingMessage message) {
        return message.founder().equals(kept.promisedTo()) && message.attempt() == kept.promisedAttempt();
    }

    // What the founder does.

    private void afterInput() {
        if (phase == Phase.NOTHING || (phase != Phase.READY && now < dueAt)) {
            return;
        }
        if (!isFounder()) {
            phase = Phase.NOTHING;
        } else if (others.isEmpty()) {
            found();
        } else {
            if (phase == Phase.READY || phase == Phase.PAUSING) {
                kept = new FoundingRecord(kept.attempt() + 1, kept.promisedTo(), kept.promisedAttempt(), kept.releasedBy(),
                        kept.released());
                answered.clear();
                confirmed.clear();
                phase = Phase.ASKING;
            }
            askAwaited();
        }
    }

    private void askAwaited() {
        FoundingMessage question = phase == Phase.ASKING ? new FoundingMessage.Ask(self, kept.attempt(), members)
                : new FoundingMessage.Confirm(self, kept.attempt());
        for (NodeId member : awaited()) {
            send(member, question);
        }
        dueAt = now + settings.heartbeatIntervalMillis();
    }

    private void onAskAnswer(ReplicaId from, FoundingMessage.AskAnswer answer) {
        boolean promised = answer.verdict() == FoundingMessage.Verdict.PROMISED;
        if (phase != Phase.ASKING || answer.attempt() != kept.attempt()) {
            boolean givenUp = answer.attempt() < kept.attempt() || phase == Phase.PAUSING || phase == Phase.NOTHING;
            if (promised && givenUp && blank) {
                send(from.node(), new FoundingMessage.Release(self, answer.attempt()));
            }
            return;
        }
        if (promised) {
            refusals.remove(from.node());
            ReplicaId before = answered.putIfAbsent(from.node(), from);
            if (before != null && !before.equals(from)) {
                giveUp();
            } else if (awaited().isEmpty()) {
                phase = Phase.CONFIRMING;
                askAwaited();
            }
        } else {
            refusals.put(from.node(), answer.verdict());
            giveUp();
            if (answer.verdict() == FoundingMessage.Verdict.NOT_BLANK) {
                phase = Phase.NOTHING;
            }
        }
    }

    private void onConfirmAnswer(ReplicaId from, FoundingMessage.ConfirmAnswer answer) {
        if (phase != Phase.CONFIRMING || answer.attempt() != kept.attempt()) {
            return;
        }
        if (!answer.confirmed() || !from.equals(answered.get(from.node()))) {
            giveUp();
            return;
        }
        confirmed.add(from.node());
        if (awaited().isEmpty()) {
            found();
        }
    }

    /** A node that meets a member of a cluster joins that cluster, whatever members its own list contains. */
    private void onConnected(FoundingInput.Connected connected) {
        boolean isAsking = phase == Phase.ASKING || phase == Phase.CONFIRMING;
        if (connected.hasData()) {
            inCluster.add(connected.peer().node());
            if (isAsking) {
                giveUp();
            }
            phase = Phase.NOTHING;
        } else if (isAsking) {
            dueAt = now;
        }
    }

    private void giveUp() {
        for (NodeId member : others) {
            send(member, new FoundingMessage.Release(self, kept.attempt()));
        }
        phase = Phase.PAUSING;
        dueAt = now + settings.electionTimeoutMillis() + random.nextLong(settings.electionTimeoutMillis());
    }

    private void found() {
        found = true;
        blank = false;
        phase = Phase.NOTHING;
    }

    private SortedSet<ReplicaId> voters() {
        SortedSet<ReplicaId> voters = new TreeSet<>(answered.values());
        voters.add(self);
        return voters;
    }

    private void send(NodeId to, FoundingMessage message) {
        send.add(new FoundingEffects.Outgoing(to, message));
    }
}
