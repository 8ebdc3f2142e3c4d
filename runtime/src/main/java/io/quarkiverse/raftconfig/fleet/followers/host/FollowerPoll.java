package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;

/**
 * One request to the followers of this node, and their answers. Each follower answers for itself and for those below it. Lives
 * on the loop.
 *
 * @param <T> the answer of one follower, and that of all together
 */
abstract sealed class FollowerPoll<T> permits AwaitedRevision, FollowerRollCall {
    /** Of the request; unique on each link. */
    final long id;
    final CompletableFuture<T> result;
    private final List<T> answers = new ArrayList<>();
    /** By link, the followers that were asked, and have not answered. */
    private final SortedMap<Long, Substitutes<T>> open = new TreeMap<>();

    /** What stands for a follower without an answer, if its link has ended and if it has not. */
    private record Substitutes<T>(T ifLost, T ifSilent) {
    }

    FollowerPoll(long id, CompletableFuture<T> result) {
        this.id = id;
        this.result = result;
    }

    /** Queues the requests that could not be made at the beginning. */
    void askIfPossible(long now) {
    }

    /**
     * The part of a response that counts; null if it is not a response to this kind of request.
     *
     * @param mayServe whether the follower can have others below it. If not, it counts as one
     */
    abstract @Nullable T read(FeedResponse response, boolean mayServe);

    abstract T combine(Stream<T> all);

    /** Whether it still waits for a follower that it has not asked. */
    boolean waitsForOthers() {
        return false;
    }

    final void expect(long link, T ifLost, T ifSilent) {
        open.put(link, new Substitutes<>(ifLost, ifSilent));
    }

    /** Ignores the answer to another request. */
    final void received(long link, FeedFrame.Answer answer, boolean mayServe) {
        T counted = answer.id() == id ? read(answer.response(), mayServe) : null;
        if (counted != null && open.remove(link) != null) {
            answers.add(counted);
        }
    }

    final void closed(long link) {
        Substitutes<T> substitutes = open.remove(link);
        if (substitutes != null) {
            answers.add(substitutes.ifLost);
        }
    }

    final void completeIfNobodyIsLeft() {
        if (open.isEmpty() && !waitsForOthers()) {
            complete();
        }
    }

    final void complete() {
        result.complete(combine(Stream.concat(answers.stream(), open.values().stream().map(Substitutes::ifSilent))));
    }
}
