package io.quarkiverse.raftconfig.cluster.wire.http2;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.TraceContext;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldCodec;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.raft.codec.MembershipCodec;
import io.quarkiverse.raftconfig.raft.codec.Variants;

/** What one node asks of another, and the answers. As with messages, a type of a later version is read as null. */
final class PeerRequestCodec {
    /** The version with appended fields: a trace, values from the environment, or the log's time. */
    private static final int EXTENDED = 2;
    /** The version of a write with the inputs of its checks. Its trace may be empty. */
    private static final int WITH_INPUTS = 3;
    private static final TraceContext NO_TRACE = new TraceContext("", "");
    private static final long TIMEOUT_MILLIS_MAX = 86_400_000;
    /** The fewest bytes of a member: its id, no address, whether it votes. */
    private static final int MEMBER_BYTES_MIN = 2 + 1 + 1;

    /** Their codes are their places, from 1 on. */
    private static final List<RequestFailure> KINDS = List.of(RequestFailure.NO_LEADER, RequestFailure.OUTCOME_UNKNOWN,
            RequestFailure.STORE_FULL, RequestFailure.TOO_MANY_REQUESTS, RequestFailure.MEMBERSHIP_MISMATCH,
            RequestFailure.CHANGE_IN_PROGRESS, RequestFailure.CONFLICT, RequestFailure.CHECKS_OUTDATED);

    private static final Variants<PeerRequest, Integer> REQUESTS = new Variants<PeerRequest, Integer>()
            .add(1, PeerRequest.Propose.class, PeerRequestCodec::writePropose, PeerRequestCodec::readPropose)
            .add(2, PeerRequest.ReadIndex.class, (out, it) -> out.i64(it.timeoutMillis()),
                    in -> new PeerRequest.ReadIndex(timeout(in)))
            .add(3, PeerRequest.InstallSnapshot.class,
                    (out, it) -> out.i64(it.term()).i64(it.transferId()).field(it.point(), MembershipCodec::writeSnapshotPoint)
                            .i64(it.sizeBytes()).i32(it.crc()).i64(it.offset()).bytes(it.chunk()).i32(it.chunkCrc()),
                    in -> new PeerRequest.InstallSnapshot(in.natural(), in.natural(), MembershipCodec.readSnapshotPoint(in),
                            in.natural(), in.i32(), in.natural(), in.bytes(), in.i32()))
            .add(4, PeerRequest.ChangeMembership.class,
                    (out, it) -> out.i64(it.timeoutMillis()).i64(it.request().membershipIndex())
                            .all(it.request().members().entrySet(), (to, member) -> to
                                    .field(member.getKey(), FieldCodec::writeNodeId)
                                    .optional(member.getValue().address(), ByteWriter::string)
                                    .flag(member.getValue().voter())),
                    in -> new PeerRequest.ChangeMembership(timeout(in), new MembershipRequest(in.natural(), readMembers(in))))
            .add(5, PeerRequest.Transfer.class,
                    (out, it) -> out.i64(it.timeoutMillis()).optional(it.to(), FieldCodec::writeNodeId),
                    in -> new PeerRequest.Transfer(timeout(in), in.optional(FieldCodec::readNodeId)))
            .add(6, PeerRequest.Join.class,
                    (out, it) -> out.i64(it.timeoutMillis()).field(it.replica(), FieldCodec::writeReplicaId)
                            .optional(it.address(), ByteWriter::string),
                    in -> new PeerRequest.Join(timeout(in), FieldCodec.readReplicaId(in), in.optional(ByteReader::string)))
            .add(7, PeerRequest.AwaitRevision.class, (out, it) -> out.i64(it.timeoutMillis()).i64(it.revision()),
                    in -> new PeerRequest.AwaitRevision(timeout(in), in.natural()))
            .add(8, PeerRequest.Effective.class, (out, it) -> {
                out.i64(it.timeoutMillis()).i32(it.limit()).string(it.prefix()).optional(it.after(), ByteWriter::string);
                if (it.environment()) {
                    out.u8(1);
                }
            }, (in, version) -> new PeerRequest.Effective(timeout(in), in.i32(), in.string(), in.optional(ByteReader::string),
                    version >= EXTENDED && in.u8() == 1))
            .add(9, PeerRequest.RaiseFeatureLevel.class, (out, it) -> out.i64(it.timeoutMillis()).i32(it.level()),
                    in -> new PeerRequest.RaiseFeatureLevel(timeout(in), in.i32()))
            .add(10, PeerRequest.CompareState.class,
                    (out, it) -> out.i64(it.timeoutMillis()).i64(it.index()).i64(it.agreedIndex()).i64(it.agreedHash())
                            .i64(it.logMillis()),
                    in -> new PeerRequest.CompareState(timeout(in), in.natural(), in.natural(), in.i64(), in.natural()))
            .add(11, PeerRequest.OfFollowers.class, (out, it) -> out.bytes(it.message()),
                    in -> new PeerRequest.OfFollowers(in.bytes()))
            .add(12, PeerRequest.Status.class, (out, it) -> out.i64(it.timeoutMillis()),
                    in -> new PeerRequest.Status(timeout(in)))
            .add(13, PeerRequest.Stopping.class, (out, it) -> {
            }, in -> new PeerRequest.Stopping())
            .add(14, PeerRequest.TakeSnapshot.class, (out, it) -> out.i64(it.timeoutMillis()),
                    in -> new PeerRequest.TakeSnapshot(timeout(in)))
            .add(15, PeerRequest.WebhookResults.class,
                    (out, it) -> out.i64(it.timeoutMillis()).optional(it.testedId(), ByteWriter::string),
                    in -> new PeerRequest.WebhookResults(timeout(in), in.optional(ByteReader::string)));

    private static final Variants<PeerResponse, Integer> RESPONSES = new Variants<PeerResponse, Integer>()
            .add(1, PeerResponse.ProposalApplied.class, (out, it) -> out.i64(it.index()).bytes(it.outcome()),
                    in -> new PeerResponse.ProposalApplied(in.natural(), in.bytes()))
            .add(2, PeerResponse.ReadIndex.class, (out, it) -> out.i64(it.index()),
                    in -> new PeerResponse.ReadIndex(in.natural()))
            .add(3, PeerResponse.Failed.class, (out, it) -> out.u8(KINDS.indexOf(it.kind()) + 1).string(it.reason()),
                    in -> new PeerResponse.Failed(kind(in.u8()), in.string()))
            .add(4, PeerResponse.SnapshotChunk.class, (out, it) -> out.i64(it.nextOffset()),
                    in -> new PeerResponse.SnapshotChunk(in.natural()))
            .add(5, PeerResponse.SnapshotInstalled.class, (out, it) -> {
            }, in -> new PeerResponse.SnapshotInstalled())
            .add(6, PeerResponse.MembershipChanged.class, (out, it) -> out.i64(it.membershipIndex()),
                    in -> new PeerResponse.MembershipChanged(in.natural()))
            .add(7, PeerResponse.Done.class, (out, it) -> {
            }, in -> new PeerResponse.Done())
            .add(8, PeerResponse.FromApplication.class, (out, it) -> out.bytes(it.json()),
                    in -> new PeerResponse.FromApplication(in.bytes()))
            .add(9, PeerResponse.StateHash.class, (out, it) -> {
                out.i64(it.hash()).i64(it.wallClockMillis());
                if (it.logMillis() != 0) {
                    out.i64(it.logMillis());
                }
            }, (in, version) -> new PeerResponse.StateHash(in.i64(), in.i64(), version < EXTENDED ? 0 : in.natural()))
            .add(10, PeerResponse.StateNeeded.class, (out, it) -> out.i64(it.index()),
                    in -> new PeerResponse.StateNeeded(in.natural()))
            .add(11, PeerResponse.OfFollowers.class, (out, it) -> out.bytes(it.message()),
                    in -> new PeerResponse.OfFollowers(in.bytes()))
            .add(12, PeerResponse.Rejected.class,
                    (out, it) -> out.all(it.places(),
                            (to, place) -> to.string(place.place()).string(place.reason()).all(place.names(),
                                    ByteWriter::string)),
                    in -> new PeerResponse.Rejected(in.all(3 * Integer.BYTES, from -> new RejectedValues(from.string(),
                            from.string(), from.all(Integer.BYTES, ByteReader::string)))));

    private PeerRequestCodec() {
    }

    static void write(ByteWriter out, PeerRequest request) {
        REQUESTS.writeMessage(out, version(request), request);
    }

    private static int version(PeerRequest request) {
        return switch (request) {
            case PeerRequest.Propose propose when !propose.inputs().isEmpty() -> WITH_INPUTS;
            case PeerRequest.Propose propose when propose.trace() != null -> EXTENDED;
            case PeerRequest.Effective effective when effective.environment() -> EXTENDED;
            default -> 1;
        };
    }

    private static void writePropose(ByteWriter out, PeerRequest.Propose propose) {
        out.i64(propose.timeoutMillis()).bytes(propose.command());
        if (version(propose) >= EXTENDED) {
            TraceContext trace = Objects.requireNonNullElse(propose.trace(), NO_TRACE);
            out.string(trace.parent()).string(trace.state());
        }
        if (version(propose) >= WITH_INPUTS) {
            CheckInputs inputs = propose.inputs();
            out.i64(inputs.revision());
            List.of(inputs.profiles(), inputs.values(), inputs.names(), inputs.otherForms())
                    .forEach(it -> out.all(it, ByteWriter::string));
        }
    }

    private static PeerRequest.Propose readPropose(ByteReader in, int version) {
        long timeoutMillis = timeout(in);
        Bytes command = in.bytes();
        TraceContext trace = version < EXTENDED ? NO_TRACE : new TraceContext(in.string(), in.string());
        return new PeerRequest.Propose(timeoutMillis, command, trace.equals(NO_TRACE) ? null : trace,
                version < WITH_INPUTS ? CheckInputs.NONE
                        : new CheckInputs(in.natural(), texts(in), texts(in), texts(in), texts(in)));
    }

    private static List<String> texts(ByteReader in) {
        return in.all(4, ByteReader::string);
    }

    static void write(ByteWriter out, PeerResponse response) {
        boolean isExtended = response instanceof PeerResponse.StateHash hash && hash.logMillis() != 0;
        RESPONSES.writeMessage(out, isExtended ? EXTENDED : 1, response);
    }

    static @Nullable PeerRequest readRequest(ByteReader in) {
        return REQUESTS.readMessage(in, version -> version);
    }

    static @Nullable PeerResponse readResponse(ByteReader in) {
        return RESPONSES.readMessage(in, version -> version);
    }

    /**
     * At most a day: a larger number could overflow when it is added to a time. A negative timeout fails the call, and
     * not the connection with all other calls on it.
     */
    private static long timeout(ByteReader in) {
        return Math.clamp(in.i64(), 0, TIMEOUT_MILLIS_MAX);
    }

    private static SortedMap<NodeId, WantedMember> readMembers(ByteReader in) {
        SortedMap<NodeId, WantedMember> members = new TreeMap<>();
        for (int left = in.count(MEMBER_BYTES_MIN); left > 0; left--) {
            NodeId id = FieldCodec.readNodeId(in);
            if (!members.isEmpty() && id.compareTo(members.lastKey()) <= 0) {
                throw new MalformedException("members out of order");
            }
            members.put(id, new WantedMember(in.optional(ByteReader::string), in.flag()));
        }
        return members;
    }

    /** A kind of a later version may mean that the request was carried out. */
    private static RequestFailure kind(int code) {
        return code == 0 || code > KINDS.size() ? RequestFailure.OUTCOME_UNKNOWN : KINDS.get(code - 1);
    }
}
