package io.quarkiverse.raftconfig.rest.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.api.cluster.ClusterResults;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.RunningApplications;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.ETags;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.RequestTimeout;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.smallrye.mutiny.Uni;

/**
 * Lists and changes the members, all together or one by one. A change names the membership that it is based on, and the leader
 * compares it with the current one.
 */
public final class MembershipOperations {

    private final Node node;

    public MembershipOperations(Node node) {
        this.node = node;
    }

    public Uni<ResponseBuilder> read(ApiCall call) {
        Caller.of(call).requireAny();
        if (!(node.status() instanceof MemberStatus status)) {
            return Uni.createFrom().item(Responses.ok(MembershipViews.empty()).header("ETag", ETags.of(0)));
        }
        return Uni.createFrom().item(Responses.ok(MembershipViews.whole(status, null))
                .header("ETag", ETags.of(status.committedMembershipIndex())));
    }

    public Uni<ResponseBuilder> replace(ApiCall call) {
        Caller.of(call).requireAdmin();
        List<MemberBody> wanted = MemberBody.readAll(call.json(), call.checks());
        String what = "set the members " + PropertyName.shortened(wanted, MemberBody::id);
        return change(call, what, (index, now) -> {
            requireCurrent(index, now);
            SortedMap<NodeId, WantedMember> members = new TreeMap<>();
            wanted.forEach(it -> members.put(new NodeId(it.id()), it.wanted()));
            return members;
        });
    }

    public Uni<ResponseBuilder> put(ApiCall call) {
        Caller.of(call).requireAdmin();
        MemberBody body = MemberBody.read(call.json(), "", call.checks());
        return change(call, "put member " + RequestChecks.printable(body.id()), (index, now) -> {
            SortedMap<NodeId, WantedMember> members = current(index, now);
            members.put(new NodeId(body.id()), body.wanted());
            return members;
        });
    }

    public Uni<ResponseBuilder> remove(ApiCall call, String id) {
        Caller.of(call).requireAdmin();
        return change(call, "remove member " + RequestChecks.printable(id), (index, now) -> {
            if (!NodeId.isValid(id) || !now.committedMembership().names(new NodeId(id))) {
                throw Problem.notFound("There is no member " + RequestChecks.printable(id));
            }
            SortedMap<NodeId, WantedMember> members = current(index, now);
            members.remove(new NodeId(id));
            if (members.values().stream().noneMatch(WantedMember::voter)) {
                throw Problem.conflict(
                        "Node " + id + " is the only voter, and can't be removed: add another voter first");
            }
            return members;
        });
    }

    /** @throws Problem on a follower, which does not know the members */
    public static MemberNode requireMember(Node node) {
        if (!(node instanceof MemberNode member)) {
            throw Problem.conflict("This node is a follower. Send the request to a member");
        }
        return member;
    }

    /** @throws Problem on a follower, which does not know the applications on other nodes */
    public static RunningApplications applicationsOf(Fleet fleet) {
        requireMember(fleet.node());
        return ((MemberFleet) fleet).applications();
    }

    /** @param wanted computes the new members from the index in {@code If-Match} and the status of this node */
    private Uni<ResponseBuilder> change(ApiCall call, String what,
            BiFunction<Long, MemberStatus, SortedMap<NodeId, WantedMember>> wanted) {
        MemberNode self = requireMember(node);
        Long index = ETags.newest(call.header("If-Match"), call.checks(),
                "must be an ETag of GET /members, such as \"42\"");
        RequestTimeout timeout = call.timeout();
        call.throwIfInvalid();
        if (index == null) {
            throw Problem.preconditionRequired("A membership change must name the membership that it is based on: send the "
                    + "ETag of GET /members as If-Match");
        }
        Function<MemberStatus, Uni<ResponseBuilder>> attempt = now -> change(self, call,
                new MembershipRequest(index, wanted.apply(index, now)), timeout);
        return Caller.of(call).audited(what, Uni.createFrom().deferred(() -> attempt.apply(self.status()))
                .onFailure(MembershipOperations::mayBeOutdated)
                .recoverWithUni(() -> RequestWorkers.outcomeOf(node, () -> self.confirmedStatus(timeout.leftMillis()))
                        .chain(attempt::apply)));
    }

    /** Whether this node may have failed only because it does not know the newest membership yet. */
    private static boolean mayBeOutdated(Throwable failure) {
        return failure instanceof Problem problem ? problem.is(404) || problem.is(412)
                : isOfKind(RequestFailure.MEMBERSHIP_MISMATCH, failure);
    }

    private Uni<ResponseBuilder> change(MemberNode self, ApiCall call, MembershipRequest change, RequestTimeout timeout) {
        return RequestWorkers
                .outcomeOf(node,
                        () -> self.askLeader(new PeerRequest.ChangeMembership(timeout.leftMillis(), change),
                                OnHungDisk.GIVE_UP))
                .map(changed -> done(change, changed.membershipIndex(), self.status()))
                .onFailure(failure -> isOfKind(RequestFailure.OUTCOME_UNKNOWN, failure))
                .recoverWithItem(failure -> timedOut(call, change, failure, self.status()));
    }

    /**
     * The current members, for a change of one of them. It uses the committed membership, because a later one may be discarded
     * and its index used for another.
     */
    static SortedMap<NodeId, WantedMember> current(long index, MemberStatus now) {
        requireCurrent(index, now);
        if (now.committedMembership().isJoint()) {
            throw Problem
                    .changeInProgress("The membership is joint, because another change is in progress. Retry when it is done");
        }
        return WantedMember.allOf(now.committedMembership());
    }

    private static void requireCurrent(long index, MemberStatus now) {
        if (index != now.committedMembershipIndex()) {
            throw Problem.membershipMismatch(now.committedMembershipIndex());
        }
    }

    private static boolean isOfKind(RequestFailure kind, Throwable failure) {
        return failure instanceof RequestFailedException failed && failed.kind() == kind;
    }

    /** Reports how far the change has come, if this node can see it. */
    private static ResponseBuilder timedOut(ApiCall call, MembershipRequest change, Throwable failure, MemberStatus now) {
        MembershipChangeProgress progress = MembershipChangeProgress.of(change, now);
        return switch (progress) {
            case NOT_SEEN -> Problem.of(failure).response();
            case DONE -> done(change, now.membershipIndex(), now);
            case CATCHING_UP, JOINT -> Response.status(202).type(MediaTypes.JSON)
                    .entity(Json.bytes(
                            MembershipViews.whole(now, progress == MembershipChangeProgress.JOINT ? "joint" : "catching-up")))
                    // The path of GET /members, which shows the progress.
                    .header("Location", call.path().replaceFirst("/members(/[^/]*)?/?$", "/members"));
        };
    }

    private static ResponseBuilder done(MembershipRequest change, long index, MemberStatus now) {
        List<ClusterResults.Member> members = new ArrayList<>();
        SortedMap<NodeId, String> known = now.membership().addresses();
        change.members().forEach((id, member) -> members.add(new ClusterResults.Member(id.value(),
                member.address() == null ? known.get(id) : member.address(), member.voter())));
        return Responses.ok(new ClusterResults.MembersChanged(index, members)).header("ETag", ETags.of(index));
    }
}
