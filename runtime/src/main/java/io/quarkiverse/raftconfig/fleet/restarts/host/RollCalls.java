package io.quarkiverse.raftconfig.fleet.restarts.host;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.ConnectedFollowers;
import io.quarkiverse.raftconfig.fleet.checks.MemberMessenger;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.fleet.restarts.Instance.Support;

/** Asks all instances of an application, on members and followers, and passes orders to them. Thread-safe. */
public record RollCalls(MemberMessenger messenger, Supplier<@Nullable QueryableApplication> own,
        Supplier<ConnectedFollowers> followers, String self) {

    /** Never fails. */
    public CompletionStage<List<Instance>> ofAll(FeedRequest.RollCall call, Set<String> members, long timeoutMillis) {
        return messenger
                .gather(ofThisMember(call, timeoutMillis), member -> members.contains(member.value()), call, timeoutMillis,
                        FeedResponse.Present.class, FeedResponse.Present::and)
                .thenApply(all -> Instance.withoutDuplicates(all.instances()));
    }

    /** A member answers for itself whatever its application is, because the restart of another member depends on it. */
    public CompletionStage<FeedResponse.Present> ofThisMember(FeedRequest.RollCall call, long timeoutMillis) {
        QueryableApplication here = own.get();
        Instance starting = Instance.absent(self, here == null ? ApplicationBuild.UNKNOWN : here.build(), true, Support.SILENT);
        return ofNode(here, followers.get(), call, timeoutMillis).thenApply(present -> new FeedResponse.Present(
                present.instances().stream().anyMatch(Instance::isMember) ? present.instances()
                        : joined(List.of(starting), present.instances())));
    }

    /**
     * What each node answers, for its own application and for its followers.
     *
     * @param own null while it starts
     * @param timeoutMillis how long the node above waits
     */
    public static CompletionStage<FeedResponse.Present> ofNode(@Nullable QueryableApplication own, ConnectedFollowers below,
            FeedRequest.RollCall call, long timeoutMillis) {
        long ownMillis = FeedRequest.Await.shorter(timeoutMillis);
        CompletionStage<List<Instance>> here = own == null ? CompletableFuture.completedFuture(List.of())
                : own.answer(call, ownMillis);
        return here.thenCombine(below.call(call, ownMillis), RollCalls::joined).thenApply(FeedResponse.Present::new);
    }

    private static List<Instance> joined(List<Instance> one, List<Instance> other) {
        return Stream.concat(one.stream(), other.stream()).toList();
    }
}
