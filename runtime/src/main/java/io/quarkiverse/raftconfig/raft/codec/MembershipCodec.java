package io.quarkiverse.raftconfig.raft.codec;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.raft.FeatureLevel;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;

/**
 * Memberships and snapshot points, which contain the membership in force (§7).
 * <p>
 * Each membership has exactly one encoding: any other order is malformed.
 */
public final class MembershipCodec {
    /** The longest address in bytes: a DNS name has at most 253, and a port adds 6. */
    public static final int ADDRESS_BYTES_MAX = 260;

    private static final int VERSION_OF_FIRST_LEVEL = 1;
    private static final int VERSION = 2;
    private static final int ADDRESS_ENTRY_BYTES_MIN = 1 + 1 + 4;

    private MembershipCodec() {
    }

    /** @throws IllegalArgumentException if an address is longer than {@link #ADDRESS_BYTES_MAX}: it could not be read back */
    public static void write(ByteWriter out, Membership membership) {
        boolean isFirstLevel = membership.featureLevel() == FeatureLevel.FIRST;
        out.u8(isFirstLevel ? VERSION_OF_FIRST_LEVEL : VERSION);
        out.all(membership.voters(), FieldCodec::writeReplicaId).all(membership.oldVoters(), FieldCodec::writeReplicaId)
                .all(membership.learners(), FieldCodec::writeReplicaId)
                .all(membership.addresses().entrySet(), MembershipCodec::writeAddress);
        if (!isFirstLevel) {
            out.i32(membership.featureLevel());
        }
    }

    private static void writeAddress(ByteWriter out, Map.Entry<NodeId, String> member) {
        int length = member.getValue().getBytes(StandardCharsets.UTF_8).length;
        if (length > ADDRESS_BYTES_MAX) {
            throw new IllegalArgumentException("the address of node " + member.getKey() + " has " + length
                    + " bytes; at most " + ADDRESS_BYTES_MAX + " are allowed");
        }
        out.field(member.getKey(), FieldCodec::writeNodeId).string(member.getValue());
    }

    public static Membership read(ByteReader in) {
        int version = in.u8();
        if (version != VERSION_OF_FIRST_LEVEL && version != VERSION) {
            throw UnknownFormatException.ofVersion("a membership", version, VERSION);
        }
        SortedSet<ReplicaId> voters = readReplicas(in);
        SortedSet<ReplicaId> oldVoters = readReplicas(in);
        SortedSet<ReplicaId> learners = readReplicas(in);
        SortedMap<NodeId, String> addresses = readAddresses(in);
        int featureLevel = version == VERSION_OF_FIRST_LEVEL ? FeatureLevel.FIRST : readFeatureLevel(in);
        try {
            return new Membership(voters, oldVoters, learners, addresses, featureLevel);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("no such membership: " + e.getMessage());
        }
    }

    /** Each membership has exactly one encoding: only the first level is written as the first version. */
    private static int readFeatureLevel(ByteReader in) {
        int level = in.i32();
        if (level <= FeatureLevel.FIRST) {
            throw new MalformedException("a membership of version " + VERSION + " at feature level " + level);
        } else if (level > FeatureLevel.NEWEST) {
            throw new UnknownFormatException("a membership at feature level " + level + "; this build reads up to "
                    + FeatureLevel.NEWEST);
        }
        return level;
    }

    public static void writeSnapshotPoint(ByteWriter out, SnapshotPoint point) {
        out.field(point.last(), FieldCodec::writePosition).i64(point.membershipIndex())
                .field(point.membership(), MembershipCodec::write);
    }

    public static SnapshotPoint readSnapshotPoint(ByteReader in) {
        var last = FieldCodec.readPosition(in);
        long membershipIndex = in.i64();
        Membership membership = read(in);
        if (membershipIndex < 0 || membershipIndex > last.index()) {
            throw new MalformedException(
                    "a snapshot up to " + last + " with a membership from index " + membershipIndex);
        }
        return new SnapshotPoint(last, membership, membershipIndex);
    }

    private static SortedSet<ReplicaId> readReplicas(ByteReader in) {
        return FieldCodec.readAscending(in, "replicas", FieldCodec.REPLICA_BYTES_MIN, FieldCodec::readReplicaId);
    }

    private static SortedMap<NodeId, String> readAddresses(ByteReader in) {
        int count = in.count(ADDRESS_ENTRY_BYTES_MIN);
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            NodeId node = FieldCodec.readNodeId(in);
            if (!addresses.isEmpty() && addresses.lastKey().compareTo(node) >= 0) {
                throw new MalformedException("addresses that are not in ascending order");
            }
            String address = in.string();
            if (address.getBytes(StandardCharsets.UTF_8).length > ADDRESS_BYTES_MAX) {
                throw new MalformedException("an address of more than " + ADDRESS_BYTES_MAX + " bytes");
            }
            addresses.put(node, address);
        }
        return addresses;
    }
}
