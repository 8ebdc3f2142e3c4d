package io.quarkiverse.raftconfig.raft;

import org.jspecify.annotations.Nullable;

/** Checks that a leader counts its messages in flight correctly, and within the limits. */
public final class InFlightCounts {
    private InFlightCounts() {
    }

    /** What is wrong; null if nothing is. */
    public static @Nullable String fault(RaftCore core, RaftSettings settings) {
        return core.role instanceof Leader leader ? fault(leader, settings) : null;
    }

    private static @Nullable String fault(Leader leader, RaftSettings settings) {
        for (ReplicaId peer : leader.peers.replicas()) {
            Progress progress = leader.peers.of(peer);
            long bytes = 0;
            long largest = 0;
            long index = progress.matchIndex();
            for (Progress.InFlight message : progress.inFlight) {
                if (message.lastIndex() <= index) {
                    return "to " + peer.node() + " entry " + message.lastIndex() + " is under way behind " + index;
                }
                index = message.lastIndex();
                bytes += message.bytes();
                largest = Math.max(largest, message.bytes());
            }
            if (bytes != progress.inFlightBytes) {
                return "to " + peer.node() + " " + bytes + " bytes are under way, and " + progress.inFlightBytes
                        + " are counted";
            }
            // A single entry goes, however large it is.
            if (bytes - largest > settings.inFlightBytesMax()
                    || progress.inFlight.size() > settings.inFlightMessagesMax()) {
                return "to " + peer.node() + " " + bytes + " bytes are under way in " + progress.inFlight.size()
                        + " messages";
            }
        }
        return null;
    }
}
