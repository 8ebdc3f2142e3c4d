package io.quarkiverse.raftconfig.rest.applications;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.checks.RunningApplications;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.rest.cluster.MembershipOperations;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.smallrye.mutiny.Uni;

/**
 * The running instances of all applications, collected from the members. Followers need not be asked, because they report to
 * the members.
 *
 * @param missingMembers those that have not answered. Their instances and followers are not counted
 */
record RunningInstances(FeedFrame.Census census, List<String> missingMembers) {

    /** @throws Problem on a follower */
    static Uni<RunningInstances> of(Fleet fleet) {
        RunningApplications applications = MembershipOperations.applicationsOf(fleet);
        MemberStatus status = MembershipOperations.requireMember(fleet.node()).status();
        SortedMap<NodeId, CompletableFuture<FeedFrame.Census>> answers = new TreeMap<>();
        answers.put(status.identity().nodeId(), applications.census().toCompletableFuture());
        status.membership().replicas().forEach(replica -> answers.computeIfAbsent(replica.node(),
                member -> applications.censusOf(member, fleet.node().limits().censusMillis()).toCompletableFuture()));
        return RequestWorkers
                .outcomeOf(fleet.node(), () -> CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new)))
                .map(done -> new RunningInstances(FeedFrame.Census.sum(answers.values().stream().map(CompletableFuture::join)),
                        answers.entrySet().stream().filter(it -> it.getValue().join().builds().isEmpty())
                                .map(it -> it.getKey().value()).toList()));
    }
}
