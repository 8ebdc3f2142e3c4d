package io.quarkiverse.raftconfig.fleet.checks;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.codec.FeedFrameCodec;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * Knows which builds of applications run on the members and their followers, and asks them to check writes. Members announce to
 * each other which builds run on them and below them. So a write asks one instance of each build, and none if there is only
 * one.
 * <p>
 * The package comment shows the path of a request. {@code runtime.checks.LocalApplication} answers it.
 * <p>
 * An application may be faulty or compromised. So it may delay or block only a limited number of writes. Writes of its own
 * names, {@code %application.x}, have no limit, and wait longer for it. So do writes of secrets that it uses. Thread-safe.
 */
public final class RunningApplications implements KnownApplications {
    /** For this time after a build has missed a timeout, it is only asked about its own names and about secrets. */
    private static final long SILENT_MILLIS = 30_000;
    /** Larger writes are not checked: they would have to be sent to every application. */
    private static final int VALUES_LENGTH_MAX = 1 << 20;
    /** For one write, to all builds together. The builds that don't fit are not asked. */
    private static final int SENT_BYTES_MAX = 32 << 20;

    /** How often a write looks whether the application that it waits for has connected. */
    private static final long POLL_MILLIS = 50;

    private final MemberMessenger messenger;
    private final MemberMessenger checkers;
    private final Supplier<ConnectedFollowers> followers;
    private final NodeEventLoop loop;
    private final long ownerMillis;
    private final ExpectedApplications expected;
    private final StartReports starts;
    private final KnownLogins logins = new KnownLogins();
    private volatile @Nullable QueryableApplication own;
    private volatile @Nullable BuildConstraints ownConstraints;
    /** Of all builds on all nodes. */
    private volatile SortedMap<ApplicationBuild, BuildConstraints> buildConstraints = Collections.emptySortedMap();
    /** What the connected members have announced. */
    private final ConcurrentMap<NodeId, FeedFrame.Builds> ofMembers = new ConcurrentSkipListMap<>();
    private volatile boolean hasMembers;
    /** Counts the changes of {@link #ofMembers}. */
    private final AtomicLong announcements = new AtomicLong();
    private @Nullable Indexed indexed;
    private final Map<ApplicationBuild, Long> silentUntilMillis = new ConcurrentHashMap<>();
    private final RejectionRateLimiter rejections = new RejectionRateLimiter();

    /** The result of {@link #announced()}, and what it was computed from. */
    private record Indexed(SortedSet<ApplicationBuild> below, long announcements, BuildIndex builds) {
    }

    /**
     * @param checkers the same members, with a limit of their own: one write may ask them about a thousand builds
     * @param ownerMillis how long a write waits for the application whose own names it has
     */
    public RunningApplications(MemberMessenger messenger, MemberMessenger checkers, Supplier<ConnectedFollowers> followers,
            NodeEventLoop loop,
            long ownerMillis) {
        this.messenger = messenger;
        this.checkers = checkers;
        this.followers = followers;
        this.loop = loop;
        this.ownerMillis = ownerMillis;
        this.expected = new ExpectedApplications(ownerMillis, loop.limits().checkMillis());
        this.starts = new StartReports(messenger, loop, this::builds);
        logins.onChange(() -> tellLogins(member -> true));
    }

    public KnownLogins logins() {
        return logins;
    }

    @Override
    public boolean isReadByLogin(String name) {
        return logins.read(name);
    }

    @Override
    public boolean knowsLoginOf(String application) {
        return !logins.deploymentsOf(application).isEmpty();
    }

    @Override
    public List<ApplicationBuild> startedBuilds() {
        return starts.latestBuilds();
    }

    private void tellLogins(Predicate<NodeId> members) {
        FeedFrame.Logins all = logins.all();
        if (hasMembers && !all.byDeployment().isEmpty()) {
            var _ = messenger.ask(members, FeedFrameCodec.encode(all), loop.limits().announceMillis());
        }
    }

    /** Forgets what the instances of {@code application} have reported. */
    public void retired(String application, long revision) {
        logins.retired(application);
        var _ = starts.retired(application, revision);
    }

    public StartReports starts() {
        return starts;
    }

    /**
     * This member has opened its port for followers.
     *
     * @param caughtUp completes when they can follow it, with the profiles of the stored properties
     */
    public void expectFollowers(CompletionStage<Set<String>> caughtUp) {
        expected.portOpened();
        var _ = caughtUp.thenAccept(profiles -> expected.caughtUp(loop.nowMillis(), profiles.stream()));
    }

    public void reportConstraints(BuildConstraints ofOwn) {
        ownConstraints = ofOwn;
        announce();
    }

    public void runs(QueryableApplication application) {
        own = application;
        announce();
    }

    /**
     * Until a member announces anything, it has no instance that a write would have to wait for.
     *
     * @param connected the other members
     */
    public void connected(Set<NodeId> connected) {
        ofMembers.forEach((member, announced) -> {
            if (!connected.contains(member)) {
                lose(member, announced);
            }
        });
        hasMembers = !connected.isEmpty();
        announcements.incrementAndGet();
        announce();
        tellLogins(connected::contains);
        starts.connected(connected);
    }

    /** Synchronized, so that {@link #announced()} does not take these builds for ones that have returned. */
    private synchronized void lose(NodeId member, FeedFrame.Builds announced) {
        ofMembers.remove(member);
        announcements.incrementAndGet();
        expected.lost(loop.nowMillis(), announced.builds());
    }

    public void announced(NodeId member, FeedFrame.Builds builds) {
        FeedFrame.Builds before = ofMembers.put(member, builds);
        hasMembers = true;
        announcements.incrementAndGet();
        sumConstraints();
        List<ApplicationBuild> everywhere = builds.everywhere();
        if (everywhere != null) {
            informed(everywhere);
        }
        if (before == null) {
            // It may have missed what this member has announced.
            announce(member::equals);
            tellLogins(member::equals);
        }
    }

    private synchronized void informed(List<ApplicationBuild> everywhere) {
        Set<ApplicationBuild> known = announced().all();
        expected.informed(loop.nowMillis(), everywhere.stream().filter(build -> !known.contains(build)));
    }

    public void announce() {
        sumConstraints();
        announce(member -> true);
    }

    private synchronized void sumConstraints() {
        // Updates the index, which records the builds that have left.
        announced();
        buildConstraints = BuildConstraints
                .sum(Stream.concat(Stream.of(announcement()), ofMembers.values().stream())
                        .map(FeedFrame.Builds::buildConstraints));
        logins.see(buildConstraints);
    }

    /** While its application starts, a member announces only its followers. */
    private FeedFrame.Builds announcement() {
        ConnectedFollowers below = followers.get();
        return own == null ? new FeedFrame.Builds(List.copyOf(below.builds()), below.buildConstraints())
                : FeedFrame.Builds.of(ownBuild(), ownConstraints, below.builds(), below.buildConstraints());
    }

    /** By build, what its instances on all nodes have announced. */
    @Override
    public SortedMap<ApplicationBuild, BuildConstraints> buildConstraints() {
        return buildConstraints;
    }

    private void announce(Predicate<NodeId> members) {
        if (hasMembers && (own != null || servesFollowers())) {
            FeedFrame.Builds announcement = announcement().ofMember(ownBuild(),
                    !servesFollowers() || expected.hasAny(loop.nowMillis()) ? null
                            : List.copyOf(ApplicationBuild.limited(expectedBuilds().stream())));
            var _ = messenger.ask(members, FeedFrameCodec.encode(announcement), loop.limits().announceMillis());
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean servesFollowers() {
        return followers.get() != ConnectedFollowers.NONE;
    }

    /** For another member: asks only this application, and those that follow this member. */
    public CompletionStage<FeedResponse> answer(FeedRequest.Check request, long timeoutMillis) {
        return answer(own, followers.get(), request, timeoutMillis);
    }

    /**
     * What each node does with a request, whether it is a member or a follower. Its own application answers if it has the
     * build. Otherwise the request goes down to a follower.
     *
     * @param own null while it starts
     */
    public static CompletionStage<FeedResponse> answer(@Nullable QueryableApplication own, ConnectedFollowers below,
            FeedRequest.Check request,
            long timeoutMillis) {
        return own != null && own.build().equals(request.build()) ? own.answer(request, timeoutMillis)
                : below.ask(request, timeoutMillis);
    }

    @Override
    public CompletionStage<CombinedCheckResults> check(Supplier<CheckRequest> checkRequest, boolean isForFollower,
            boolean isDryRun,
            long timeoutMillis) {
        ApplicationBuild here = ownBuild();
        // In the store of one application, a profile that nobody has belongs to another environment.
        boolean reportsAbsent = (isForFollower || !here.equals(ApplicationBuild.UNKNOWN))
                && (servesFollowers() || here.profiles().contains(here.application()));
        if (!isForFollower && !reportsAbsent
                && announced().all().stream().allMatch(build -> own != null && build.equals(here))) {
            return CompletableFuture.completedFuture(CombinedCheckResults.NOT_ASKED);
        }
        CheckRequest asked = checkRequest.get();
        long beganMillis = loop.nowMillis();
        long ownerAtMillis = beganMillis + Math.min(Math.max(ownerMillis, loop.limits().checkMillis()),
                timeoutMillis - Math.min(timeoutMillis / 2, loop.limits().commitMillis()));
        WriteCheckRound first = round(asked, here, isForFollower);
        CompletableFuture<WriteCheckRound> ready = reportsAbsent && lacksExpected(first, beganMillis)
                ? awaitExpected(first, ownerAtMillis).thenApply(waited -> round(asked, here, isForFollower))
                : CompletableFuture.completedFuture(first);
        return ready.thenCompose(round -> {
            long now = loop.nowMillis();
            // An application may leave or arrive while the others answer. That does not change whether it was asked.
            List<String> notAsked = reportsAbsent ? notAsked(round, beganMillis, now) : List.of();
            long othersMillis = Math.clamp((beganMillis + timeoutMillis - now) / 2, 1, loop.limits().checkMillis());
            SortedMap<ApplicationBuild, CompletableFuture<FeedResponse>> responses = ask(round, othersMillis,
                    Math.max(othersMillis, ownerAtMillis - now));
            Function<ApplicationBuild, FeedResponse> responseOf = build -> responses.containsKey(build)
                    ? responses.get(build).join()
                    : QueryableApplication.NOT_CHECKED;
            return CompletableFuture.allOf(responses.values().toArray(CompletableFuture<?>[]::new)).thenApply(done -> {
                // A build that has gone meanwhile counts as if it had gone before the write.
                WriteCheckRound asking = round
                        .without(build -> !(responseOf.apply(build) instanceof FeedResponse.Checked) && isGone(build));
                CombinedCheckResults checkResults = asking.result(responseOf,
                        rejecting -> isDryRun || rejections.tryReject(loop.nowMillis(), rejecting));
                return reportsAbsent ? checkResults.alsoUnchecked(notAsked).alsoUnchecked(absent(asking, beganMillis))
                        : checkResults;
            });
        });
    }

    private boolean isGone(ApplicationBuild build) {
        return !build.isUnknown() && !isAnnounced(build) && returning(loop.nowMillis()).noneMatch(build::equals);
    }

    /** Whether a reader of the write may connect soon. Just after its start, a member does not know who reads shared names. */
    private boolean lacksExpected(WriteCheckRound round, long now) {
        return (expected.hasAny(now) && round.hasSharedNames()) || returning(now).anyMatch(round::concerns)
                || round.absent().stream().anyMatch(name -> expected.has(now, name) && !isRunning(name));
    }

    /** The builds whose instances are probably on their way to another member. */
    private Stream<ApplicationBuild> returning(long now) {
        // Updates the index, which records the builds that have left.
        announced();
        return ofFollowers(expected.builds(now));
    }

    /** Leaves out the builds of the members, because these take longer to return than a write can wait. */
    private Stream<ApplicationBuild> ofFollowers(Stream<ApplicationBuild> builds) {
        ApplicationBuild here = ownBuild();
        return builds.filter(build -> servesFollowers() && !build.equals(here)
                && !(build.application().equals(here.application()) && expected.isOnlyOnMembers(build)));
    }

    private CompletableFuture<Void> awaitExpected(WriteCheckRound round, long deadlineMillis) {
        long now = loop.nowMillis();
        if (now >= deadlineMillis || !lacksExpected(round, now)) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> paused = new CompletableFuture<>();
        try {
            loop.schedule(Math.min(POLL_MILLIS, deadlineMillis - now), () -> paused.complete(null));
        } catch (RejectedExecutionException stopped) {
            return CompletableFuture.completedFuture(null);
        }
        return paused.thenCompose(passed -> awaitExpected(round, deadlineMillis));
    }

    /** @param name of an application, or one of its profiles */
    private boolean isRunning(String name) {
        ApplicationBuild here = ownBuild();
        return here.has(name) || here.application().equals(name) || announced().has(name);
    }

    /** The applications that may read a name of the write, but have no instance to ask now. */
    private List<String> notAsked(WriteCheckRound round, long beganMillis, long now) {
        Stream<String> expectedReaders = round.hasSharedNames() ? expected.names(now) : Stream.empty();
        return Stream.concat(absent(round, beganMillis).stream(),
                expectedReaders.filter(name -> !isRunning(name)).map(PropertyName::printable)).toList();
    }

    /** The owners of names in the write, and the readers below a lost member, that have no build in {@code round}. */
    private List<String> absent(WriteCheckRound round, long beganMillis) {
        List<String> absent = new ArrayList<>(round.absent());
        ofFollowers(expected.lostBuilds(beganMillis)).filter(build -> round.concerns(build) && !round.has(build))
                .map(build -> PropertyName.printable(build.application())).forEach(absent::add);
        return absent;
    }

    private WriteCheckRound round(CheckRequest asked, ApplicationBuild here, boolean isForFollower) {
        Set<@Nullable String> profiles = new HashSet<>();
        asked.names().forEach(name -> profiles.add(ParsedName.of(name).profile()));
        SortedSet<ApplicationBuild> builds = new TreeSet<>();
        BuildIndex announced = announced();
        profiles.forEach(profile -> announced.addReaders(profile, builds));
        // While the application of this member starts, those of the other members check the write of a follower.
        if (!here.equals(ApplicationBuild.UNKNOWN) || (isForFollower && ofMembers.isEmpty())) {
            builds.add(here);
        }
        return new WriteCheckRound(asked, profiles, builds, here, isForFollower);
    }

    private SortedMap<ApplicationBuild, CompletableFuture<FeedResponse>> ask(WriteCheckRound round, long othersMillis,
            long ownersMillis) {
        SortedMap<ApplicationBuild, CompletableFuture<FeedResponse>> responses = new TreeMap<>();
        long askedMillis = loop.nowMillis();
        long leftBytes = SENT_BYTES_MAX;
        for (Map.Entry<ApplicationBuild, WriteCheckRound.Part> entry : round.parts()) {
            ApplicationBuild build = entry.getKey();
            WriteCheckRound.Part part = entry.getValue();
            // Even a silent build is asked about a secret that it may use, because without its answer the write is rejected.
            boolean needsAnswer = round.isOnlyOwner(build)
                    || part.checkRequest().secrets().stream().anyMatch(name -> mayUse(build, RecordKind.propertyOf(name)));
            long timeoutMillis = needsAnswer ? ownersMillis : othersMillis;
            boolean mayAnswer = !build.isUnknown() && (!isSilent(build) || needsAnswer);
            if (mayAnswer && part.valuesLength() <= VALUES_LENGTH_MAX && part.bytes() <= leftBytes) {
                leftBytes -= part.bytes();
                FeedRequest.Check request = new FeedRequest.Check(build, part.checkRequest());
                responses.put(build, ask(request, timeoutMillis, askedMillis + ownersMillis)
                        .whenComplete((response, failure) -> noteSilence(build, response, askedMillis)));
            }
        }
        return responses;
    }

    private void noteSilence(ApplicationBuild build, FeedResponse response, long askedMillis) {
        long now = loop.nowMillis();
        if (response instanceof FeedResponse.Checked) {
            silentUntilMillis.remove(build);
        } else if (now - askedMillis >= loop.limits().checkMillis() / 2 && isAnnounced(build)) {
            silentUntilMillis.values().removeIf(until -> until < now);
            silentUntilMillis.put(build, now + SILENT_MILLIS);
        }
    }

    @Override
    public boolean isProfileOfAnother(String profile) {
        String here = ownBuild().application();
        for (ApplicationBuild build : announced().listing(profile)) {
            if (!build.isUnknown() && !build.application().equals(here)) {
                return true;
            }
        }
        return false;
    }

    /** The instance on this member, and those that follow it. Never fails. */
    public CompletionStage<FeedFrame.Census> census() {
        QueryableApplication here = own;
        FeedFrame.Census unknown = FeedFrame.Census.of(ApplicationBuild.UNKNOWN, BuildInstances.of(1, 0));
        CompletionStage<FeedFrame.Census> ofThis = here == null ? CompletableFuture.completedFuture(unknown)
                : here.condition()
                        .handle((found, failure) -> failure == null ? FeedFrame.Census.of(here.build(), found) : unknown);
        return ofThis.thenCombine(followers.get().instances(),
                (one, below) -> FeedFrame.Census.sum(Stream.of(one.map(it -> it.using(BuildInstances.PEER)), below)));
    }

    /** The {@link #census} of another member; empty if it does not answer. Never fails. */
    public CompletionStage<FeedFrame.Census> censusOf(NodeId member, long timeoutMillis) {
        return messenger.ask(member::equals, FeedFrameCodec.encode(FeedFrame.Census.EMPTY), timeoutMillis)
                .handle((answers, failure) -> failure == null && !answers.isEmpty()
                        && FeedFrameCodec.decode(answers.getFirst()) instanceof FeedFrame.Census census ? census
                                : FeedFrame.Census.EMPTY);
    }

    @Override
    public ApplicationBuild ownBuild() {
        QueryableApplication here = own;
        return here == null ? ApplicationBuild.UNKNOWN : here.build();
    }

    @Override
    public boolean hasOtherBuilds() {
        return builds().size() > 1;
    }

    public SortedSet<ApplicationBuild> builds() {
        return Stream.concat(announced().all().stream(), Stream.of(ownBuild())).collect(Collectors.toCollection(TreeSet::new));
    }

    /** {@link #builds}, and those whose instances are on their way to another member. */
    public SortedSet<ApplicationBuild> expectedBuilds() {
        return Stream.concat(builds().stream(), returning(loop.nowMillis())).collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isAnnounced(ApplicationBuild build) {
        return build.equals(ownBuild()) || announced().all().contains(build);
    }

    /** The builds on all other nodes. */
    @SuppressWarnings("ReferenceEquality") // The followers return the same set until it changes.
    private synchronized BuildIndex announced() {
        SortedSet<ApplicationBuild> below = followers.get().builds();
        long count = announcements.get();
        Indexed known = indexed;
        if (known == null || known.below != below || known.announcements != count) {
            BuildIndex index = new BuildIndex(
                    Stream.concat(below.stream(), ofMembers.values().stream().flatMap(it -> it.builds().stream())));
            below.forEach(build -> expected.announced(build, false));
            ofMembers.values().forEach(member -> member.builds()
                    .forEach(build -> expected.announced(build, build.equals(member.own()))));
            expected.changed(loop.nowMillis(), known == null ? Set.of() : known.builds.all(), index.all());
            silentUntilMillis.keySet().retainAll(index.all());
            known = new Indexed(below, count, index);
            indexed = known;
        }
        return known.builds;
    }

    private boolean isSilent(ApplicationBuild build) {
        Long until = silentUntilMillis.get(build);
        return until != null && loop.nowMillis() < until;
    }

    @Override
    public CompletionStage<FeedResponse> askOnce(ApplicationBuild build, CheckRequest checkRequest, long timeoutMillis) {
        CheckRequest part = checkRequest.concerning(build);
        FeedRequest.Check request = new FeedRequest.Check(build, part);
        return new RepeatedCheck(loop, () -> routes(request), () -> false, timeoutMillis, loop.nowMillis() + timeoutMillis)
                .askOnce();
    }

    /** Asks one instance of a build, wherever it runs. Never fails. */
    public CompletableFuture<FeedResponse> ask(FeedRequest.Check request, long timeoutMillis) {
        return ask(request, timeoutMillis, loop.nowMillis() + timeoutMillis);
    }

    private CompletableFuture<FeedResponse> ask(FeedRequest.Check request, long answerMillis, long deadlineMillis) {
        return new RepeatedCheck(loop, () -> routes(request), () -> !isGone(request.build()), answerMillis, deadlineMillis)
                .ask();
    }

    private List<RepeatedCheck.Route> routes(FeedRequest.Check request) {
        ApplicationBuild build = request.build();
        List<RepeatedCheck.Route> routes = new ArrayList<>();
        if (ownBuild().equals(build) || followers.get().builds().contains(build)) {
            routes.add(new RepeatedCheck.Route(this, timeoutMillis -> answer(request, timeoutMillis)));
        }
        ofMembers.forEach((member, announced) -> {
            if (announced.builds().contains(build)) {
                routes.add(new RepeatedCheck.Route(member, timeoutMillis -> checkers.ask(member::equals, request, timeoutMillis)
                        .thenApply(
                                responses -> responses.isEmpty() ? QueryableApplication.NOT_CHECKED : responses.getFirst())));
            }
        });
        return routes;
    }
}
