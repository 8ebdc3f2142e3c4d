package io.quarkiverse.raftconfig.cluster.wire.http2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ports.MembershipRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.cluster.ports.TraceContext;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;
import io.quarkiverse.raftconfig.raft.StorageId;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.sim.NewSeed;

/** How messages lie on a stream, and what the handshake and the requests look like there. */
class FrameFormatTest {
    private record Received(FrameKind kind, Bytes message) {
    }

    private final List<Received> received = new ArrayList<>();
    private final FrameReader reader = new FrameReader((kind, message) -> received.add(new Received(kind, rest(message))));

    @Test
    void haveLengthChecksumKindAndPart() {
        // the checksum is over all but itself
        byte[] frame = FrameFormat.whole(FrameKind.RAFT, new byte[] { 1, 2, 3 });
        assertThat(HexFormat.of().formatHex(frame)).startsWith("00000005").endsWith("0500010203").hasSize(26);
        assertThat(FrameFormat.i32(frame, 4)).isEqualTo(crc32c(HexFormat.of().parseHex("000000050500010203")));
    }

    @Test
    void areReadWhereverTheyAreCut() {
        // given a stream with short messages, empty ones, and one in parts
        Random random = new Random(1);
        List<Received> sent = new ArrayList<>();
        List<byte[]> frames = new ArrayList<>();
        for (int length : new int[] { 0, 1, 10, 3 * FrameFormat.PAYLOAD_BYTES_MAX + 1, 100, FrameFormat.PAYLOAD_BYTES_MAX,
                7 }) {
            byte[] message = new byte[length];
            random.nextBytes(message);
            FrameFormat.add(frames, FrameKind.RAFT, message, length);
            sent.add(new Received(FrameKind.RAFT, Bytes.wrap(message)));
        }
        byte[] stream = concat(frames);

        for (int run = 0; run < 200; run++) {
            // when it comes in pieces of any size
            int pieceMax = run == 0 ? 1 : 1 + random.nextInt(1 << random.nextInt(20));
            for (int at = 0; at < stream.length;) {
                int end = Math.min(stream.length, at + 1 + random.nextInt(pieceMax));
                reader.read(Arrays.copyOfRange(stream, at, end));
                at = end;
            }

            // then all messages are there
            assertThat(received).isEqualTo(sent);
            received.clear();
        }
    }

    @Test
    void letShortMessagesOvertakeALongOneBetweenItsParts() {
        // given a long message and a short one
        List<byte[]> parts = new ArrayList<>();
        FrameFormat.add(parts, FrameKind.RAFT, new byte[100_000], 100_000);
        byte[] shortOne = FrameFormat.whole(FrameKind.FOUNDING, new byte[] { 9 });

        // when the short one comes between two parts
        reader.read(parts.get(0));
        reader.read(shortOne);
        reader.read(parts.get(1));

        // then it is there first, and the long one is whole
        assertThat(received).containsExactly(new Received(FrameKind.FOUNDING, Bytes.wrap(new byte[] { 9 })),
                new Received(FrameKind.RAFT, Bytes.wrap(new byte[100_000])));
    }

    @Test
    void showEveryFlippedBit() {
        byte[] frame = FrameFormat.whole(FrameKind.RAFT, new byte[] { 1, 2, 3, 4 });
        for (int bit = 0; bit < frame.length * 8; bit++) {
            byte[] flipped = frame.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            FrameReader fresh = new FrameReader((kind, message) -> received.add(new Received(kind, rest(message))));
            try {
                fresh.read(flipped);
                // A length that has grown is only found out when more bytes have come.
                fresh.read(new byte[FrameFormat.FRAME_BYTES_MAX]);
                throw new AssertionError("bit " + bit + " went unnoticed");
            } catch (MalformedException e) {
                assertThat(received).isEmpty();
            }
        }
    }

    @Test
    void ofAKindThatOnlyALaterVersionKnowsAreSkipped() {
        byte[] unknown = FrameFormat.whole(FrameKind.RAFT, new byte[] { 1 });
        unknown[8] = 77;
        int checksum = FrameFormat.checksum(unknown, 0, unknown.length - FrameFormat.PREFIX_BYTES);
        for (int i = 0; i < 4; i++) {
            unknown[4 + i] = (byte) (checksum >>> (24 - 8 * i));
        }
        reader.read(unknown);
        reader.read(FrameFormat.whole(FrameKind.RAFT, new byte[] { 2 }));
        assertThat(received).containsExactly(new Received(FrameKind.RAFT, Bytes.wrap(new byte[] { 2 })));
    }

    @Test
    void areBoundedInLengthAndInWhatTheyMakeTogether() {
        // a frame that claims to be longer than any is refused before it has come
        assertThatThrownBy(() -> reader.read(new byte[] { 0x7f, 0, 0, 0, 0, 0, 0, 0 }))
                .isInstanceOf(MalformedException.class);
        assertThatThrownBy(
                () -> FrameFormat.add(new ArrayList<>(), FrameKind.RAFT, new byte[0], FrameFormat.MESSAGE_BYTES_MAX + 1))
                .isInstanceOf(IllegalArgumentException.class);

        // a message that never ends is refused when it is longer than any
        List<byte[]> parts = new ArrayList<>();
        FrameFormat.add(parts, FrameKind.RAFT, new byte[100_000], 100_000);
        FrameReader fresh = new FrameReader((kind, message) -> received.add(new Received(kind, rest(message))));
        assertThatThrownBy(() -> {
            for (int i = 0; i <= FrameFormat.MESSAGE_BYTES_MAX / FrameFormat.PAYLOAD_BYTES_MAX; i++) {
                fresh.read(parts.getFirst().clone());
            }
        }).isInstanceOf(MalformedException.class).hasMessageContaining("more than");
        assertThat(received).isEmpty();
    }

    @Test
    void surviveHostileBytes() {
        readHostileBytes(Long.getLong("fuzz.seed", 42));
    }

    @Test
    @Tag("core")
    void surviveNewHostileBytes(@NewSeed int seed) {
        readHostileBytes(seed);
    }

    private static void readHostileBytes(long seed) {
        Random random = new Random(seed);
        byte[] sample = concat(List.of(FrameFormat.whole(FrameKind.HELLO, hello().encode()),
                FrameFormat.whole(FrameKind.RAFT, new byte[20]), FrameFormat.whole(FrameKind.REQUEST, new byte[20])));
        for (int i = 0; i < Integer.getInteger("fuzz.inputs", 50_000); i++) {
            byte[] input = sample.clone();
            for (int j = random.nextInt(3); j >= 0; j--) {
                input[random.nextInt(input.length)] = (byte) random.nextInt(256);
            }
            survives(() -> new FrameReader((kind, message) -> {
            }).read(input));
            byte[] body = Arrays.copyOfRange(input, FrameFormat.HEADER_BYTES, FrameFormat.HEADER_BYTES + random.nextInt(60));
            survives(() -> HandshakeHello.decode(new ByteReader(body)));
            survives(() -> HandshakeWelcome.decode(new ByteReader(body)));
            survives(() -> PeerRequestCodec.readRequest(new ByteReader(body)));
            survives(() -> PeerRequestCodec.readResponse(new ByteReader(body)));
        }
    }

    private static void survives(Runnable decoding) {
        try {
            decoding.run();
        } catch (MalformedException e) {
            // The one answer to bytes that are not ours.
        }
    }

    @Test
    void ofTheHandshakeHaveGoldenBytes() {
        String replica = "0161" + "0000000000000001" + "0000000000000002";
        String cluster = "01" + "0000000000000003" + "0000000000000004";
        assertThat(HexFormat.of().formatHex(hello().encode()))
                .isEqualTo("0101" + cluster + replica + "010162" + "0000000000000007"
                        + "0000000000000005" + "0000000000000006" + "00000002" + "02" + "1a2b3c4d" + "00000007");
        assertThat(HandshakeHello.decode(new ByteReader(hello().encode()))).isEqualTo(hello());

        HandshakeWelcome welcome = new HandshakeWelcome(1, null, hello().from(), 8, 2, List.of(-1));
        assertThat(HexFormat.of().formatHex(welcome.encode()))
                .isEqualTo("01" + "00" + replica + "0000000000000008" + "00000002" + "01" + "ffffffff");
        assertThat(HandshakeWelcome.decode(new ByteReader(welcome.encode()))).isEqualTo(welcome);
    }

    @Test
    void ofTheHandshakeOfVersion010ShowTheFirstFeatureLevel() {
        // given a hello and a welcome as version 0.1.0 writes them, without a feature level and keys
        byte[] hello = hello().encode();
        byte[] welcome = new HandshakeWelcome(1, null, hello().from(), 8, 2, List.of(-1)).encode();

        // when they are read, then the level is the first one, and there are no keys
        HandshakeHello firstHello = HandshakeHello.decode(new ByteReader(hello, 0, hello.length - 4 - 9));
        HandshakeWelcome firstWelcome = HandshakeWelcome.decode(new ByteReader(welcome, 0, welcome.length - 4 - 5));
        assertThat(firstHello.featureLevel()).isEqualTo(1);
        assertThat(firstHello.keys()).isEmpty();
        assertThat(firstWelcome.featureLevel()).isEqualTo(1);
        assertThat(firstWelcome.keys()).isEmpty();
    }

    @Test
    void ofRequestsGiveNobodyMoreThanADay() {
        ByteWriter out = new ByteWriter();
        PeerRequestCodec.write(out, new PeerRequest.ReadIndex(Long.MAX_VALUE));
        assertThat(PeerRequestCodec.readRequest(new ByteReader(out.toArray())))
                .isEqualTo(new PeerRequest.ReadIndex(86_400_000));
    }

    @Test
    void ofRequestsAndResponsesHaveGoldenBytes() {
        Bytes bytes = Bytes.wrap(new byte[] { 10, 11 });
        request(new PeerRequest.Propose(5000, bytes, null), "01 01 0000000e 0000000000001388 00000002 0a0b");
        request(new PeerRequest.Propose(5000, bytes, new TraceContext("00-1", "a=b")),
                "02 01 0000001d 0000000000001388 00000002 0a0b 00000004 30302d31 00000003 613d62");
        request(new PeerRequest.Propose(5000, bytes, null,
                new CheckInputs(7, List.of("p"), List.of("x"), List.of("y"), List.of("z"))),
                "03 01 00000042 0000000000001388 00000002 0a0b 00000000 00000000 0000000000000007 "
                        + "00000001 00000001 70 00000001 00000001 78 00000001 00000001 79 00000001 00000001 7a");
        request(new PeerRequest.ReadIndex(5000), "01 02 00000008 0000000000001388");
        var point = new SnapshotPoint(new Position(9, 5),
                Membership.of(new TreeSet<>(List.of(new ReplicaId(new NodeId("a"), new StorageId(1, 2)))), new TreeMap<>()), 7);
        request(new PeerRequest.InstallSnapshot(5, 3, point, 258, 0x01020304, 256, bytes, 0x05060708),
                "01 03 00000069 0000000000000005 0000000000000003 0000000000000009 0000000000000005 0000000000000007"
                        + "01 00000001 0161 00000000000000010000000000000002 00000000 00000000 00000000"
                        + "0000000000000102 01020304 0000000000000100 00000002 0a0b 05060708");
        response(new PeerResponse.SnapshotChunk(258), "01 04 00000008 0000000000000102");
        response(new PeerResponse.SnapshotInstalled(), "01 05 00000000");
        SortedMap<NodeId, WantedMember> members = new TreeMap<>();
        members.put(new NodeId("a"), new WantedMember(null, true));
        members.put(new NodeId("b"), new WantedMember("h:1", false));
        request(new PeerRequest.ChangeMembership(5000, new MembershipRequest(9, members)),
                "01 04 00000023 0000000000001388 0000000000000009 00000002 0161 00 01 0162 01 00000003 683a31 00");
        request(new PeerRequest.Transfer(5000, null), "01 05 00000009 0000000000001388 00");
        request(new PeerRequest.Transfer(5000, new NodeId("a")), "01 05 0000000b 0000000000001388 01 0161");
        request(new PeerRequest.Join(5000, hello().from(), "h:1"),
                "01 06 00000022 0000000000001388 0161 0000000000000001 0000000000000002 01 00000003 683a31");
        request(new PeerRequest.AwaitRevision(5000, 7), "01 07 00000010 0000000000001388 0000000000000007");
        request(new PeerRequest.Effective(5000, 9, "p", null, false),
                "01 08 00000012 0000000000001388 00000009 00000001 70 00");
        request(new PeerRequest.Effective(5000, 9, "", "p", false),
                "01 08 00000016 0000000000001388 00000009 00000000 01 00000001 70");
        request(new PeerRequest.Effective(5000, 9, "p", null, true),
                "02 08 00000013 0000000000001388 00000009 00000001 70 00 01");
        request(new PeerRequest.Status(5000), "01 0c 00000008 0000000000001388");
        request(new PeerRequest.Stopping(), "01 0d 00000000");
        request(new PeerRequest.TakeSnapshot(5000), "01 0e 00000008 0000000000001388");
        request(new PeerRequest.WebhookResults(5000, null), "01 0f 00000009 0000000000001388 00");
        request(new PeerRequest.WebhookResults(5000, "ab"), "01 0f 0000000f 0000000000001388 01 00000002 6162");
        request(new PeerRequest.RaiseFeatureLevel(5000, 2), "01 09 0000000c 0000000000001388 00000002");
        request(new PeerRequest.CompareState(5000, 9, 8, -1, 7),
                "01 0a 00000028 0000000000001388 0000000000000009 0000000000000008 ffffffffffffffff "
                        + "0000000000000007");
        response(new PeerResponse.StateHash(-1, 1_000, 0), "01 09 00000010 ffffffffffffffff 00000000000003e8");
        response(new PeerResponse.StateHash(-1, 1_000, 2), "02 09 00000018 ffffffffffffffff 00000000000003e8 0000000000000002");
        response(new PeerResponse.StateNeeded(9), "01 0a 00000008 0000000000000009");
        response(new PeerResponse.FromApplication(bytes), "01 08 00000006 00000002 0a0b");
        request(new PeerRequest.OfFollowers(bytes), "01 0b 00000006 00000002 0a0b");
        response(new PeerResponse.OfFollowers(bytes), "01 0b 00000006 00000002 0a0b");
        response(new PeerResponse.MembershipChanged(7), "01 06 00000008 0000000000000007");
        response(new PeerResponse.Done(), "01 07 00000000");
        response(new PeerResponse.Rejected(List.of(new RejectedValues("p", "r", List.of("n")))),
                "01 0c 00000017 00000001 00000001 70 00000001 72 00000001 00000001 6e");
        response(new PeerResponse.ProposalApplied(7, bytes), "01 01 0000000e 0000000000000007 00000002 0a0b");
        response(new PeerResponse.ReadIndex(7), "01 02 00000008 0000000000000007");
        response(new PeerResponse.Failed(RequestFailure.STORE_FULL, "ab"), "01 03 00000007 03 00000002 6162");
        assertThat(types(PeerRequest.class)).hasSize(15);
        assertThat(PeerResponse.class.getPermittedSubclasses()).hasSize(12);
        for (RequestFailure kind : RequestFailure.values()) {
            PeerResponse failed = new PeerResponse.Failed(kind, "");
            assertThat(PeerRequestCodec.readResponse(new ByteReader(encode(failed)))).isEqualTo(failed);
        }
        // a type that only a later version knows
        byte[] unknown = HexFormat.of().parseHex("0263" + "00000001" + "00");
        assertThat(PeerRequestCodec.readRequest(new ByteReader(unknown))).isNull();
        assertThat(PeerRequestCodec.readResponse(new ByteReader(unknown))).isNull();
    }

    private static Stream<Class<?>> types(Class<?> type) {
        return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(FrameFormatTest::types) : Stream.of(type);
    }

    private static void request(PeerRequest request, String hex) {
        var out = new ByteWriter();
        PeerRequestCodec.write(out, request);
        assertThat(HexFormat.of().formatHex(out.toArray())).isEqualTo(hex.replace(" ", ""));
        assertThat(PeerRequestCodec.readRequest(new ByteReader(out.toArray()))).isEqualTo(request);
    }

    private static void response(PeerResponse response, String hex) {
        byte[] encoded = encode(response);
        assertThat(HexFormat.of().formatHex(encoded)).isEqualTo(hex.replace(" ", ""));
        assertThat(PeerRequestCodec.readResponse(new ByteReader(encoded))).isEqualTo(response);
    }

    private static byte[] encode(PeerResponse response) {
        var out = new ByteWriter();
        PeerRequestCodec.write(out, response);
        return out.toArray();
    }

    private static HandshakeHello hello() {
        return new HandshakeHello(1, 1, new ClusterId(3, 4), new ReplicaId(new NodeId("a"), new StorageId(1, 2)),
                new NodeId("b"), 7, 5,
                6, 2, List.of(0x1a2b3c4d, 7));
    }

    private static Bytes rest(ByteReader in) {
        byte[] rest = new byte[in.remaining()];
        for (int i = 0; i < rest.length; i++) {
            rest[i] = (byte) in.u8();
        }
        return Bytes.wrap(rest);
    }

    private static byte[] concat(List<byte[]> frames) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        frames.forEach(all::writeBytes);
        return all.toByteArray();
    }

    private static int crc32c(byte[] bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
