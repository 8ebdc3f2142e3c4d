package io.quarkiverse.raftconfig.fleet.followers;

import java.util.List;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;

/**
 * What a member knows of one process in a trial: of itself, or of a direct follower with all nodes below that one. The
 * coordinator recognizes by it a follower that has moved to another member.
 *
 * @param process as {@link FeedFrame.Follow#follower}, so a restart changes it
 * @param trying how many of its instances have reported that they use the values
 * @param readyBuilds as in {@link TrialTally}; only in the first step
 * @param node its name; empty after the first step, and if it has several instances
 */
public record TrialBranch(long process, Presence presence, long trying, List<ApplicationBuild> readyBuilds, String node) {

    public enum Presence {
        CONNECTED,
        /** It is connected, and has been sent the values, but has not answered yet. */
        ASKED,
        /** Its link has closed after it was sent the values. The tally of the member leaves it out. */
        AWAY
    }

    public TrialBranch {
        readyBuilds = List.copyOf(readyBuilds);
    }

    public static TrialBranch away(long process, long trying) {
        return new TrialBranch(process, Presence.AWAY, trying, List.of(), "");
    }
}
