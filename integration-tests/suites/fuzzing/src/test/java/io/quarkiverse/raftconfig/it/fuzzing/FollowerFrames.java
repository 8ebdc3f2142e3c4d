package io.quarkiverse.raftconfig.it.fuzzing;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedReader;
import io.quarkiverse.raftconfig.fleet.checks.model.OutdatedInstances;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.TokenAuthority;
import io.quarkiverse.raftconfig.fleet.followers.codec.FrameFragmenter;
import io.quarkiverse.raftconfig.fleet.followers.codec.GoldenFrames;
import io.quarkiverse.raftconfig.fleet.followers.serving.FeedProtocol;
import io.quarkiverse.raftconfig.fleet.followers.serving.FollowerCensus;
import io.quarkiverse.raftconfig.fleet.previous.AnyReleaseLink;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.ScopeProjection;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** The packets of the followers' protocol. A source gets each frame from followers with each kind of credentials. */
final class FollowerFrames implements Parser {

    /** Of the length of the fields: after the mark of the last packet, the version and the type. */
    private static final int LENGTH_AT = 3;

    private static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final String KEY = "0123456789abcdef".repeat(4);
    private static final ApplicationBuild BUILD = new ApplicationBuild("a", "bc", List.of("a", "p"));

    private final FeedStatus status;

    FollowerFrames() {
        ConfigState state = new ConfigState();
        state.apply(1, CommandCodec.encode(new Transaction("", null, null,
                List.of(StoredToken.granting(KEY, new TokenScope("a", List.of("p"), "i", true))))));
        state.publish();
        status = new FeedStatus(CLUSTER, state.published(), 0, List.of(), List.of());
    }

    @Override
    public void read(byte[] input) {
        if (input.length >= LENGTH_AT + Integer.BYTES) {
            ByteBuffer.wrap(input).putInt(LENGTH_AT, input.length - LENGTH_AT - Integer.BYTES);
        }
        FeedFrame frame;
        try {
            frame = new AnyReleaseLink(FollowerIdentity.PEER).received(input);
        } catch (MalformedException rejected) {
            return;
        }
        if (frame != null) {
            // A node passes it on, in either encoding.
            packets(frame);
            receive(frame);
        }
    }

    private void receive(FeedFrame frame) {
        FeedProtocol source = new FeedProtocol(8, new AnyToken());
        source.publish(status);
        long link = 0;
        for (FollowerIdentity identity : List.of(FollowerIdentity.ofToken(KEY), FollowerIdentity.SHARED_TOKEN,
                FollowerIdentity.PEER)) {
            source.received(0, ++link, new FeedFrame.Follow(link, null), identity);
            source.next(0, link);
            source.received(0, link, frame, identity);
            source.next(0, link);
        }
        FollowerCensus census = source.census();
        Stream.<Runnable> of(census::total, census::builds, census::buildConstraints, census::outdated,
                census::instances)
                .forEach(Runnable::run);
        census.starts().failures(0, true);
    }

    @Override
    public List<byte[]> seeds(String text, int count) {
        List<String> names = IntStream.range(0, count).mapToObj(i -> "%a." + text + i).toList();
        FailedReader failed = new FailedReader(text, text);
        Transaction write = new Transaction(text, text, "a\t1",
                names.stream().map(it -> new Change(it, "", Expectation.none())).toList());
        Stream<FeedFrame> sized = Stream.of(new FeedFrame.Pending(OutdatedInstances.of(names)), new FeedFrame.Refer(names),
                new FeedFrame.Builds(
                        IntStream.range(0, count).mapToObj(i -> new ApplicationBuild("a", "s" + i, BUILD.profiles())).toList()),
                FeedFrame.Census.of(BUILD, BuildInstances.one(text, 1, names, List.of(failed))),
                new FeedFrame.Answer(1, new FeedResponse.Checked(names.stream().map(ReasonCode.NAME_EMPTY.of()::at).toList())),
                new FeedFrame.Ask(1, 1, new FeedRequest.Write(CLUSTER, Bytes.wrap(CommandCodec.encode(write)))));
        // The fixed frames would crowd out those that are large.
        return Stream.concat(sized.flatMap(it -> packets(it).stream()),
                count == 2 ? GoldenFrames.packets().stream() : Stream.empty()).toList();
    }

    private static List<byte[]> packets(FeedFrame frame) {
        return frame instanceof FeedFrame.BackupOffer || frame instanceof FeedFrame.Logins
                ? new FrameFragmenter().packets(frame)
                : new AnyReleaseLink(FollowerIdentity.PEER).packets(frame);
    }

    /** For a state without secrets. */
    private static final class AnyToken implements TokenAuthority, ScopeProjection.Secrets {
        @Override
        public Issued issue(String application, List<String> profiles, boolean readsSharedSecrets) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String issuer() {
            return "i";
        }

        @Override
        public ScopeProjection.Secrets secretsOf(TokenScope scope) {
            return this;
        }

        @Override
        public void lacksKeyFor(TokenScope scope, String name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Integer> keyIds() {
            return List.of();
        }

        @Override
        public String valueOf(Property stored) {
            return stored.value();
        }

        @Override
        public boolean isSecret(Property stored) {
            return false;
        }
    }
}
