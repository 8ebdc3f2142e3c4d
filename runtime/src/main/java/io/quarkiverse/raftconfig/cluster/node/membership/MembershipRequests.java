package io.quarkiverse.raftconfig.cluster.node.membership;

import java.util.Collections;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.NodeComponent;
import io.quarkiverse.raftconfig.cluster.node.host.ReschedulableTimer;
import io.quarkiverse.raftconfig.cluster.node.host.SharedNodeServices;
import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.Answer;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.Input;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftCore;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * Adds and removes members, and changes their votes, on the leader. One request at a time:
 *
 * <pre>
 * request ─ all nodes found? ─┬─ yes ─────────────────────────→ the core changes the membership ─→ changed, rejected, unknown
 *                             └─ no: connect ─┬─ all found ───→
 *                                             └─ timeout ─────→ certainly not done
 * </pre>
 *
 * {@link MemberResolver} finds the nodes, and {@link io.quarkiverse.raftconfig.raft.MembershipChanges} puts the new membership
 * into the log. Lives on the loop.
 */
public final class MembershipRequests extends NodeComponent {
    private static final String NOT_LEADING = "the receiving node is not the leader";
    private static final String IN_PROGRESS = "another change of the members is in progress";

    private final MemberConnector connections;
    private final LastSeenTracker lastSeen;
    private @Nullable Attempt current;

    MembershipRequests(SharedNodeServices services, MemberConnector connections, LastSeenTracker lastSeen) {
        super(services);
        this.connections = connections;
        this.lastSeen = lastSeen;
    }

    boolean isBusy() {
        return current != null;
    }

    /** Adds a node that asks to become a member: as a learner, or in the place of the lost replica that had its name. */
    public Attempt add(PeerRequest.Join join, long deadlineMillis) {
        Membership latest = host.core().membership();
        NodeId node = join.replica().node();
        SortedMap<NodeId, WantedMember> members = WantedMember.allOf(latest);
        WantedMember before = members.get(node);
        members.put(node, new WantedMember(join.address(), before != null && before.voter()));
        // No other node is replaced by this request.
        Attempt attempt = new Attempt(new MembershipRequest(host.core().membershipIndex(), members), node::equals,
                deadlineMillis);
        if (latest.isMember(join.replica())) {
            attempt.finish(new PeerResponse.Done());
        } else if (latest.names(node) && !lastSeen.mayReplaceOthers(join.replica(), latest)) {
            attempt.fail(RequestFailure.CONFLICT, "the cluster has another node " + node
                    + ", with another data directory: give this one another name, or have that one replaced");
        } else {
            begin(attempt, attempt::begin);
        }
        return attempt;
    }

    /** @param givesWay which members may be replaced by the data directory with which their node is connected */
    public Attempt begin(MembershipRequest request, Predicate<NodeId> givesWay, long deadlineMillis) {
        Attempt attempt = new Attempt(request, givesWay, deadlineMillis);
        begin(attempt, attempt::begin);
        return attempt;
    }

    /**
     * Raises the feature level of the cluster to {@code level}, if every member can read it. A member that is not connected
     * counts as too old: it may come back with an earlier version.
     */
    public Attempt raiseFeatureLevel(int level, long deadlineMillis) {
        Membership latest = host.core().membership();
        MembershipRequest same = new MembershipRequest(host.core().membershipIndex(), WantedMember.allOf(latest));
        Attempt attempt = new Attempt(same, node -> false, deadlineMillis);
        if (latest.featureLevel() >= level) {
            // It may not be committed yet. The node that asked waits for that.
            attempt.finish(new PeerResponse.MembershipChanged(host.core().membershipIndex()));
        } else {
            begin(attempt, () -> attempt.raiseFeatureLevel(level, latest));
        }
        return attempt;
    }

    private void begin(Attempt attempt, Runnable change) {
        if (current != null) {
            attempt.fail(RequestFailure.CHANGE_IN_PROGRESS, IN_PROGRESS);
        } else {
            current = attempt;
            change.run();
        }
    }

    /** Ends a change that this leader makes by itself; those who requested another one have got an answer. */
    void end() {
        if (current != null) {
            current.end("this node has stopped participating");
        }
    }

    /** To be called when a peer has connected, and with every step. */
    void proceed() {
        if (current != null) {
            current.proceed();
        }
    }

    public final class Attempt {
        private final MembershipRequest request;
        private final MemberResolver resolver;
        private final CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
        private final ReschedulableTimer limit;
        private final long limitMillis;
        private boolean begun;
        /** Those that have to catch up first. */
        private String newVoters = "";

        private Attempt(MembershipRequest request, Predicate<NodeId> givesWay, long deadlineMillis) {
            this.request = request;
            this.resolver = new MemberResolver(services, request.members(), givesWay, this::proceed);
            this.limit = new ReschedulableTimer(loop, this::proceed);
            // Early enough to report in time which nodes can't be reached.
            this.limitMillis = loop.nowMillis() + (deadlineMillis - loop.nowMillis()) / 2;
        }

        public CompletableFuture<PeerResponse> answer() {
            return answer;
        }

        /** Answers with what is known now. What the core has begun continues; if the core gives it up, this is logged. */
        public void end(String reason) {
            fail(begun ? RequestFailure.OUTCOME_UNKNOWN : RequestFailure.NO_LEADER, reason);
        }

        private void begin() {
            if (request.members().values().stream().noneMatch(WantedMember::voter)) {
                fail(RequestFailure.CONFLICT, "a cluster needs at least one voter");
                return;
            }
            boolean hasOthers = request.members().keySet().stream().anyMatch(node -> !node.equals(self.node()));
            if (hasOthers && !services.settings().membership().peersAllowed()) {
                fail(RequestFailure.CONFLICT, "this node has no TLS for connections to others. Restart it with "
                        + "quarkus.raft-config.peer.secret, the same on all nodes (openssl rand -base64 32 creates one), or with "
                        + "quarkus.raft-config.peer.tls-configuration-name. Or set quarkus.raft-config.peer.insecure=true to connect "
                        + "without TLS");
                return;
            }
            proceed();
            if (!answer.isDone() && !begun) {
                limit.setTo(limitMillis);
            }
        }

        private void raiseFeatureLevel(int level, Membership latest) {
            if (!isStillPossible()) {
                return;
            }
            String tooOld = tooOldFor(level, latest);
            if (level > FeatureLevel.NEWEST) {
                fail(RequestFailure.CONFLICT, "the newest feature level that node " + self.node() + " can read is "
                        + FeatureLevel.NEWEST);
            } else if (tooOld.isEmpty()) {
                propose(latest.atFeatureLevel(level));
            } else {
                fail(RequestFailure.CONFLICT, "all members must be able to read feature level " + level + ": " + tooOld);
            }
        }

        /** The members that may be unable to read {@code level}, and what to do about each; empty if all can. */
        private String tooOldFor(int level, Membership members) {
            StringJoiner text = new StringJoiner("; ");
            for (ReplicaId member : members.replicas()) {
                NodeId node = member.node();
                if (!member.equals(self) && !transport.isConnected(member)) {
                    text.add("node " + node + " can't be reached: start it, or remove it from the members");
                } else if (transport.featureLevel(node) < level) {
                    text.add("node " + node + " can only read up to feature level " + transport.featureLevel(node)
                            + ": update it");
                }
            }
            return text.toString();
        }

        private void proceed() {
            if (answer.isDone() || begun || !isStillPossible()) {
                return;
            }
            Membership latest = host.core().membership();
            try {
                connections.alsoConnectTo(resolver.addresses(latest));
            } catch (IllegalArgumentException e) {
                fail(RequestFailure.CONFLICT, String.valueOf(e.getMessage()));
                return;
            }
            if (resolver.proceed(latest) || loop.nowMillis() >= limitMillis) {
                String problem = resolver.problem();
                if (problem.isEmpty()) {
                    change(latest, resolver.target(latest));
                } else {
                    fail(RequestFailure.CONFLICT, problem);
                }
            }
        }

        private boolean isStillPossible() {
            RaftCore core = host.core();
            if (!host.isLeader()) {
                fail(RequestFailure.NO_LEADER, NOT_LEADING);
            } else if (!core.ownTermCommitted()) {
                fail(RequestFailure.NO_LEADER, "the leader is new, and has not committed an entry of its term yet");
            } else if (core.isChangingMembership()) {
                fail(RequestFailure.CHANGE_IN_PROGRESS, IN_PROGRESS);
            } else if (core.membershipIndex() != request.membershipIndex()) {
                fail(RequestFailure.MEMBERSHIP_MISMATCH,
                        "the membership has changed since: now it is that of index " + core.membershipIndex());
            }
            return !answer.isDone();
        }

        private void change(Membership latest, Membership target) {
            connections.alsoConnectTo(target.addresses());
            newVoters = FoundingHost.names(target.voters().stream().filter(voter -> !latest.voters().contains(voter))
                    .map(ReplicaId::node).toList());
            propose(target);
        }

        private void propose(Membership target) {
            begun = true;
            limit.cancel();
            long ticket = host.awaitAnswer(this::answered);
            host.feed(new Input.ChangeMembership(ticket, request.membershipIndex(), target));
        }

        private void answered(Answer given) {
            switch (given) {
                case Answer.MembershipChanged changed -> finish(new PeerResponse.MembershipChanged(changed.membershipIndex()));
                case Answer.Refused refused -> refused(refused.reason());
                default -> fail(RequestFailure.OUTCOME_UNKNOWN,
                        "the leader lost its leadership during the change: the next leader completes it or rolls it back");
            }
        }

        private void refused(Answer.Refusal reason) {
            switch (reason) {
                case NOT_LEADER -> fail(RequestFailure.NO_LEADER, NOT_LEADING);
                case NOT_READY ->
                    fail(RequestFailure.NO_LEADER, "the leader is new, and not connected to enough voters yet");
                case TRANSFERRING -> fail(RequestFailure.NO_LEADER, "the leader is handing over the leadership");
                case LOG_FULL -> fail(RequestFailure.STORE_FULL, "the log is full: try again later");
                case MEMBERSHIP_MISMATCH -> fail(RequestFailure.MEMBERSHIP_MISMATCH, "the membership has changed since");
                case CHANGE_IN_PROGRESS -> fail(RequestFailure.CHANGE_IN_PROGRESS, IN_PROGRESS);
                case NOT_CAUGHT_UP -> notCaughtUp(newVoters + " can't become voters: one of them does not answer, "
                        + "or does not catch up with the log");
                case NOT_HEARD ->
                    fail(RequestFailure.CONFLICT, "most of the requested voters do not answer, so the cluster could not "
                            + "write any more. Start them, or request others");
                case TRANSFER_FAILED -> throw new AssertionError("a change of the membership was answered as a transfer");
            }
        }

        private void notCaughtUp(String reason) {
            if (answer.isDone()) {
                RaftConfigLog.LOG.changeGivenUp(self.node().value(), reason);
            }
            fail(RequestFailure.CONFLICT, reason);
        }

        private void fail(RequestFailure kind, String reason) {
            finish(new PeerResponse.Failed(kind, reason));
        }

        private void finish(PeerResponse response) {
            limit.cancel();
            if (current == this) {
                current = null;
                connections.alsoConnectTo(Collections.emptySortedMap());
            }
            answer.complete(response);
        }
    }
}
