package io.quarkiverse.raftconfig.fleet.followers.codec;

import static io.quarkiverse.raftconfig.fleet.followers.codec.GoldenFrames.CLUSTER;
import static io.quarkiverse.raftconfig.fleet.followers.codec.GoldenFrames.CODED;
import static io.quarkiverse.raftconfig.fleet.followers.codec.GoldenFrames.all;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.previous.AnyReleaseLink;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** The bytes between a follower and its source. Other versions read what these tests pin down: add, don't change. */
class FeedFrameCodecTest {

    @Test
    void writesAndReadsTheGoldenBytes() throws IOException {
        List<String> golden = Files.readAllLines(Path.of("src/test/resources/frames.txt"));

        assertThat(all()).map(it -> HexFormat.of().formatHex(new FrameFragmenter().packets(it).getFirst())).isEqualTo(golden);
        assertThat(golden).map(FeedFrameCodecTest::read).isEqualTo(all());
        assertThat(all().stream().<Class<?>> map(FeedFrame::getClass).distinct())
                .containsExactlyInAnyOrder(FeedFrame.class.getPermittedSubclasses());
    }

    private static @Nullable FeedFrame read(String hex) {
        return new FrameFragmenter().received(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    @Test
    void aLargeWriteIsSentInPackets() {
        // given a write of 600 KiB
        FeedFrame large = new FeedFrame.Ask(1, 2, new FeedRequest.Write(CLUSTER, Bytes.wrap(new byte[600 * 1024])));

        // when it is sent
        List<byte[]> packets = new FrameFragmenter().packets(large);

        // then no packet is too large, and the last one completes the frame
        assertThat(packets).hasSize(3)
                .allSatisfy(packet -> assertThat(packet).hasSizeLessThanOrEqualTo(FrameFragmenter.BYTES_MAX));
        FrameFragmenter reader = new FrameFragmenter();
        assertThat(reader.received(packets.get(0))).isNull();
        assertThat(reader.received(packets.get(1))).isNull();
        assertThat(reader.received(packets.get(2))).isEqualTo(large);
        all().forEach(next -> assertThat(reader.received(new FrameFragmenter().packets(next).getFirst())).isEqualTo(next));
    }

    @Test
    void aMalformedCodeOrArgumentIsLeftOut() {
        // given a faulty application
        FeedFrame sent = new FeedFrame.Answer(8,
                new FeedResponse.Checked(List.of(new CodedReason("<b>", Map.of("k", "v"), "no").at("a"),
                        new CodedReason("c", Map.of("k", "v", "k.".repeat(1_000), "v"), "no").at("a"))));

        // when its answer is read, then the texts stay
        assertThat(new FrameFragmenter().received(new FrameFragmenter().packets(sent).getFirst())).isEqualTo(
                new FeedFrame.Answer(8, new FeedResponse.Checked(List.of(ReasonCode.UNSPECIFIED.of("no").at("a"), CODED))));
    }

    @Test
    void aFrameOfALaterVersionIsIgnored() {
        assertThat(read("00 01 63 00000001 07")).isNull();
        // A request of an unknown type.
        assertThat(read("00 01 24 0000000a 07 00000005 7f 00000000")).isNull();
        // A report with one more field.
        assertThat(read("00 01 23 00000006 02 04 04 07 06 01")).isEqualTo(new FeedFrame.Report(4, 7));
    }

    @Test
    void anythingElseEndsTheConnection() {
        // given frames with damaged bytes, or without their end
        Random random = new Random(1);
        int rejected = 0;
        for (byte[] sound : GoldenFrames.packets()) {
            for (int i = 0; i < 500; i++) {
                byte[] damaged = Arrays.copyOf(sound, i % 2 == 0 ? sound.length : 2 + random.nextInt(sound.length - 2));
                damaged[1 + random.nextInt(damaged.length - 1)] = (byte) random.nextInt();
                // when they are read, then no other exception is thrown
                rejected += isRejected(damaged);
            }
        }
        assertThat(rejected).isGreaterThan(6_000);
    }

    private static int isRejected(byte[] packet) {
        try {
            new AnyReleaseLink(FollowerIdentity.PEER).received(packet);
            return 0;
        } catch (MalformedException e) {
            return 1;
        }
    }

    @Test
    void aFrameThatNeverEndsIsRejected() {
        FrameFragmenter reader = new FrameFragmenter();
        byte[] more = new byte[FrameFragmenter.BYTES_MAX];
        more[0] = 1;
        assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> {
            for (int i = 0; i <= FrameFragmenter.FRAME_BYTES_MAX / FrameFragmenter.BYTES_MAX + 1; i++) {
                assertThat(reader.received(more)).isNull();
            }
        }).withMessage("a frame that is too large");
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> new FrameFragmenter().received(new byte[FrameFragmenter.BYTES_MAX + 1]));
    }
}
