package io.quarkiverse.raftconfig.cluster.node.trial;

import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame;
import io.quarkiverse.raftconfig.cluster.trial.TrialHealthProbe.Phase;
import io.quarkiverse.raftconfig.cluster.trial.TrialParticipant.RunningTrial;
import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.PropertyName;

/**
 * Logs the trials that this node coordinates, and those whose values its application uses: if requests fail meanwhile, the log
 * has the reason. Trials that a node of an earlier version coordinates are not logged.
 * <p>
 * It also remembers why the trials of proposals have failed, and which revisions were tried. Not thread-safe.
 */
final class TrialLog {
    private static final int FAILURES_MAX = 100;
    /** As many as the history keeps by default. */
    private static final int REVISIONS_MAX = 1_000;
    private static final int NAMES_MAX = 10;

    private final String node;
    /** The running trials that were logged, by their numbers. */
    private final Map<Long, FeedFrame.About> logged = new LinkedHashMap<>();
    private final Set<Long> tried = new HashSet<>();
    private final Map<Long, CoordinatedTrial.Failure> failures = new LinkedHashMap<>();
    /** By revision, the first names of its trial. */
    private final Map<Long, List<String>> triedNames = new LinkedHashMap<>();

    TrialLog(String node) {
        this.node = node;
    }

    /** To be called with each frame of a trial, and at least once a second while there is one. */
    void update(Map<Long, RunningTrial> running) {
        logged.forEach((trial, about) -> {
            if (!running.containsKey(trial)) {
                RaftConfigLog.LOG.trialLost(node, names(about), about.through(), who(about));
            }
        });
        logged.keySet().retainAll(running.keySet());
        tried.retainAll(running.keySet());
        running.forEach((trial, now) -> update(trial, now.about(), now.phase()));
    }

    private void update(long trial, FeedFrame.@Nullable About about, Phase phase) {
        if (about == null || phase == Phase.BEFORE) {
            return;
        }
        if (about.through().equals(node) && logged.putIfAbsent(trial, about) == null) {
            RaftConfigLog.LOG.trialBegins(who(about), names(about), seconds(about));
        }
        if (phase == Phase.TRYING && tried.add(trial)) {
            RaftConfigLog.LOG.triesValues(node, names(about), who(about), about.through(), seconds(about));
            logged.put(trial, about);
        }
    }

    /** @param over the last frame of a trial */
    void ended(FeedFrame.Try over) {
        FeedFrame.About begun = logged.remove(over.trial());
        boolean isLogged = begun != null;
        FeedFrame.About details = over.about() == null ? begun : over.about();
        if (details == null) {
            return;
        } else if (over.revision() > 0) {
            triedNames.putIfAbsent(over.revision(), details.names().stream().limit(NAMES_MAX).toList());
            triedNames.keySet().removeIf(it -> triedNames.size() > REVISIONS_MAX);
            if (isLogged) {
                RaftConfigLog.LOG.trialSucceeded(names(details), who(details), over.revision());
            }
            return;
        }
        String why = details.result().isEmpty() ? "see the log of node " + details.through() : details.result();
        if (details.proposal() > 0) {
            failures.put(details.proposal(), new CoordinatedTrial.Failure(Instant.now(), why));
            failures.keySet().removeIf(it -> failures.size() > FAILURES_MAX);
        }
        if (isLogged || details.through().equals(node)) {
            RaftConfigLog.LOG.trialFailed(names(details), who(details), why);
        }
    }

    CoordinatedTrial.@Nullable Failure failureOf(long proposal) {
        return failures.get(proposal);
    }

    boolean wasTried(Revision revision) {
        // A trial whose write has changed nothing ends with the revision of another write.
        List<String> names = triedNames.get(revision.revision());
        return names != null && revision.changes().stream().anyMatch(change -> names.contains(change.name()));
    }

    private static String names(FeedFrame.About about) {
        return PropertyName.shortened(about.names(), it -> it);
    }

    private static String who(FeedFrame.About about) {
        return about.by().isEmpty() ? "somebody" : PropertyName.printable(about.by());
    }

    /** Rounded up. */
    private static long seconds(FeedFrame.About about) {
        return (about.leftMillis() + 999) / 1000;
    }
}
