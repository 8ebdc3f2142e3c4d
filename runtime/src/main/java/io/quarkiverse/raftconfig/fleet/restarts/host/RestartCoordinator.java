package io.quarkiverse.raftconfig.fleet.restarts.host;

import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.fleet.checks.StartReports;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedStarts;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.fleet.restarts.RestartGroup;
import io.quarkiverse.raftconfig.fleet.restarts.RestartProgress;
import io.quarkiverse.raftconfig.fleet.restarts.RestartRules;
import io.quarkiverse.raftconfig.fleet.restarts.RestartStep;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/** Makes one step of a restart on this member: it calls the roll, decides by {@link RestartRules}, and sends the orders. */
public record RestartCoordinator(Node node, RollCalls rollCalls, StartReports starts) {

    /**
     * @param revision for the first step
     * @param progress null for the first step
     */
    public record Request(String application, long revision, @Nullable RestartProgress progress, RestartRules.Terms terms) {
    }

    /** The one who has asked for the step. */
    public interface Requester {
        /** Called with the answers to the roll call. Throws to reject the step. */
        void permit(RestartGroup group);

        /** Called before the order is sent, because it may end this process. */
        void ends(Instance instance, RestartGroup group);
    }

    /**
     * @param progress with the answers to the orders of {@code step}
     * @param failedStarts that have stopped the restart, with the one that counts as the latest; null if none has
     * @param atMillis since 1970
     */
    public record Result(RestartGroup group, RestartStep step, RestartProgress progress, @Nullable FailedStarts failedStarts,
            long atMillis) {
    }

    /** @param status as a leader has confirmed it */
    public CompletionStage<Result> step(Request request, MemberStatus status, Requester requester, Executor workers) {
        String cluster = String.valueOf(status.identity().clusterId());
        RestartProgress progress = Objects.requireNonNullElse(request.progress,
                RestartProgress.begin(cluster, request.revision, node.clock().wallClockMillis()));
        RestartGroup.Members members = membersOf(status);
        // The instances compare with the values that are stored now, which may be later than those of the restart.
        return call(request.application, status.revision(), members, List.of()).thenComposeAsync(answers -> {
            RestartGroup group = new RestartGroup(request.application, progress.revision(), members, answers);
            requester.permit(group);
            MemberKnowledge store = new MemberKnowledge(cluster, node.state().visible(), starts);
            long now = node.clock().wallClockMillis();
            RestartStep step = RestartRules.step(group, store, progress, request.terms, now);
            FailedStarts failed = noteFailure(step);
            return order(group, step, requester)
                    .thenApply(obeyed -> new Result(group, step, step.progress().seeing(obeyed, now), failed, now));
        }, workers);
    }

    private static RestartGroup.Members membersOf(MemberStatus status) {
        SortedSet<String> all = new TreeSet<>();
        SortedSet<String> voters = new TreeSet<>();
        for (ReplicaId replica : status.membership().replicas()) {
            all.add(replica.node().value());
            if (status.membership().isVoter(replica)) {
                voters.add(replica.node().value());
            }
        }
        return new RestartGroup.Members(status.nodeName(), all, voters, !status.changing() && status.missingVoters().isEmpty());
    }

    /** Only this restart knows that a start which looked like a job was that of a replica. The next one must know it too. */
    private @Nullable FailedStarts noteFailure(RestartStep step) {
        InstanceStart start = step.failure() == null ? null : step.failure().start();
        if (start == null) {
            return null;
        }
        var _ = starts.add(List.of(start));
        return starts.failures().stream()
                .map(it -> new FailedStarts(it.lastGood(),
                        it.failures().stream().dropWhile(one -> one.id() != start.id()).toList()))
                .filter(it -> !it.failures().isEmpty()).findFirst().orElseGet(() -> new FailedStarts(null, List.of(start)));
    }

    /** Returns the answers of the instances of the application. */
    private CompletionStage<List<Instance>> order(RestartGroup group, RestartStep step, Requester requester) {
        if (step.orders().isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        group.instances().stream()
                .filter(it -> step.orders().contains(new ExitOrder(it.process(), it.claim(), ExitOrder.Kind.EXIT)))
                .forEach(it -> {
                    requester.ends(it, group);
                    expectSuccessor(it, group);
                });
        return call(group.application(), group.revision(), group.members(), step.orders())
                .thenApply(it -> new RestartGroup(group.application(), group.revision(), group.members(), it).instances());
    }

    /** A member that is away is missed anyway. Of the followers, only the first matters, which tries the values. */
    private void expectSuccessor(Instance ending, RestartGroup group) {
        ProcessOrigin origin = ending.origin();
        boolean isFirst = group.instances().stream().filter(it -> it.build().equals(ending.build()))
                .allMatch(it -> it.needsRestart() || it.startRevision() < group.revision());
        if (origin != null && !ending.isMember() && isFirst) {
            var _ = starts.add(List.of(InstanceStart.expected(ending.process(), ending.build(), ending.node(), group.revision(),
                    node.clock().wallClockMillis(), origin)));
        }
    }

    private CompletionStage<List<Instance>> call(String application, long revision, RestartGroup.Members members,
            List<ExitOrder> orders) {
        return rollCalls.ofAll(new FeedRequest.RollCall(application, revision, orders), members.all(),
                node.limits().rollCallMillis());
    }
}
