package io.quarkiverse.raftconfig.fleet.followers;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** What must hold in every run, after every event. */
final class Checks {
    private final Tree tree;
    final Latencies latencies = new Latencies();
    private long lastWrite;

    Checks(Tree tree) {
        this.tree = tree;
    }

    /** A follower shows another state than before. */
    void shown(Follower follower, @Nullable FeedStatus before, FeedStatus after) {
        PublishedState state = after.state();
        requireOneOf(tree.truth.statesAt(after.cluster(), state.revision()), state, follower);
        Long seen = follower.seen.put(after.cluster(), state.revision());
        // This comes first, because a return to a former cluster can also lower the revision.
        boolean changesCluster = before != null && !before.cluster().equals(after.cluster());
        require(!changesCluster || seen == null, "a follower returns to a cluster that it has left", follower);
        boolean goesBack = before != null && state.repairs() > before.state().repairs()
                && tree.truth.wasRestored(after.cluster());
        require(seen == null || seen <= state.revision() || goesBack, "the revision of a follower falls", follower);
        if (before != null) {
            latencies.shown(before.state().revision(), state.revision(), tree.now());
            boolean isLater = state.repairs() > before.state().repairs()
                    || (state.repairs() == before.state().repairs() && state.lastApplied() > before.state().lastApplied());
            require(isLater, "readers take a state for an earlier one", follower);
        }
    }

    private void requireOneOf(List<PublishedState> truths, PublishedState state, Follower follower) {
        AssertionError mismatch = null;
        for (PublishedState truth : truths) {
            try {
                requireSame(truth, state, follower);
                return;
            } catch (AssertionError e) {
                mismatch = e;
            }
        }
        throw mismatch != null ? mismatch : failure("a follower shows a revision that never was", follower);
    }

    private void requireSame(PublishedState truth, PublishedState state, Follower follower) {
        if (follower.scope != null) {
            tree.holders().requireScopeOf(truth, state, follower);
        } else {
            require(truth.properties().equals(state.properties())
                    && truth.propertiesHash() == state.propertiesHash() && truth.sizeBytes() == state.sizeBytes()
                    && truth.namesRevision() == state.namesRevision(), "a follower shows a state that never was", follower);
            require(state.history().newestRevision() == state.revision() && state.history().newestFirst().stream().limit(1)
                    .allMatch(it -> it.equals(truth.history().find(it.revision()))),
                    "a follower shows a history that never was", follower);
        }
    }

    /** After {@link #healed}: the same revision is not enough. */
    void allHaveTheValuesOfTheStore() {
        tree.followers.forEach(
                it -> requireSame(tree.truth.living().newest(), Objects.requireNonNull(it.feedStatus()).state(), it));
    }

    /** A follower notices soon that nobody confirms the state of its source any more. It only stays to get a later state. */
    void leavesWhoIsCutOff(Follower follower) {
        Node source = follower.source();
        FeedStatus remote = source == null || !follower.hearsSource() ? null : source.feedProtocol.feedStatus();
        if (remote == null || tree.now() - remote.confirmedAtMillis() < FeedTiming.AGE_MILLIS_MAX + 3_000) {
            return;
        }
        FeedStatus local = follower.feedStatus();
        require(local == null
                || (local.cluster().equals(remote.cluster()) && local.state().revision() < remote.state().revision()),
                "a follower stays with a source that is cut off", follower);
    }

    /** A follower writes, and looks at the result when it has the answer. */
    void write(Follower follower) {
        FeedStatus begun = follower.feedStatus();
        if (begun != null) {
            String prefix = follower.scope == null ? "write." : follower.scope.prefix() + "write.";
            String name = prefix + ++lastWrite;
            Transaction change = new Transaction("bob", null, null, List.of(new Change(name, "1", Expectation.none()),
                    new Change(prefix + (lastWrite - 20), null, Expectation.none())));
            SessionCommand write = new SessionCommand(lastWrite, 1, begun.state().lastApplied(), change);
            long restores = restores();
            follower.ask(new FeedRequest.Write(begun.cluster(), Bytes.wrap(CommandCodec.encode(write))), response -> {
                FeedStatus now = follower.feedStatus();
                if (response instanceof FeedResponse.Written written && now != null) {
                    tree.count("writes");
                    if (restores == restores()) {
                        acknowledge(written.clusterRevision());
                    }
                    require(now.has(written.clusterRevision()), "an answered write is not visible", follower);
                    Property made = now.state().find(name);
                    require(made == null || made.version() == 1, "a write was made twice", follower);
                }
            });
        }
    }

    /** A restore of the volumes loses acknowledged writes, so a request that spans one may not see them. */
    private long restores() {
        return tree.counts.getOrDefault("volumes restored", 0L);
    }

    private void acknowledge(ClusterRevision clusterRevision) {
        Truth.Cluster living = tree.truth.living();
        if (living.id.equals(clusterRevision.cluster())) {
            living.acknowledged = Math.max(living.acknowledged, clusterRevision.revision());
        }
    }

    void read(Follower follower) {
        ClusterId cluster = tree.truth.living().id;
        long acknowledged = tree.truth.living().acknowledged;
        long restores = restores();
        // Every other one is for a dry run.
        Bytes dryRun = tree.counts.getOrDefault("reads", 0L) % 2 == 0 || follower.scope != null ? null
                : Bytes.wrap(new byte[] { 1 });
        follower.ask(new FeedRequest.Read(dryRun), response -> {
            FeedStatus now = follower.feedStatus();
            if (response instanceof FeedResponse.ReadAt && now != null) {
                tree.count("reads");
                require(!now.cluster().equals(cluster) || restores != restores() || now.state().revision() >= acknowledged,
                        "a linearizable read misses a write", follower);
            }
        });
    }

    /** A member asks an application about new values. */
    void askApplication(Member member, ApplicationBuild build) {
        member.check(build, response -> {
            if (response instanceof FeedResponse.Checked) {
                tree.count("checks");
                require(response.equals(answerOf(build)), "another application answers", member);
            }
        });
    }

    static FeedResponse answerOf(ApplicationBuild build) {
        return new FeedResponse.Checked(List.of(ReasonCode.UNSPECIFIED.of(build.schema()).at(build.application())));
    }

    /** After {@link #healed}: the members know all applications, and each answers, unless the one asked is just moving. */
    void allApplicationsAnswer() {
        for (ApplicationBuild build : Tree.BUILDS) {
            long before = tree.counts.getOrDefault("checks", 0L);
            for (int i = 0; i < 5 && tree.counts.getOrDefault("checks", 0L) == before; i++) {
                tree.members.stream().filter(it -> it.feedProtocol.census().builds().contains(build)).findFirst()
                        .ifPresent(it -> askApplication(it, build));
                tree.time.passMillis(1_000);
            }
            if (tree.counts.getOrDefault("checks", 0L) == before) {
                throw new AssertionError("seed " + tree.seed + ": no member can ask " + build);
            }
        }
    }

    /** All faults have ended: there is a moment at which all followers are current, and counted. */
    void healed(long withinMillis) {
        long end = tree.now() + withinMillis;
        while (!counted().equals(all()) || lost() > 0) {
            if (tree.now() > end) {
                throw new AssertionError("seed " + tree.seed + ": after " + withinMillis + " ms without faults, " + lost()
                        + " followers are behind, in a ring or without a source; counted: " + counted() + " of " + all());
            }
            tree.time.passMillis(100);
        }
    }

    /** After {@link #healed}: the members learn that each build has the newest revision. Counts lag while followers move. */
    void allBuildsAreCurrent(long withinMillis) {
        long end = tree.now() + withinMillis;
        while (!revisionsOfBuilds().equals(Set.of(tree.truth.living().newest().revision()))) {
            if (tree.now() > end) {
                throw new AssertionError("seed " + tree.seed + ": the census has the revisions " + revisionsOfBuilds());
            }
            tree.time.passMillis(100);
        }
    }

    private Set<Long> revisionsOfBuilds() {
        return tree.members.stream().flatMap(member -> member.feedProtocol.census().instances().builds().values().stream())
                .map(BuildInstances::lowestRevision).collect(Collectors.toSet());
    }

    /** How many followers are behind, in a ring, or without a source. */
    long lost() {
        Truth.Cluster living = tree.truth.living();
        return tree.followers.stream().filter(follower -> {
            FeedStatus now = follower.feedStatus();
            List<Node> path = follower.path();
            return now == null || !now.has(new ClusterRevision(living.id, living.newest().revision()))
                    || !(path.getLast() instanceof Member);
        }).count();
    }

    private FeedFrame.Report all() {
        return new FeedFrame.Report(tree.followers.size(), tree.truth.living().newest().revision());
    }

    private FeedFrame.Report counted() {
        return tree.members.stream().map(member -> member.feedProtocol.census().total()).reduce(FeedFrame.Report.NONE,
                FeedFrame.Report::and);
    }

    void require(boolean holds, String what, Node where) {
        if (!holds) {
            throw failure(what, where);
        }
    }

    private AssertionError failure(String what, Node where) {
        return new AssertionError("seed " + tree.seed + ", " + tree.now() + " ms: " + what + ": " + where);
    }
}
