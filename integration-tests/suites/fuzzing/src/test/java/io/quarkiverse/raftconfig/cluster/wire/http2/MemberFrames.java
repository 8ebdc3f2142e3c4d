package io.quarkiverse.raftconfig.cluster.wire.http2;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.cluster.ports.TraceContext;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.it.fuzzing.Parser;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Payload;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;
import io.quarkiverse.raftconfig.raft.StorageId;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldCodec;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.raft.codec.MessageCodec;

/**
 * The messages between members. The first byte of the input is the kind of frame, and the rest is the message, which gets
 * the right lengths and checksums. The input is also read as it is, as a stream.
 */
public final class MemberFrames implements Parser {

    /** Of the length of the fields in a message: after the version and the type. */
    private static final int LENGTH_AT = 2;

    private static final ReplicaId NODE = new ReplicaId(new NodeId("a"), new StorageId(1, 1));

    @Override
    public void read(byte[] input) {
        receive(List.of(input.clone()));
        FrameKind kind = input.length == 0 ? null : FrameKind.of(input[0] & 0xff);
        if (kind != null) {
            byte[] message = Arrays.copyOfRange(input, 1, input.length);
            if (kind.code >= FrameKind.RAFT.code && message.length >= LENGTH_AT + Integer.BYTES) {
                ByteBuffer.wrap(message).putInt(LENGTH_AT, message.length - LENGTH_AT - Integer.BYTES);
            }
            List<byte[]> frames = new ArrayList<>();
            FrameFormat.add(frames, kind, message, message.length);
            receive(frames);
        }
    }

    /** Each in two pieces, because a connection splits its bytes anywhere. */
    private static void receive(List<byte[]> frames) {
        FrameReader reader = new FrameReader(MemberFrames::decode);
        try {
            for (byte[] frame : frames) {
                reader.read(Arrays.copyOf(frame, frame.length / 3));
                reader.read(Arrays.copyOfRange(frame, frame.length / 3, frame.length));
            }
        } catch (MalformedException rejected) {
            // The node closes the connection.
        }
    }

    private static void decode(FrameKind kind, ByteReader in) {
        switch (kind) {
            case HELLO -> HandshakeHello.decode(in);
            case WELCOME -> HandshakeWelcome.decode(in);
            case REFUSED -> HandshakeRefusal.of(in.u8());
            case JOINED -> FieldCodec.readClusterId(in);
            case RAFT -> MessageCodec.read(in, NODE, NODE);
            case FOUNDING -> MessageCodec.readFounding(in);
            case REQUEST -> PeerRequestCodec.readRequest(in);
            case RESPONSE -> PeerRequestCodec.readResponse(in);
        }
    }

    @Override
    public List<byte[]> seeds(String text, int count) {
        Bytes bytes = Bytes.wrap(text.getBytes(UTF_8));
        var none = Collections.<ReplicaId> emptySortedSet();
        Membership members = new Membership(new TreeSet<>(Set.of(NODE)), none, none, new TreeMap<>(Map.of(NODE.node(), "a:1")),
                2);
        List<Entry> entries = IntStream.rangeClosed(2, count + 2).mapToObj(i -> new Entry(new Position(i, 1),
                i == 2 ? new Payload.MembershipChange(members) : new Payload.Command(bytes))).toList();
        byte[] hello = new HandshakeHello(1, 1, new ClusterId(1, 2), NODE, NODE.node(), 1, 2, 3, 2, List.of(7)).encode();
        byte[] welcome = new HandshakeWelcome(1, null, NODE, 1, 2, List.of(7)).encode();
        return List.of(FrameFormat.whole(FrameKind.HELLO, hello), seed(FrameKind.HELLO, hello),
                seed(FrameKind.WELCOME, welcome),
                seed(FrameKind.RAFT, out -> MessageCodec.write(out,
                        new Message.AppendEntries(NODE, NODE, 1, new Position(1, 1), entries, 1, 1))),
                seed(FrameKind.RAFT, out -> MessageCodec.write(out, new Message.PreVote(NODE, NODE, 1, new Position(1, 1)))),
                seed(FrameKind.FOUNDING, out -> MessageCodec.write(out,
                        new FoundingMessage.Ask(NODE, 1, new TreeSet<>(Set.of(NODE.node()))))),
                request(new PeerRequest.Propose(1, bytes, new TraceContext(text, text))),
                request(new PeerRequest.InstallSnapshot(1, 1, new SnapshotPoint(new Position(1, 1), members, 1), 9, 0, 0, bytes,
                        0)),
                request(new PeerRequest.ChangeMembership(1,
                        new MembershipRequest(1, new TreeMap<>(Map.of(NODE.node(), new WantedMember(text, true)))))),
                request(new PeerRequest.Effective(1, 10, text, text, true)),
                seed(FrameKind.RESPONSE, out -> PeerRequestCodec.write(out, new PeerResponse.Rejected(
                        Collections.nCopies(count, new RejectedValues(text, "no", List.of("x")))))));
    }

    private static byte[] request(PeerRequest request) {
        return seed(FrameKind.REQUEST, out -> PeerRequestCodec.write(out, request));
    }

    private static byte[] seed(FrameKind kind, Consumer<ByteWriter> message) {
        ByteWriter out = new ByteWriter();
        message.accept(out);
        return seed(kind, out.toArray());
    }

    private static byte[] seed(FrameKind kind, byte[] message) {
        return ByteBuffer.allocate(1 + message.length).put((byte) kind.code).put(message).array();
    }
}
