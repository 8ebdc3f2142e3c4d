package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;

/** One roll call that waits for the followers of this node. */
final class FollowerRollCall extends FollowerPoll<List<Instance>> {

    /** Queues the requests. */
    FollowerRollCall(FeedProtocol feedProtocol, long id, FeedRequest.RollCall call, long timeoutMillis,
            CompletableFuture<List<Instance>> result) {
        super(id, result);
        feedProtocol.census().instancesByLink(call.application()).forEach((link, census) -> {
            feedProtocol.ask(link, id, timeoutMillis, call);
            List<Instance> silent = Instance.absent(census.builds(), call.application(), Instance.Support.SILENT);
            expect(link, silent, silent);
        });
    }

    @Override
    @Nullable
    List<Instance> read(FeedResponse response, boolean mayServe) {
        return response instanceof FeedResponse.Present(List<Instance> instances)
                ? instances.stream().filter(it -> !it.isMember()).limit(mayServe ? Long.MAX_VALUE : 1).toList()
                : null;
    }

    @Override
    List<Instance> combine(Stream<List<Instance>> all) {
        return all.flatMap(List::stream).toList();
    }
}
