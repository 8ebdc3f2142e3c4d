package io.quarkiverse.raftconfig.sim;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * What a node of version 0.1.0 can read, by the numbers in {@code docs/formats.md} and not by the codecs of this version. A
 * node that received anything else would stop for good.
 */
final class ReleasedVersion {
    private static final int TRANSACTION_VERSION = 2;
    private static final int FIRST_OTHER_TYPE = 64;
    private static final int OTHER_VERSION = 1;
    private static final int IMAGE_VERSION = 4;

    private ReleasedVersion() {
    }

    /** It ignores a message of an unknown type. */
    static boolean knows(Message message) {
        return !(message instanceof Message.EntryUnreadable);
    }

    /** @throws Violation if it can't read all of {@code message} */
    static void requireReads(Message message) {
        if (message instanceof Message.AppendEntries append) {
            append.entries().forEach(ReleasedVersion::requireReads);
        }
    }

    static void requireReads(Entry entry) {
        if (entry.payload() instanceof Payload.Command command) {
            requireReads(command.bytes());
        } else if (entry.payload() instanceof Payload.MembershipChange change) {
            requireReads(change.membership());
        }
    }

    static void requireReads(SnapshotPoint point) {
        requireReads(point.membership());
    }

    static void requireReadsImage(Bytes image) {
        require(image.toArray()[0] <= IMAGE_VERSION, "an image of version " + image.toArray()[0]);
    }

    static void requireReads(PeerRequest request) {
        require(request.featureLevel() == FeatureLevel.FIRST, "" + request);
        if (request instanceof PeerRequest.Propose propose) {
            requireReads(propose.command());
        } else if (request instanceof PeerRequest.InstallSnapshot chunk) {
            requireReads(chunk.point());
            if (chunk.offset() == 0) {
                requireReadsImage(chunk.chunk());
            }
        }
    }

    static void requireReads(@Nullable PeerResponse response) {
        require(!(response instanceof PeerResponse.StateHash) && !(response instanceof PeerResponse.StateNeeded)
                && !(response instanceof PeerResponse.OfFollowers),
                "" + response);
    }

    private static void requireReads(Membership membership) {
        require(membership.featureLevel() == FeatureLevel.FIRST, "" + membership);
    }

    private static void requireReads(Bytes command) {
        byte[] bytes = command.toArray();
        boolean reads = bytes[0] < FIRST_OTHER_TYPE ? bytes[0] <= TRANSACTION_VERSION : bytes[1] <= OTHER_VERSION;
        require(reads, "a command that begins with " + bytes[0] + ", " + bytes[1]);
        if (CommandCodec.decode(bytes) instanceof SessionCommand sessionCommand) {
            requireReads(Bytes.wrap(CommandCodec.encode(sessionCommand.write())));
        }
    }

    private static void require(boolean reads, String what) {
        if (!reads) {
            throw new Violation("TwoVersions", "a node of version 0.1.0 gets what it can't read: " + what);
        }
    }
}
