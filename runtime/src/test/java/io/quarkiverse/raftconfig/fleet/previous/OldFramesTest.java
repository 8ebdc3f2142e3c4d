package io.quarkiverse.raftconfig.fleet.previous;

import static io.quarkiverse.raftconfig.fleet.followers.codec.GoldenFrames.released;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.codec.FeedFrameCodec;
import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.fleet.followers.codec.GoldenFrames;
import io.quarkiverse.raftconfig.fleet.followers.codec.OutdatedNodeException;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/** The bytes that this version exchanges with release eccc771b. Don't change them. */
class OldFramesTest {
    private static final FeedFrame FOLLOW = new FeedFrame.Follow(5, null);
    private static final FeedFrame REFER = new FeedFrame.Refer(List.of("a:1"));

    @Test
    void readsWhatTheLastReleaseSends() {
        released().forEach((frame, hex) -> assertThat(read(hex)).isEqualTo(frame));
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

    /** The codec of release eccc771b reads each of these packets as the same frame. */
    @Test
    void writesTheGoldenBytes() throws IOException {
        List<String> golden = Files.readAllLines(Path.of("src/test/resources/old-frames.txt"));

        assertThat(released().keySet()).map(it -> HexFormat.of().formatHex(OldLinks.end().packets(it).getFirst()))
                .isEqualTo(golden);
        assertThat(golden).map(OldFramesTest::read).containsExactlyElementsOf(released().keySet());
    }

    @Test
    void newerFieldsAreLeftOut() {
        assertThat(GoldenFrames.newer()).filteredOn(OldFrameCodec::knows).isNotEmpty().allSatisfy(frame -> assertThat(
                OldFrameCodec.decode(OldFrameCodec.encode(frame))).hasSameClassAs(frame).isNotEqualTo(frame));
    }

    /** Otherwise one faulty follower could make the reports of a member unreadable for the others. */
    @Test
    void whateverIsAcceptedCanBePassedOnInBothEncodings() {
        Random random = new Random(1);
        for (byte[] sound : GoldenFrames.packets()) {
            for (int i = 0; i < 500; i++) {
                // given a frame with a damaged byte
                byte[] damaged = sound.clone();
                damaged[1 + random.nextInt(damaged.length - 1)] = (byte) random.nextInt(i % 2 == 0 ? 32 : 256);

                // when it is accepted, then the next node can read it too
                FeedFrame frame = accepted(damaged);
                if (frame != null && OldFrameCodec.knows(frame)) {
                    assertThat(OldFrameCodec.decode(OldFrameCodec.encode(frame))).as("%s", frame).isNotNull();
                    assertThat(FeedFrameCodec.decode(FeedFrameCodec.encode(frame))).as("%s", frame).isNotNull();
                }
            }
        }
    }

    private static @Nullable FeedFrame accepted(byte[] packet) {
        try {
            return new AnyReleaseLink(FollowerIdentity.PEER).received(packet);
        } catch (MalformedException e) {
            return null;
        }
    }

    @Test
    void twoNewNodesUseOnlyThePresentEncodingAfterTheFirstFrame() {
        FrameFragmenter follower = new AnyReleaseLink(FollowerIdentity.PEER);
        FrameFragmenter source = new AnyReleaseLink(FollowerIdentity.PEER);

        assertThat(sent(FOLLOW, follower, source)).containsExactly(FOLLOW, null);
        for (FeedFrame frame : GoldenFrames.all()) {
            assertThat(sent(frame, source, follower)).containsExactly(frame);
            assertThat(sent(frame, follower, source)).containsExactly(frame);
        }
    }

    @Test
    void aNewFollowerUsesTheOldEncodingWithAnOldSource() {
        FrameFragmenter follower = new AnyReleaseLink(FollowerIdentity.PEER);
        FrameFragmenter source = OldLinks.end();

        assertThat(sent(FOLLOW, follower, source)).containsExactly(null, FOLLOW);
        assertThat(sent(REFER, source, follower)).containsExactly(REFER);
        assertThat(sent(FOLLOW, follower, source)).containsExactly(FOLLOW);
    }

    @Test
    void aNewSourceUsesTheOldEncodingWithAnOldFollower() {
        FrameFragmenter follower = OldLinks.end();
        FrameFragmenter source = new AnyReleaseLink(FollowerIdentity.PEER);
        FeedFrame large = new FeedFrame.Part(true, Bytes.wrap(new byte[300 * 1024]));

        assertThat(sent(large, follower, source)).containsExactly(null, large);
        assertThat(sent(REFER, source, follower)).containsExactly(REFER);
    }

    @Test
    void aLaterReleaseNeedsNoOldEncodingToWorkWithThisOne() {
        FrameFragmenter follower = new AnyReleaseLink(FollowerIdentity.PEER);
        FrameFragmenter source = new AnyReleaseLink(FollowerIdentity.PEER);
        FrameFragmenter later = new FrameFragmenter();

        assertThat(sent(FOLLOW, follower, later)).containsExactly(FOLLOW, null);
        assertThat(sent(REFER, later, follower)).containsExactly(REFER);
        assertThat(sent(FOLLOW, later, source)).containsExactly(FOLLOW);
        assertThat(sent(REFER, source, later)).containsExactly(REFER);
    }

    /** What the receiver makes of each packet. */
    private static List<@Nullable FeedFrame> sent(FeedFrame frame, FrameFragmenter sender, FrameFragmenter receiver) {
        List<@Nullable FeedFrame> received = new ArrayList<>();
        sender.packets(frame).forEach(packet -> received.add(receiver.received(packet)));
        return received;
    }

    private static @Nullable FeedFrame read(String hex) {
        return new AnyReleaseLink(FollowerIdentity.PEER).received(HexFormat.of().parseHex(hex.replace(" ", "")));
    }
}
