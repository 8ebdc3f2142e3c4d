package io.quarkiverse.raftconfig.fleet.followers;

import static io.quarkiverse.raftconfig.fleet.followers.GoldenFrames.CHECKED_WITH_CODE;
import static io.quarkiverse.raftconfig.fleet.followers.GoldenFrames.CLUSTER;
import static io.quarkiverse.raftconfig.fleet.followers.GoldenFrames.CODED;
import static io.quarkiverse.raftconfig.fleet.followers.GoldenFrames.DESCRIBED_WITH_TYPE;
import static io.quarkiverse.raftconfig.fleet.followers.GoldenFrames.FAILED_WITH_CODE;
import static io.quarkiverse.raftconfig.fleet.followers.GoldenFrames.described;
import static io.quarkiverse.raftconfig.fleet.followers.GoldenFrames.golden;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.ReplacedValue;
import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** The bytes between a follower and its source. Other versions read what these tests pin down: add, don't change. */
class FeedFrameCodecTest {

    @Test
    void writesAndReadsTheGoldenBytes() {
        golden().forEach((frame, hex) -> {
            List<byte[]> packets = FrameFragmenter.of(frame);
            assertThat(packets).hasSize(1);
            assertThat(HexFormat.of().formatHex(packets.get(0))).as(frame.toString()).isEqualTo(hex.replace(" ", ""));
            assertThat(new FrameFragmenter().received(packets.get(0))).isEqualTo(frame);
        });
        assertThat(types(golden().keySet().stream())).isEqualTo(
                Stream.of(FeedFrame.class.getPermittedSubclasses()).map(Class::getSimpleName).collect(Collectors.toSet()));
    }

    private static Set<String> types(Stream<FeedFrame> frames) {
        return frames.map(frame -> frame.getClass().getSimpleName()).collect(Collectors.toSet());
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
        golden().keySet().forEach(next -> assertThat(reader.received(FrameFragmenter.of(next).get(0))).isEqualTo(next));
    }

    @Test
    void anEarlierVersionMayHaveLeftOutBuilds() {
        for (int count : List.of(30, 31, 32, 1_024)) {
            // given builds, which this version announces without a loss
            FeedFrame.Builds builds = new FeedFrame.Builds(
                    IntStream.range(0, count).mapToObj(i -> new ApplicationBuild("a" + i, "1")).toList());
            byte[] packet = FrameFragmenter.of(builds).get(0);
            assertThat(new FrameFragmenter().received(packet)).isEqualTo(builds);

            // when they come in version 1, whose nodes stop at 31 besides their own, then others may be unknown
            packet[1] = 1;
            assertThat(new FrameFragmenter().received(packet)).isInstanceOfSatisfying(FeedFrame.Builds.class, read -> {
                assertThat(read.builds()).containsAll(builds.builds());
                assertThat(read.builds().contains(ApplicationBuild.UNKNOWN)).as(count + " builds").isEqualTo(count > 30);
            });
        }
    }

    @Test
    void anEarlierVersionReadsTheTextsOfAnswersWithCodes() {
        // when a reader stops after the fields of version 4, as released nodes do, then it has all but the codes
        assertThat(readAsVersion(4, CHECKED_WITH_CODE))
                .isEqualTo(new FeedFrame.Answer(8, new FeedResponse.Checked(List.of(ReasonCode.UNSPECIFIED.of("no").at("a")))));
        assertThat(readAsVersion(4, DESCRIBED_WITH_TYPE)).isEqualTo(new FeedFrame.Answer(8, described(Map.of(), List.of())));

        // and a failure begins with the fields of version 1
        var failure = new FeedFrame.Answer(8, new FeedResponse.Failed(FeedResponse.FailureCause.REFUSED, "no"));
        String released = Objects.requireNonNull(golden().get(failure));
        int header = "00 01 08 00000010 ".length();
        assertThat(FAILED_WITH_CODE.substring(header)).startsWith(released.substring(header));
    }

    @Test
    void aValueOfAnEarlierVersionCountsAsPackagedOnlyIfItsSourceShowsThat() {
        // given values of a file, which may be a mounted one, and of the code
        var ofFile = new SchemaDescription.Deployed("x", "1", "PropertiesConfigSource[source=application.properties]", 250);
        var ofCode = new SchemaDescription.Deployed("y", "2", "DefaultValuesConfigSource", Integer.MIN_VALUE);
        var earlier = new SchemaDescription(List.of(), List.of(), List.of(ofFile, ofCode), List.of(), false);

        // then
        assertThat(earlier.packagedValue(ofFile)).isNull();
        assertThat(earlier.packagedValue(ofCode)).isEqualTo("2");
        assertThat(earlier.asPackagedOnly().packagedValue(ofFile)).isEqualTo("1");
        assertThat(new ReplacedValue("1", "application.properties", true).packagedOnly().value()).isNull();
        assertThat(new ReplacedValue("1", "vault", false).packagedOnly().value()).isNull();
        assertThat(new ReplacedValue("1", "application.properties", false).packagedOnly().value()).isEqualTo("1");
    }

    private static @Nullable FeedFrame readAsVersion(int version, String hex) {
        byte[] packet = HexFormat.of().parseHex(hex.replace(" ", ""));
        packet[1] = (byte) version;
        return new FrameFragmenter().received(packet);
    }

    @Test
    void aMalformedCodeOrArgumentIsLeftOut() {
        // given a faulty application
        FeedFrame sent = new FeedFrame.Answer(8,
                new FeedResponse.Checked(List.of(new CodedReason("<b>", Map.of("k", "v"), "no").at("a"),
                        new CodedReason("c", Map.of("k", "v", "k.".repeat(1_000), "v"), "no").at("a"))));

        // when its answer is read, then the texts stay
        assertThat(new FrameFragmenter().received(FrameFragmenter.of(sent).get(0))).isEqualTo(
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
        for (String hex : golden().values()) {
            byte[] sound = HexFormat.of().parseHex(hex.replace(" ", ""));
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
