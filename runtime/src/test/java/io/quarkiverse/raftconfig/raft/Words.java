package io.quarkiverse.raftconfig.raft;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/** What nodes say, write and answer, in the words of a {@link Conversation}. A place in the log is {@code index@term}. */
final class Words {
    private Words() {
    }

    static String of(Message message) {
        return message.getClass().getSimpleName() + " " + content(message);
    }

    private static String content(Message message) {
        return switch (message) {
            case Message.PreVote request -> "for term " + request.term() + ", log ends at " + request.lastLog();
            case Message.PreVoteResponse response ->
                (response.granted() ? "yes" : "no") + " for term " + response.requestedTerm() + ", own term "
                        + response.term();
            case Message.RequestVote request -> "term " + request.term() + ", log ends at " + request.lastLog()
                    + (request.transfer() ? ", the leader wants it" : "");
            case Message.RequestVoteResponse response ->
                "term " + response.term() + ", vote " + (response.granted() ? "granted" : "refused");
            case Message.AppendEntries request -> "term " + request.term() + ", after " + request.prevLog() + ": "
                    + (request.entries().isEmpty() ? "nothing" : of(request.entries())) + "; committed "
                    + request.leaderCommit();
            case Message.AppendEntriesResponse response -> "term " + response.term() + (response.success()
                    ? ", holds up to " + response.matchIndex()
                    : ", no match at " + response.matchIndex() + ", may agree at " + response.hint());
            case Message.Heartbeat heartbeat ->
                "term " + heartbeat.term() + ", round " + heartbeat.round() + "; committed " + heartbeat.leaderCommit();
            case Message.HeartbeatResponse response -> "term " + response.term() + ", round " + response.round();
            case Message.CommitAdvanced advanced -> "term " + advanced.term() + "; committed " + advanced.commitIndex();
            case Message.EntryUnreadable unreadable -> "term " + unreadable.term() + ", entry " + unreadable.index();
            case Message.TimeoutNow request -> "term " + request.term();
        };
    }

    static String of(List<Entry> entries) {
        return entries.stream().map(Words::of).collect(Collectors.joining(", "));
    }

    static String of(Entry entry) {
        return (entry.position() + " " + of(entry.payload())).strip();
    }

    private static String of(Payload payload) {
        return switch (payload) {
            case Payload.NoOp _ -> "no-op";
            case Payload.Command command -> new String(command.bytes().toArray(), StandardCharsets.UTF_8);
            case Payload.MembershipChange change -> of(change.membership());
        };
    }

    private static String of(Membership membership) {
        String old = membership.isJoint() ? " of old, " + names(membership.voters()) + " to be" : "";
        String voters = names(membership.isJoint() ? membership.oldVoters() : membership.voters());
        String learners = membership.learners().isEmpty() ? "" : ", learners " + names(membership.learners());
        return "members " + voters + old + learners;
    }

    /** @param before what was asked to be written last: only what differs is worth a word */
    static String of(DiskWrite write, HardState before) {
        String hard = write.hardState().equals(before) ? "" : of(write.hardState());
        String entries = of(write.entries());
        return hard + (hard.isEmpty() || entries.isEmpty() ? "" : ", ") + entries;
    }

    static String of(HardState hard) {
        return "term " + hard.term() + ", vote " + (hard.votedFor() == null ? "unspent" : "for " + name(hard.votedFor()));
    }

    static String of(Answer answer) {
        return switch (answer) {
            case Answer.Appended appended ->
                "request " + answer.ticket() + " is appended at " + appended.position() + ", not yet committed";
            case Answer.Refused refused ->
                "request " + answer.ticket() + " is refused, " + refused.reason().name().toLowerCase(Locale.ROOT);
            case Answer.ReadIndex read -> "request " + answer.ticket() + " may read once " + read.index() + " is applied";
            case Answer.MembershipChanged changed ->
                "request " + answer.ticket() + " is done, the membership is committed at " + changed.membershipIndex();
            case Answer.Transferred _ -> "request " + answer.ticket() + " is done, a later term has begun";
            case Answer.MembershipUnknown _ -> "request " + answer.ticket() + " may have been done or not";
        };
    }

    /** As in figures 7 and 8: of each entry the term. */
    static String terms(List<Entry> log) {
        return log.isEmpty() ? "empty"
                : log.stream().map(entry -> Long.toString(entry.term())).collect(Collectors.joining(" "));
    }

    static String role(Role role, @Nullable ReplicaId leader, boolean asksForVotes) {
        return switch (role) {
            case LEADER -> "leader";
            case CANDIDATE -> asksForVotes ? "candidate" : "pre-candidate";
            case FOLLOWER, LEARNER, OBSERVER -> leader == null ? "follower" : "follower of " + name(leader);
        };
    }

    static String name(ReplicaId replica) {
        return replica.node().value();
    }

    private static String names(SortedSet<ReplicaId> replicas) {
        return replicas.stream().map(Words::name).collect(Collectors.joining(" "));
    }
}
