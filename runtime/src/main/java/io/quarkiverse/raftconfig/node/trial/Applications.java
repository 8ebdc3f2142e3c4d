package io.quarkiverse.raftconfig.node.trial;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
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
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.core.Bytes;
import io.quarkiverse.raftconfig.core.NodeId;
import io.quarkiverse.raftconfig.follow.Build;
import io.quarkiverse.raftconfig.follow.Frame;
import io.quarkiverse.raftconfig.follow.FrameCodec;
import io.quarkiverse.raftconfig.follow.Question;
import io.quarkiverse.raftconfig.follow.Reply;
import io.quarkiverse.raftconfig.name.Name;
import io.quarkiverse.raftconfig.name.PropertyName;
import io.quarkiverse.raftconfig.ports.Loop;
import io.quarkiverse.raftconfig.state.CommandCodec;
import io.quarkiverse.raftconfig.state.Transaction;

/**
 * The applications that read the properties: on the members, and on all followers. Members announce to each other which builds
 * run on them and below them. So a write asks one instance of each, and nobody if there is only one build.
 * <p>
 * An application may be faulty, or in wrong hands. So it can delay and reject only a few writes, except those of its own
 * names, {@code %application.x}. Thread-safe.
 */
public final class Applications {
    static final long ANSWER_MILLIS_MAX = 1_000;
    /** A build that did not answer in time is not asked for so long. */
    private static final long SILENT_MILLIS = 30_000;
    /** More are not checked: they would have to be sent to every application. */
    private static final int VALUES_BYTES_MAX = 1 << 20;
    /** For one write, to all builds together. The builds that don't fit are not asked. */
    private static final int SENT_BYTES_MAX = 32 << 20;
    private static final int PROBLEMS_MAX = 20;
    private static final int REASON_LENGTH_MAX = 500;
    private static final long ANNOUNCE_MILLIS = 5_000;
    /** Stands for the builds of a member until it announces them. An announcement always has the member's own build. */
    private static final Set<Build> NOT_ANNOUNCED = Set.of(Build.UNKNOWN);

    private final OtherMembers others;
    private final OtherMembers checkers;
    private final Supplier<Followers> followers;
    private final Loop loop;
    private volatile @Nullable Application own;
    /** What the connected members have announced. */
    private final ConcurrentMap<NodeId, Set<Build>> ofMembers = new ConcurrentSkipListMap<>();
    private final Map<Build, Long> silentUntilMillis = new ConcurrentHashMap<>();
    private final RejectionLimits rejections = new RejectionLimits();

    /** @param checkers the same members, with a limit of their own: one write may ask them about a thousand builds */
    public Applications(OtherMembers others, OtherMembers checkers, Supplier<Followers> followers, Loop loop) {
        this.others = others;
        this.checkers = checkers;
        this.followers = followers;
        this.loop = loop;
    }

    public void runs(Application application) {
        own = application;
        announce();
    }

    /** @param connected the other members */
    public void connected(Set<NodeId> connected) {
        ofMembers.keySet().retainAll(connected);
        connected.forEach(member -> ofMembers.putIfAbsent(member, NOT_ANNOUNCED));
        announce();
    }

    public void announced(NodeId member, List<Build> builds) {
        Set<Build> before = ofMembers.put(member, Set.copyOf(builds));
        if (before == null || before.equals(NOT_ANNOUNCED)) {
            // It may have missed what this member has announced.
            announce(member::equals);
        }
    }

    public void announce() {
        announce(member -> true);
    }

    private void announce(Predicate<NodeId> members) {
        Application its = own;
        if (its != null && !ofMembers.isEmpty()) {
            Frame builds = new Frame.Builds(List.copyOf(Build.announced(followers.get().builds(), its.build())));
            var unused = others.ask(members, FrameCodec.encode(builds), ANNOUNCE_MILLIS);
        }
    }

    /** For another member: asks only this application, and those that follow this member. */
    public CompletionStage<Reply> answer(Question.Check question, long timeoutMillis) {
        Application its = own;
        return its != null && its.build().equals(question.build()) ? its.answer(question)
                : followers.get().ask(question, timeoutMillis);
    }

    /**
     * As {@code Node.check}.
     *
     * @param isForFollower whether a follower writes: then the application on this node is asked too, and violations show only
     *        which application rejects the value
     */
    public CompletionStage<Checked> check(Supplier<Transaction> values, boolean isForFollower, boolean isDryRun,
            long timeoutMillis) {
        SortedSet<Build> builds = builds(isForFollower);
        Transaction sets = builds.isEmpty() ? null : values.get();
        if (sets == null || (sets.changes().isEmpty() && sets.otherwise().isEmpty())) {
            return CompletableFuture.completedFuture(Checked.BY_NOBODY);
        }
        Bytes encoded = Bytes.wrap(CommandCodec.encode(sets));
        long answerMillis = Math.min(ANSWER_MILLIS_MAX, Math.max(1, timeoutMillis / 2));
        SortedMap<Build, CompletableFuture<Reply>> replies = new TreeMap<>();
        builds.forEach(build -> replies.put(build, CompletableFuture.completedFuture(Application.NOT_CHECKED)));
        Map<String, Set<String>> namesByProfile = namesByProfile(sets);
        builds.stream().filter(build -> !isSilent(build))
                // The owners of the names come first.
                .sorted(Comparator.comparing(build -> !namesByProfile.containsKey(build.application())))
                .limit(encoded.length() > VALUES_BYTES_MAX ? 0 : SENT_BYTES_MAX / encoded.length())
                .forEach(build -> replies.put(build, ask(new Question.Check(build, encoded), answerMillis)));
        return CompletableFuture.allOf(replies.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> checked(replies, namesByProfile, isForFollower, isDryRun));
    }

    /** Without the profiles that are active here, such as {@code prod}: their names are shared, and belong to nobody. */
    private Map<String, Set<String>> namesByProfile(Transaction values) {
        Application here = own;
        Map<String, Set<String>> names = new HashMap<>();
        Stream.concat(values.changes().stream(), values.otherwise().stream()).forEach(change -> {
            String profile = Name.of(change.name()).profile();
            if (profile != null && (here == null || !here.hasProfile(profile) || here.build().application().equals(profile))) {
                names.computeIfAbsent(profile, it -> new HashSet<>()).add(change.name());
            }
        });
        return names;
    }

    public SortedSet<Build> builds() {
        return builds(true);
    }

    private SortedSet<Build> builds(boolean withOwn) {
        NavigableSet<Build> builds = new TreeSet<>(followers.get().builds());
        ofMembers.values().forEach(builds::addAll);
        Application its = own;
        if (withOwn) {
            builds.add(its == null ? Build.UNKNOWN : its.build());
        } else if (its != null) {
            builds.remove(its.build());
        }
        return builds;
    }

    private boolean isSilent(Build build) {
        Long until = silentUntilMillis.get(build);
        return build.equals(Build.UNKNOWN) || (until != null && loop.nowMillis() < until);
    }

    private CompletableFuture<Reply> ask(Question.Check question, long timeoutMillis) {
        Build build = question.build();
        Application its = own;
        boolean isHere = (its != null && its.build().equals(build)) || followers.get().builds().contains(build);
        NodeId member = isHere ? null
                : ofMembers.entrySet().stream().filter(it -> it.getValue().contains(build)).map(Map.Entry::getKey).findFirst()
                        .orElse(null);
        CompletionStage<Reply> reply = member == null ? answer(question, timeoutMillis)
                : checkers.ask(member::equals, question, timeoutMillis)
                        .thenApply(replies -> replies.isEmpty() ? Application.NOT_CHECKED : replies.get(0));
        long askedMillis = loop.nowMillis();
        return orNotChecked(reply, timeoutMillis).thenApply(answer -> {
            long now = loop.nowMillis();
            if (!(answer instanceof Reply.Checked) && now - askedMillis >= ANSWER_MILLIS_MAX / 2) {
                silentUntilMillis.values().removeIf(until -> until < now);
                silentUntilMillis.put(build, now + SILENT_MILLIS);
            }
            return answer;
        });
    }

    private CompletableFuture<Reply> orNotChecked(CompletionStage<Reply> reply, long timeoutMillis) {
        CompletableFuture<Reply> inTime = reply.toCompletableFuture().copy();
        Loop.unlessStopped(() -> {
            Loop.Timer timer = loop.schedule(timeoutMillis, () -> inTime.complete(Application.NOT_CHECKED));
            var unused = inTime.whenComplete((answer, failure) -> timer.cancel());
        });
        return inTime;
    }

    private Checked checked(SortedMap<Build, CompletableFuture<Reply>> replies, Map<String, Set<String>> namesByProfile,
            boolean isForFollower, boolean isDryRun) {
        Set<Violation> violations = new LinkedHashSet<>();
        SortedSet<String> rejecting = new TreeSet<>();
        SortedSet<String> unchecked = new TreeSet<>();
        Application here = own;
        boolean isBinding = isDryRun;
        for (Map.Entry<Build, CompletableFuture<Reply>> reply : replies.entrySet()) {
            Build build = reply.getKey();
            String application = PropertyName.printable(build.application());
            if (!(reply.getValue().join() instanceof Reply.Checked checked)) {
                unchecked.add(application);
            } else if (!checked.problems().isEmpty()) {
                rejecting.add(application);
                checked.problems().stream().limit(PROBLEMS_MAX)
                        .forEach(it -> violations.add(violation(application, it, isForFollower)));
                // Only its names in this write: otherwise it could block any write by blaming one of them.
                Set<String> owned = namesByProfile.getOrDefault(build.application(), Set.of());
                isBinding |= (here != null && here.build().equals(build))
                        || checked.problems().stream().anyMatch(it -> owned.contains(it.name()));
            }
        }
        if (!rejecting.isEmpty() && !isBinding && !rejections.tryReject(loop.nowMillis(), rejecting)) {
            violations.clear();
            unchecked.addAll(rejecting);
        }
        return new Checked(List.copyOf(violations), List.copyOf(unchecked));
    }

    private static Violation violation(String application, Reply.Problem problem, boolean isForFollower) {
        String reason = problem.reason().substring(0, Math.min(problem.reason().length(), REASON_LENGTH_MAX));
        return new Violation(PropertyName.printable(problem.name()),
                "can't be used by the application " + application + (isForFollower ? "" : ": it " + reason));
    }
}
