package io.quarkiverse.raftconfig.fleet.followers.host;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.host.ReschedulableTimer;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.fleet.checks.ConnectedFollowers;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.OutdatedInstances;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.ReturnAddress;
import io.quarkiverse.raftconfig.fleet.followers.StartTable;
import io.quarkiverse.raftconfig.fleet.followers.TokenAuthority;
import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.fleet.followers.codec.OutdatedNodeException;
import io.quarkiverse.raftconfig.fleet.followers.following.FollowInput;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedLink;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;
import io.quarkiverse.raftconfig.fleet.previous.AnyReleaseLink;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/**
 * Carries the frames between {@link FeedProtocol} and the links of the followers. Lives on its loop, except for
 * {@link ConnectedFollowers}.
 */
final class FeedServer implements ConnectedFollowers {
    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".node.feed.FeedServer");
    private static final long TICK_MILLIS = FeedTiming.TICK_MILLIS / 2;
    private static final long TICK_MILLIS_WHILE_AWAITED = 50;
    private static final long OUTDATED_LOG_MILLIS = 60_000;
    private static final String OUTDATED = "this service has a version of the extension that is too old for the store. "
            + "Update the extension in the service";

    private final NodeEventLoop loop;
    private final FeedProtocol feedProtocol;

    private final BiConsumer<FeedLink, FollowInput.Ask> requests;
    /** Those that have asked to follow. */
    private final Map<Long, FeedLink> links = new ConcurrentSkipListMap<>();
    /** The others, which are mostly standby links. */
    private final Map<Long, FeedLink> silent = new HashMap<>();
    /** By link, the process that has sent {@link FeedFrame.Follow} on it. */
    private final Map<Long, Long> processes = new ConcurrentSkipListMap<>();
    private final ReschedulableTimer tick;
    /** Each one leaves this list when it is complete, which can happen while the list is read. */
    private final List<FollowerPoll<?>> polls = new CopyOnWriteArrayList<>();
    /** Requests to followers, by link and id. */
    private final Map<ReturnAddress, Asked> asked = new HashMap<>();
    /** What to do with an answer during a trial, by link. */
    private final Map<Long, Consumer<FeedFrame.Tried>> tried = new HashMap<>();
    private final FollowerBudget budget = new FollowerBudget();

    /** For the requests of followers that have no answer yet. */
    private final Map<ReturnAddress, FollowerBudget.Claim> inProgress = new HashMap<>();

    /** By link, its frames, and the claims for the incomplete one and for unsent answers. */
    private final Map<Long, Buffers> buffers = new HashMap<>();

    /** Null until this node begins to stop. */
    private @Nullable CompletableFuture<Integer> handedOver;
    private long lastLink = ReturnAddress.OWN;
    private long lastQuestion;
    private long logsOutdatedAtMillis = Long.MIN_VALUE;
    /** When {@link #serveAll} is due. It is due at once after a frame, and after the end of a link. */
    private long roundAtMillis;
    private Runnable onNewBuilds = () -> {
    };
    private Runnable onAnnouncement = () -> {
    };
    private @Nullable Consumer<List<InstanceStart>> onStarts;
    /** The version of the starts that {@link #onStarts} has received. */
    private long passedStarts;
    private volatile boolean stopped;
    // Views of the census, for other threads.
    private volatile FeedFrame.Report below = FeedFrame.Report.NONE;
    private volatile OutdatedInstances outdated = OutdatedInstances.NONE;
    private volatile SortedSet<ApplicationBuild> builds = Collections.emptySortedSet();
    private volatile SortedMap<ApplicationBuild, BuildConstraints> buildConstraints = Collections.emptySortedMap();

    /** @param unsent the answers that wait for room in the link */
    private record Buffers(FrameFragmenter fragmenter, FollowerBudget.Claim incompleteFrame, FollowerBudget.Claim unsent) {
    }

    /** @param hasFailed whether a follower has failed to answer it */
    private record Asked(FeedRequest.Check request, long deadlineMillis, CompletableFuture<FeedResponse> answer,
            boolean hasFailed) {
    }

    /**
     * @param requests gets what the followers ask, and the link of the one that asks
     */
    FeedServer(NodeEventLoop loop, FeedProtocol feedProtocol, BiConsumer<FeedLink, FollowInput.Ask> requests) {
        this.loop = loop;
        this.feedProtocol = feedProtocol;

        this.requests = requests;
        this.tick = new ReschedulableTimer(loop, () -> {
            // This comes first, because it may close the last link, and then no tick follows.
            serveAllIfDue();
            updateBuilds();
            passStartsOn();
        });
    }

    /** @param listener runs at once whenever a follower announces builds, unlike that of {@link #onNewBuilds} */
    void onAnnouncement(Runnable listener) {
        onAnnouncement = listener;
    }

    void accept(FeedLink link) {
        long number = ++lastLink;
        FollowerIdentity identity = identityOf(link);
        FrameFragmenter fragmenter = new AnyReleaseLink(identity);
        Buffers held = new Buffers(fragmenter, budget.claim(identity), budget.claim(identity));
        silent.put(number, link);
        feedProtocol.opened(loop.nowMillis(), number, identity);
        buffers.put(number, held);
        link.listen(new FeedLink.Listener() {
            private boolean isOutdated;

            @Override
            public void received(byte[] packet) {
                try {
                    FeedFrame frame = fragmenter.received(packet);
                    if (!fragmenter.isInFrame()) {
                        held.incompleteFrame.release();
                    } else if (!held.incompleteFrame.add(packet.length)) {
                        closeOverBudget(number, link);
                    }
                    if (isOutdated) {
                        rejectAsOutdated(link, fragmenter, frame);
                    } else if (frame != null) {
                        FeedServer.this.received(number, link, identity, frame);
                    }
                } catch (OutdatedNodeException e) {
                    isOutdated = true;
                    stopServingOutdated(number, link, identity);
                } catch (MalformedException e) {
                    LOG.debugf("A follower at %s has sent what can't be read: %s", link.host(), e.getMessage());
                    close(number);
                }
            }

            @Override
            public void hasRoom() {
                serve(number, link);
            }

            @Override
            public void ended(String reason) {
                LOG.debugf("The follower at %s has left: %s", link.host(), reason);
                forget(number);
            }
        });
        tick.setToEarlierOf(loop.nowMillis() + TICK_MILLIS);
    }

    /** The link stays open, like a standby link: the follower would dial again at once, but waits for ten silent seconds. */
    private void stopServingOutdated(long number, FeedLink link, FollowerIdentity identity) {
        if (links.remove(number) == null) {
            return;
        }
        processes.remove(number);
        silent.put(number, link);
        feedProtocol.closed(loop.nowMillis(), number);
        feedProtocol.opened(loop.nowMillis(), number, identity);
        if (loop.nowMillis() >= logsOutdatedAtMillis) {
            logsOutdatedAtMillis = loop.nowMillis() + OUTDATED_LOG_MILLIS;
            RaftConfigLog.LOG.followerIsOutdated(Objects.requireNonNullElse(link.name(), "without a name"), link.host());
        }
    }

    /** The reason of a failed request is the only text that such a follower shows. */
    private static void rejectAsOutdated(FeedLink link, FrameFragmenter fragmenter, @Nullable FeedFrame frame) {
        if (frame instanceof FeedFrame.Ask ask && !link.isFull()) {
            fragmenter
                    .packets(
                            new FeedFrame.Answer(ask.id(), notDone(ask.request(), FeedResponse.FailureCause.REFUSED, OUTDATED)))
                    .forEach(link::send);
        }
    }

    private static FollowerIdentity identityOf(FeedLink link) {
        String key = link.tokenKey();
        if (key != null) {
            return FollowerIdentity.ofToken(key);
        }
        return !link.isEncrypted() ? FollowerIdentity.PLAIN_TEXT
                : link.mayServe() ? FollowerIdentity.PEER : FollowerIdentity.SHARED_TOKEN;
    }

    private void received(long number, FeedLink link, FollowerIdentity identity, FeedFrame sent) {
        roundAtMillis = Long.MIN_VALUE;
        if (sent instanceof FeedFrame.Follow follow && silent.remove(number) != null) {
            links.put(number, link);
            processes.put(number, follow.follower());
        }
        FeedFrame frame = feedProtocol.received(loop.nowMillis(), number, sent, identity);
        switch (frame) {
            case FeedFrame.Ask(long id, long timeoutMillis, FeedRequest request) -> begin(link, budget.claim(identity),
                    new FollowInput.Ask(new ReturnAddress(number, id), timeoutMillis, request));
            case FeedFrame.Answer answer -> {
                answeredByFollower(new ReturnAddress(number, answer.id()), answer.response());
                polls.forEach(it -> it.received(number, answer, identity.mayServe()));
                completePolls();
            }
            case FeedFrame.Tried answer -> Optional.ofNullable(tried.get(number)).ifPresent(it -> it.accept(answer));
            case null, default -> {
            }
        }
        if (sent instanceof FeedFrame.Builds) {
            onAnnouncement.run();
        }
        serve(number, link);
        // A rejection has no claim of its own, and would pile up for a follower that asks and does not read.
        Buffers held = buffers.get(number);
        if (sent instanceof FeedFrame.Ask && held != null && link.isFull()
                && !held.unsent.add(FollowerBudget.REJECTION_BYTES)) {
            closeOverBudget(number, link);
        }
    }

    /** Ignores a request that is in progress already, because its answer is for both. */
    private void begin(FeedLink link, FollowerBudget.Claim claim, FollowInput.Ask ask) {
        if (inProgress.putIfAbsent(ask.returnAddress(), claim) != null) {
            return;
        }
        if (claim.add(FollowerBudget.bytesOf(ask.request()))) {
            requests.accept(link, ask);
        } else {
            answer(ask.returnAddress(), notDone(ask.request(), FeedResponse.FailureCause.TOO_MANY_REQUESTS,
                    "the followers with this token have too many requests in progress"));
        }
    }

    private static FeedResponse notDone(FeedRequest request, FeedResponse.FailureCause cause, String reason) {
        boolean mayBeMade = request instanceof FeedRequest.Write write && write.isCopy();
        return new FeedResponse.Failed(mayBeMade ? FeedResponse.FailureCause.OUTCOME_UNKNOWN : cause, reason);
    }

    private void closeOverBudget(long number, FeedLink link) {
        LOG.debugf("The followers with the token of the one at %s hold too much memory", link.host());
        close(number);
    }

    /** Sends the answer to a request of a follower, unless that has left. */
    void answer(ReturnAddress returnAddress, FeedResponse response) {
        FollowerBudget.Claim claim = inProgress.remove(returnAddress);
        Buffers held = buffers.get(returnAddress.link());
        if (claim != null && held != null) {
            held.unsent.takeOver(claim);
        } else if (claim != null) {
            claim.release();
        }
        FeedLink link = links.get(returnAddress.link());
        if (link != null) {
            feedProtocol.answer(loop.nowMillis(), returnAddress, response);
            serve(returnAddress.link(), link);
        }
    }

    /** Sends every follower what it lacks, as far as its link has room. To be called after each change. */
    void serveLinks() {
        polls.forEach(it -> it.askIfPossible(loop.nowMillis()));
        links.forEach(this::serve);
        completePolls();
    }

    /** As {@link #serveLinks}, and also closes silent links and counts the followers. */
    void serveAll() {
        for (long over : feedProtocol.checkTimes(loop.nowMillis())) {
            close(over);
        }
        below = feedProtocol.census().total();
        outdated = feedProtocol.census().outdated();
        serveLinks();
        if (handedOver != null && feedProtocol.hasHandedOver(loop.nowMillis())) {
            handedOver.complete(feedProtocol.leaving());
        }
        boolean isAwaited = polls.stream().anyMatch(AwaitedRevision.class::isInstance)
                || (handedOver != null && !handedOver.isDone());
        roundAtMillis = isAwaited ? Long.MIN_VALUE : loop.nowMillis() + FeedTiming.TICK_MILLIS + TICK_MILLIS / 2;
        if (hasLinks()) {
            tick.setToEarlierOf(loop.nowMillis() + (isAwaited ? TICK_MILLIS_WHILE_AWAITED : TICK_MILLIS));
        }
    }

    private boolean hasLinks() {
        return !links.isEmpty() || !silent.isEmpty();
    }

    /** A member makes a round with each of its own ticks, which is often enough for idle links. */
    private void serveAllIfDue() {
        if (loop.nowMillis() >= roundAtMillis) {
            serveAll();
        } else {
            tick.setToEarlierOf(loop.nowMillis() + TICK_MILLIS);
        }
    }

    /**
     * Closes the port, asks all followers to move, and serves each one until it has another source.
     *
     * @param self the name of this node, for the log
     * @return completes when this node can stop: see {@link FeedProtocol#hasHandedOver}
     */
    CompletionStage<Void> handOver(String self, FeedTransport transport) {
        CompletableFuture<Integer> result = handedOver;
        if (stopped) {
            return CompletableFuture.completedFuture(null);
        } else if (result == null) {
            result = new CompletableFuture<>();
            handedOver = result;
            transport.closePort();
            feedProtocol.handOver(loop.nowMillis());
            serveAll();
        }
        return result.thenAccept(left -> {
            if (left > 0) {
                RaftConfigLog.LOG.followersNotHandedOver(self, left);
            }
        });
    }

    /** Only now and then: a follower must not make the members announce builds all the time. */
    private void updateBuilds() {
        SortedSet<ApplicationBuild> now = feedProtocol.census().builds();
        SortedMap<ApplicationBuild, BuildConstraints> constraintsNow = feedProtocol.census().buildConstraints();
        if (!now.equals(builds) || !constraintsNow.equals(buildConstraints)) {
            buildConstraints = constraintsNow;
            builds = now;
            onNewBuilds.run();
        }
    }

    /** Does nothing once this server has stopped, because the stop also closes the links of healthy followers. */
    private void passStartsOn() {
        StartTable starts = feedProtocol.census().starts();
        if (onStarts != null && !stopped && starts.version() != passedStarts) {
            onStarts.accept(starts.since(passedStarts));
            passedStarts = starts.version();
        }
    }

    private void completePolls() {
        polls.forEach(FollowerPoll::completeIfNobodyIsLeft);
    }

    /** Completes the poll after {@code timeoutMillis} at the latest. */
    private void open(FollowerPoll<?> poll, long timeoutMillis) {
        // At once, because the end of any link completes a poll that waits for nobody.
        poll.askIfPossible(loop.nowMillis());
        polls.add(poll);
        NodeEventLoop.Timer timer = loop.schedule(timeoutMillis, poll::complete);
        var _ = poll.result.whenComplete((_, _) -> {
            timer.cancel();
            polls.remove(poll);
        });
    }

    @Override
    public FeedFrame.Report total() {
        return below;
    }

    @Override
    public OutdatedInstances outdated() {
        return outdated;
    }

    @Override
    public CompletionStage<FeedResponse.Awaited> await(long revision, long timeoutMillis) {
        if (stopped) {
            return ConnectedFollowers.NONE.await(revision, timeoutMillis);
        }
        CompletableFuture<FeedResponse.Awaited> answer = new CompletableFuture<>();
        loop.execute(() -> {
            open(new AwaitedRevision(feedProtocol, ++lastQuestion, revision, loop.nowMillis(), timeoutMillis, answer),
                    timeoutMillis);
            serveAll();
        });
        return answer;
    }

    @Override
    public CompletionStage<List<Instance>> call(FeedRequest.RollCall call, long timeoutMillis) {
        if (stopped) {
            return ConnectedFollowers.NONE.call(call, timeoutMillis);
        }
        CompletableFuture<List<Instance>> answers = new CompletableFuture<>();
        loop.execute(() -> {
            open(new FollowerRollCall(feedProtocol, ++lastQuestion, call, timeoutMillis, answers), timeoutMillis);
            serveLinks();
        });
        return answers;
    }

    @Override
    public SortedSet<ApplicationBuild> builds() {
        return builds;
    }

    @Override
    public SortedMap<ApplicationBuild, BuildConstraints> buildConstraints() {
        return buildConstraints;
    }

    @Override
    public CompletionStage<FeedFrame.Census> instances() {
        return stopped ? ConnectedFollowers.NONE.instances()
                : CompletableFuture.supplyAsync(feedProtocol.census()::instances, loop::execute);
    }

    @Override
    public void onNewBuilds(Runnable listener) {
        loop.execute(() -> {
            onNewBuilds = listener;
            listener.run();
        });
    }

    @Override
    public void onStarts(Consumer<List<InstanceStart>> listener) {
        loop.execute(() -> {
            onStarts = listener;
            passedStarts = 0;
            passStartsOn();
        });
    }

    @Override
    public @Nullable TokenAuthority tokens() {
        return feedProtocol.tokens();
    }

    @Override
    public List<Long> links() {
        return List.copyOf(processes.keySet());
    }

    @Override
    public Map<Long, Long> processes() {
        return Collections.unmodifiableMap(processes);
    }

    @Override
    public void send(long number, FeedFrame.Try frame, Consumer<FeedFrame.Tried> answer) {
        loop.execute(() -> {
            FeedLink link = links.get(number);
            if (link != null) {
                tried.put(number, answer);
                Optional.ofNullable(feedProtocol.send(number, frame)).ifPresent(answer);
                serve(number, link);
            }
        });
    }

    @Override
    public CompletionStage<FeedResponse> ask(FeedRequest.Check request, long timeoutMillis) {
        if (stopped) {
            return ConnectedFollowers.NONE.ask(request, timeoutMillis);
        }
        CompletableFuture<FeedResponse> answer = new CompletableFuture<>();
        loop.execute(() -> ask(new Asked(request, loop.nowMillis() + timeoutMillis, answer, false)));
        return answer;
    }

    private void ask(Asked pending) {
        ReturnAddress first = askOne(pending, ReturnAddress.OWN);
        if (first == null) {
            pending.answer.complete(QueryableApplication.NOT_CHECKED);
            return;
        }
        // An idle follower reports only every few seconds, so the chosen one may hang by now. Then a second one is asked.
        loop.schedule((pending.deadlineMillis - loop.nowMillis()) / 3, () -> {
            if (!pending.answer.isDone() && asked.containsKey(first) && pending.request.isRepeatable()) {
                askOne(pending, first.link());
            }
        });
    }

    /** Returns null if there is no time, or no follower with that build other than {@code except}. */
    private @Nullable ReturnAddress askOne(Asked pending, long except) {
        long leftMillis = pending.deadlineMillis - loop.nowMillis();
        long id = ++lastQuestion;
        ReturnAddress returnAddress = new ReturnAddress(
                leftMillis > 0 ? feedProtocol.ask(id, leftMillis, pending.request, except) : ReturnAddress.OWN, id);
        FeedLink link = links.get(returnAddress.link());
        if (link == null) {
            return null;
        }
        asked.put(returnAddress, pending);
        loop.schedule(leftMillis, () -> answered(returnAddress, QueryableApplication.NOT_CHECKED));
        serve(returnAddress.link(), link);
        return returnAddress;
    }

    /** After the first failure, another follower is asked, because this one may be about to stop. */
    private void answeredByFollower(ReturnAddress from, FeedResponse response) {
        Asked pending = asked.get(from);
        if (pending == null || response instanceof FeedResponse.Checked) {
            answered(from, response);
        } else if (!pending.hasFailed && !pending.answer.isDone() && pending.request.isRepeatable()
                && askOne(new Asked(pending.request, pending.deadlineMillis, pending.answer, true), from.link()) != null) {
            asked.remove(from);
        } else {
            // Only a follower that serves others can have lost a link.
            answered(from, feedProtocol.servesOthers(from.link()) ? response : QueryableApplication.CHECK_FAILED);
        }
    }

    /** Ignored if the request has an answer, or was for another follower. */
    private void answered(ReturnAddress returnAddress, FeedResponse response) {
        Asked pending = asked.remove(returnAddress);
        if (pending != null) {
            pending.answer.complete(response);
        }
    }

    private void serve(long number, FeedLink link) {
        Buffers held = buffers.get(number);
        while (held != null && !link.isFull()) {
            FeedFrame next = feedProtocol.next(loop.nowMillis(), number);
            // Answers go before the parts of a state.
            if (next == null || next instanceof FeedFrame.Part) {
                held.unsent.release();
            }
            if (next == null) {
                return;
            }
            held.fragmenter.packets(next).forEach(link::send);
        }
    }

    private void close(long number) {
        FeedLink link = links.getOrDefault(number, silent.get(number));
        forget(number);
        if (link != null) {
            link.close();
        }
    }

    private void forget(long number) {
        roundAtMillis = Long.MIN_VALUE;
        links.remove(number);
        processes.remove(number);
        silent.remove(number);
        Buffers held = buffers.remove(number);
        if (held != null) {
            held.incompleteFrame.release();
            held.unsent.release();
        }
        tried.remove(number);
        feedProtocol.closed(loop.nowMillis(), number);
        polls.forEach(it -> it.closed(number));
        completePolls();
        // Another follower can answer what this one was asked.
        asked.keySet().stream().filter(it -> it.link() == number).toList()
                .forEach(it -> ask(Objects.requireNonNull(asked.remove(it))));
    }

    /** Called before the transport is closed. */
    void stop() {
        stopped = true;
        tick.cancel();
        if (handedOver != null) {
            handedOver.complete(feedProtocol.leaving());
        }
        polls.forEach(FollowerPoll::complete);
        List.copyOf(asked.keySet()).forEach(it -> answered(it, QueryableApplication.NOT_CHECKED));
    }
}
