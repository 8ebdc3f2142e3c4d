package io.quarkiverse.raftconfig.fleet.followers.codec;

import static io.quarkiverse.raftconfig.fleet.followers.codec.GoldenFrames.CLUSTER;
import static io.quarkiverse.raftconfig.fleet.followers.codec.GoldenFrames.CODED;
import static io.quarkiverse.raftconfig.fleet.followers.codec.GoldenFrames.all;
import static io.quarkiverse.raftconfig.fleet.followers.codec.GoldenFrames.released;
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

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** The bytes between a follower and its source. Other versions read what these tests pin down: add, don't change. */
class FeedFrameCodecTest {

    @Test
    void readsWhatTheLastReleaseSends() {
        released().forEach((frame, hex) -> assertThat(read(hex)).isEqualTo(frame));
    }

    /** The codec of release eccc771b reads each of these packets as the same frame, without the newer fields. */
    @Test
    void writesAndReadsTheGoldenBytes() throws IOException {
        List<String> golden = Files.readAllLines(Path.of("src/test/resources/frames.txt"));

        assertThat(all()).map(it -> HexFormat.of().formatHex(FrameFragmenter.of(it).getFirst())).isEqualTo(golden);
        assertThat(golden).map(FeedFrameCodecTest::read).isEqualTo(all());
        assertThat(all().stream().<Class<?>> map(FeedFrame::getClass).distinct())
                .containsExactlyInAnyOrder(FeedFrame.class.getPermittedSubclasses());
    }

    private static @Nullable FeedFrame read(String hex) {
        return new FrameFragmenter().received(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    @Test
    void aDescriptionOfAFollowerThatIsTooOldIsDropped() {
        // given a description with the value of a file, which may be a mounted one
        String passedOn = "00 04 08 00000037 0000000000000008 05 00000000 00 00000000 01 00000000 00000000 00000000 "
                + "00000001 00000001 78 01 00000001 31 00000001 73 000000fa";

        assertThat(read(passedOn)).isEqualTo(new FeedFrame.Answer(8, new FeedResponse.Checked(List.of())));
    }

    @Test
    void aFollowerThatIsTooOldForARollCallIsSilent() {
        String passedOn = "00 01 08 0000003b 0000000000000008 06 00000001 0000000000000000 00000000 00000001 61 00000001 73 "
                + "00 03 00 0000000000000000 00000000 00 0000000000000000";

        assertThat(read(passedOn)).isEqualTo(new FeedFrame.Answer(8, new FeedResponse.Present(
                List.of(Instance.absent("", new ApplicationBuild("a", "s"), false, Instance.Support.SILENT)))));
    }

    @Test
    void theFirstFramesOfOlderNodesAreRecognized() {
        String cluster = "0000000000000001 0000000000000002 ";
        for (String hex : List.of("00 01 02 00000011 " + cluster + "00", "00 02 02 00000012 " + cluster + "00 01",
                "00 03 02 00000013 " + cluster + "00 01 00", "00 01 05 00000038 " + cluster + "0000000000000000".repeat(5),
                "00 01 10 0000003d 00000000 " + cluster + "0000000000000000".repeat(5) + "01")) {
            assertThatExceptionOfType(OutdatedNodeException.class).isThrownBy(() -> read(hex));
        }
    }

    @Test
    void aLargeWriteIsSentInPackets() {
        // given a write of 600 KiB
        FeedFrame large = new FeedFrame.Ask(1, 2, new FeedRequest.Write(CLUSTER, Bytes.wrap(new byte[600 * 1024])));

        // when it is sent
        List<byte[]> packets = FrameFragmenter.of(large);

        // then no packet is too large, and the last one completes the frame
        assertThat(packets).hasSize(3)
                .allSatisfy(packet -> assertThat(packet).hasSizeLessThanOrEqualTo(FrameFragmenter.BYTES_MAX));
        FrameFragmenter reader = new FrameFragmenter();
        assertThat(reader.received(packets.get(0))).isNull();
        assertThat(reader.received(packets.get(1))).isNull();
        assertThat(reader.received(packets.get(2))).isEqualTo(large);
        all().forEach(next -> assertThat(reader.received(FrameFragmenter.of(next).getFirst())).isEqualTo(next));
    }

    @Test
    void aMalformedCodeOrArgumentIsLeftOut() {
        // given a faulty application
        FeedFrame sent = new FeedFrame.Answer(8,
                new FeedResponse.Checked(List.of(new CodedReason("<b>", Map.of("k", "v"), "no").at("a"),
                        new CodedReason("c", Map.of("k", "v", "k.".repeat(1_000), "v"), "no").at("a"))));

        // when its answer is read, then the texts stay
        assertThat(new FrameFragmenter().received(FrameFragmenter.of(sent).getFirst())).isEqualTo(
                new FeedFrame.Answer(8, new FeedResponse.Checked(List.of(ReasonCode.UNSPECIFIED.of("no").at("a"), CODED))));
    }

    @Test
    void aFrameOfALaterVersionIsIgnored() {
        assertThat(new FrameFragmenter().received(HexFormat.of().parseHex("000263" + "00000001" + "07"))).isNull();
        // A report with one more field.
        byte[] later = HexFormat.of().parseHex("000203" + "00000011" + "0000000000000004" + "0000000000000007" + "ff");
        assertThat(new FrameFragmenter().received(later)).isEqualTo(new FeedFrame.Report(4, 7));
    }

    @Test
    void anythingElseEndsTheConnection() {
        // given frames with damaged bytes, or without their end
        Random random = new Random(1);
        int rejected = 0;
        for (FeedFrame frame : all()) {
            byte[] sound = FrameFragmenter.of(frame).getFirst();
            for (int i = 0; i < 500; i++) {
                byte[] damaged = Arrays.copyOf(sound, i % 2 == 0 ? sound.length : 2 + random.nextInt(sound.length - 2));
                damaged[1 + random.nextInt(damaged.length - 1)] = (byte) random.nextInt();
                // when they are read, then no other exception is thrown
                rejected += isRejected(damaged);
            }
        }
        assertThat(rejected).isGreaterThan(3_000);
    }

    private static int isRejected(byte[] packet) {
        try {
            new FrameFragmenter().received(packet);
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
