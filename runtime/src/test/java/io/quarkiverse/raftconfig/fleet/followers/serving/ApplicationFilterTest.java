package io.quarkiverse.raftconfig.fleet.followers.serving;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedReader;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.OutdatedInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyCheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyUsage;
import io.quarkiverse.raftconfig.fleet.checks.model.StaleReader;
import io.quarkiverse.raftconfig.fleet.followers.ClusterRevision;
import io.quarkiverse.raftconfig.fleet.followers.Company;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedStatus;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.FollowerIdentity;
import io.quarkiverse.raftconfig.fleet.followers.ReturnAddress;
import io.quarkiverse.raftconfig.fleet.followers.TestTokens;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.fleet.followers.Truth;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.EncryptionKey;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.DeltaDecoder;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;

/** How a node serves the holder of a token for one application. */
class ApplicationFilterTest {

    private static final ClusterId CLUSTER = new ClusterId(1, 1);
    private static final TokenScope ORDERS = new TokenScope("orders", List.of("prod"), "0", true);
    private static final String KEY = "a".repeat(64);
    private static final ApplicationBuild OWN = new ApplicationBuild("orders", "1", List.of("orders", "prod"));
    private static final ApplicationBuild BILLING = new ApplicationBuild("billing", "1", List.of("billing", "prod"));
    private static final long LINK = 1;
    private static final long TRIAL = 7;

    private final SecretEncryption encryption = new SecretEncryption("a", new Keyring("the key", List.of()), NameRules.DEFAULTS,
            Map::of);
    private final FeedProtocol feedProtocol = new FeedProtocol(2, new TestTokens(encryption));
    private final Truth truth = new Truth(new Random(1));
    private long now = 1_000;
    private @Nullable PublishedState shown;

    @Test
    void aWriteOfAnotherApplicationSendsNoFrameUntilTheNextSignOfLife() {
        // given a holder that has the state
        followWithToken();

        // when another application writes, then the holder gets nothing, and counts as current
        put("%billing.a");
        put("%billing.b");
        assertThat(frames()).isEmpty();
        assertThat(feedProtocol.census().total()).isEqualTo(new FeedFrame.Report(1, 3));

        // and it learns the revision with the next sign of life
        now += FeedTiming.ALIVE_MILLIS;
        publish();
        assertThat(frames()).hasExactlyElementsOfTypes(FeedFrame.Skip.class);
        assertThat(shown().revision()).isEqualTo(3);
        assertThat(shown().isUnchangedSince(1)).isTrue();
    }

    @Test
    void aStandbyLinkNeedsItsTokenAndEndsWithIt() {
        // given silent links with a token of the store, and with another one
        write(StoredToken.granting(KEY, ORDERS));
        feedProtocol.opened(now, LINK, FollowerIdentity.ofToken(KEY));
        feedProtocol.opened(now, 2, FollowerIdentity.ofToken(Company.keyOf(Company.SCOPES.get(1)) + "0"));
        assertThat(feedProtocol.checkTimes(now)).isEmpty();

        // then only the first one may stay
        now += FeedTiming.FOLLOW_MILLIS_MAX;
        assertThat(feedProtocol.checkTimes(now)).containsExactly(2L);
        feedProtocol.closed(now, 2);

        // until its token is withdrawn
        write(StoredToken.in(truth.living().newest()).getFirst().withdrawal());
        assertThat(feedProtocol.checkTimes(now)).containsExactly(LINK);
    }

    @Test
    void itsOwnWriteIsSentAtOnceAndItIsBehindUntilItReportsThat() {
        followWithToken();
        put("%billing.a");
        put("%orders.a");
        put("%billing.b");

        assertThat(frames()).hasSize(1);
        assertThat(shown().properties()).containsOnlyKeys("%orders.a");
        assertThat(feedProtocol.census().total().lowestRevision()).isEqualTo(2);
        receive(new FeedFrame.Report(1, 3));
        assertThat(feedProtocol.census().total().lowestRevision()).isEqualTo(4);
    }

    @Test
    void anAnswerBringsTheRevisionThatItNames() {
        followWithToken();
        put("%billing.a");

        feedProtocol.answer(now, new ReturnAddress(LINK, 5),
                new FeedResponse.ReadAt(new ClusterRevision(CLUSTER, 2), CombinedCheckResults.NOT_ASKED));

        assertThat(frames()).hasExactlyElementsOfTypes(FeedFrame.Answer.class, FeedFrame.Part.class);
        assertThat(shown().revision()).isEqualTo(2);
    }

    @Test
    void onlyThoseAreAskedToAwaitARevisionThatItConcerns() {
        followWithToken();
        receive(announcement(OWN));
        put("%billing.a");
        put("shared");

        assertThat(feedProtocol.ask(1, 1_000, new FeedRequest.Await(2), Set.of(LINK))).isEmpty();
        assertThat(feedProtocol.ask(2, 1_000, new FeedRequest.Await(3), Set.of(LINK))).containsExactly(LINK);
    }

    @Test
    void aTrialOfAnotherApplicationIsAnsweredForTheHolder() {
        followWithToken();

        assertThat(feedProtocol.send(LINK, trialOf("%billing.a")))
                .isEqualTo(new FeedFrame.Tried(TRIAL, FeedFrame.Step.CALL, TrialTally.NOBODY));
        assertThat(frames()).isEmpty();
        assertThat(receive(tried(OWN, "orders"))).as("its vote in that trial").isNull();
    }

    @Test
    void theEndOfATrialThatCouldNotBeginDoesNotTakeItOutOfTheRunningOne() {
        followWithToken();
        feedProtocol.send(LINK, trialOf("%orders.a"));

        feedProtocol.send(LINK,
                new FeedFrame.Try(TRIAL + 1, FeedFrame.Step.OVER, 0, List.of(), List.of(), null, trialOf("shared").about()));

        assertThat(feedProtocol.send(LINK, new FeedFrame.Try(TRIAL, FeedFrame.Step.ALL, 1, List.of(), List.of(), null, null)))
                .isNull();
        assertThat(receive(tried(OWN, "orders"))).isNotNull();
    }

    @Test
    void itIsNotBehindARevisionThatHasNothingForIt() {
        followWithToken();
        put("%orders.a");
        put("%billing.a");

        assertThat(feedProtocol.awaited(2, feedProtocol.belowByLink()).behind()).isOne();
        assertThat(feedProtocol.awaited(3, feedProtocol.belowByLink()).behind()).isZero();
        assertThat(feedProtocol.awaited(4, feedProtocol.belowByLink()).behind()).as("for one that this node lacks").isOne();
    }

    @Test
    void itTriesSecretsWithItsOwnKey() {
        followWithToken();
        EncryptionKey key = Objects.requireNonNull(encryption.choose(truth.living().newest()).key());
        Transaction changes = new Transaction("", null, null,
                List.of(new Change("%orders.password", key.encrypt("%orders.password", "new", null), Expectation.none())));

        feedProtocol.send(LINK,
                new FeedFrame.Try(TRIAL, FeedFrame.Step.ALL, 1, List.of(), List.of(), Bytes.wrap(CommandCodec.encode(changes)),
                        trialOf("%orders.password").about()));

        Bytes sent = Objects.requireNonNull(((FeedFrame.Try) frames().getFirst()).changes());
        String value = Objects.requireNonNull(((Transaction) CommandCodec.decode(sent.toArray())).changes().getFirst().value());
        SecretEncryption ofHolder = new SecretEncryption("b", new Keyring(null, List.of(ORDERS.text())), NameRules.DEFAULTS,
                Map::of);
        assertThat(ofHolder.clear(new Property("%orders.password", value, 1, 1, 1, "", Instant.EPOCH, null)))
                .extracting(Property::value).isEqualTo("new");
    }

    @Test
    void aTokenThatThisNodeLacksIsRejectedOnlyAfterALinearizableRead() {
        // given a node whose state lacks the token
        put("a");
        assertThat(receive(new FeedFrame.Follow(1, null))).isInstanceOfSatisfying(FeedFrame.Ask.class,
                ask -> assertThat(ask.request()).isEqualTo(new FeedRequest.Read(null)));
        assertThat(receive(new FeedFrame.Ask(1, 1_000, new FeedRequest.Read(null)))).as("what it asks meanwhile").isNull();

        // when the read names a later revision, then the node decides only when it has that one
        readAt(2);
        assertThat(frames()).isEmpty();
        put("b");
        assertThat(frames()).containsExactly(new FeedFrame.Rejected());
        assertThat(feedProtocol.census().total().followers()).isZero();
    }

    @Test
    void aRejectedHolderCountsAsCutOffUntilItNoLongerDials() {
        // given a process with a token that the store does not have
        put("a");
        receive(new FeedFrame.Follow(9, null));
        readAt(1);
        assertThat(frames()).containsExactly(new FeedFrame.Rejected());
        feedProtocol.closed(now, LINK);

        // then the census has it between two attempts
        feedProtocol.checkTimes(now + RejectedHolders.KEPT_MILLIS);
        assertThat(feedProtocol.census().instances().cutOff()).isEqualTo(Map.of(9L, StoredToken.idOf(KEY)));

        // but not for longer
        feedProtocol.checkTimes(now + RejectedHolders.KEPT_MILLIS + 1);
        assertThat(feedProtocol.census().instances().cutOff()).isEmpty();
    }

    @Test
    void aHolderCannotReportThatOthersAreCutOff() {
        followWithToken();

        receive(new FeedFrame.Census(FeedFrame.Census.of(OWN, BuildInstances.of(1, 1)).builds(),
                new TreeMap<>(Map.of(9L, "b"))));

        assertThat(feedProtocol.census().instances().builds()).containsOnlyKeys(OWN);
        assertThat(feedProtocol.census().instances().cutOff()).isEmpty();
    }

    @Test
    void aTokenThatIsNewerThanTheStateIsAccepted() {
        put("a");
        receive(new FeedFrame.Follow(1, null));
        readAt(2);

        write(StoredToken.granting(KEY, ORDERS));

        assertThat(frames()).hasExactlyElementsOfTypes(FeedFrame.Alive.class);
    }

    @Test
    void anEmptyClusterRejectsNoToken() {
        publish();
        receive(new FeedFrame.Follow(1, null));
        readAt(0);

        assertThat(frames()).hasExactlyElementsOfTypes(FeedFrame.Refer.class);
    }

    @Test
    void aNodeWithoutAMajorityRejectsNoToken() {
        put("a");
        receive(new FeedFrame.Follow(1, null));
        feedProtocol.answer(now, new ReturnAddress(LINK, 0),
                new FeedResponse.Failed(FeedResponse.FailureCause.UNAVAILABLE, "no leader"));

        assertThat(frames()).hasExactlyElementsOfTypes(FeedFrame.Refer.class);
    }

    @Test
    void aWithdrawalEndsTheLinkAtOnce() {
        followWithToken();

        write(StoredToken.in(truth.living().newest()).getFirst().withdrawal());
        put("%orders.a");

        assertThat(frames()).isEmpty();
        assertThat(receive(writeOf(change("%orders.b")))).isNull();
        assertThat(feedProtocol.checkTimes(now)).containsExactly(LINK);
    }

    @Test
    void itIsReferredOnlyToFollowersThatServeHolders() {
        write(StoredToken.granting(KEY, ORDERS));
        feedProtocol.received(now, 2, new FeedFrame.Follow(2, "keyless:1", false), FollowerIdentity.PEER);
        feedProtocol.received(now, 3, new FeedFrame.Follow(3, "later:1", true), FollowerIdentity.PEER);

        receive(new FeedFrame.Follow(1, null));

        assertThat(frames()).containsExactly(new FeedFrame.Refer(List.of("later:1")));
    }

    @Test
    void theNodeSaysWhichTokenAndKeysItHas() {
        followWithToken();
        receive(announcement(OWN));
        receive(FeedFrame.Census.of(OWN, BuildInstances.of(1, 1).using("the token of billing")));

        assertThat(feedProtocol.census().instances().builds()).extractingByKey(OWN).extracting(BuildInstances::credentials)
                .isEqualTo(Map.of(StoredToken.idOf(KEY), 1L));
        assertThat(feedProtocol.census().buildConstraints()).hasEntrySatisfying(OWN,
                it -> assertThat(it.keys()).containsExactlyElementsOf(encryption.keyIds()));
    }

    @Test
    void whileItStartsItCountsOnlyForTheNamesOfItsScope() {
        followWithToken();
        receive(new FeedFrame.Builds(List.of(ApplicationBuild.UNKNOWN)));

        assertThat(feedProtocol.census().builds()).singleElement()
                .matches(it -> it.isUnknown() && it.mayRead("prod") && it.mayRead("orders") && !it.mayRead("billing"));
    }

    @Test
    void itReportsItsOwnStart() {
        followWithToken();
        receive(new FeedFrame.Starts(failedStart(OWN), List.of()));

        assertThat(feedProtocol.census().starts().since(0)).containsExactly(failedStart(OWN));
    }

    @Test
    void aFrameForAnotherApplicationEndsTheLink() {
        FailedReader reader = new FailedReader("a bean", "a reason");
        PropertyCheckResult propertyResult = new PropertyCheckResult(PropertyUsage.UNUSED, false, "is unknown", null, false,
                List.of());
        List<FeedFrame> forged = List.of(new FeedFrame.Report(2, 1), announcement(BILLING),
                announcement(new ApplicationBuild("orders", "1")),
                announcement(new ApplicationBuild("billing", "1", List.of("prod"))),
                announcement(new ApplicationBuild("orders", "1", List.of("orders", "billing"))),
                new FeedFrame.Pending(OutdatedInstances.of(List.of("%billing.a"))),
                FeedFrame.Census.of(BILLING, BuildInstances.of(1, 1)),
                new FeedFrame.Starts(failedStart(BILLING), List.of()),
                new FeedFrame.Starts(failedStart(OWN), List.of(failedStart(BILLING))),
                tried(BILLING, "orders"), tried(OWN, "billing"),
                new FeedFrame.Tried(TRIAL, FeedFrame.Step.CALL, TrialTally.open(2)),
                new FeedFrame.Answer(1,
                        new FeedResponse.Checked(List.of(),
                                new CheckResult(true, new TreeMap<>(Map.of("%billing.a", propertyResult))),
                                null)),
                new FeedFrame.Answer(1,
                        new FeedResponse.Awaited(1, 1, 0, List.of(new StaleReader("b", "billing", reader, List.of())))),
                new FeedFrame.Ask(1, 1_000, new FeedRequest.Check(BILLING, null)), trialOf("%billing.a"));
        write(StoredToken.granting(KEY, ORDERS));
        for (FeedFrame frame : forged) {
            receive(new FeedFrame.Follow(1, null));
            feedProtocol.send(LINK, trialOf("shared"));
            assertThat(receive(tried(OWN, "orders"))).isNotNull();

            assertThat(receive(frame)).as("what the host gets of a forged frame: %s", frame).isNull();

            assertThat(feedProtocol.checkTimes(now)).as("the links that a forged frame ends: %s", frame).containsExactly(LINK);
            feedProtocol.closed(now, LINK);
        }
    }

    @Test
    void aWriteOutsideOfItsOwnNamesIsRefused() {
        Transaction own = change("%orders.a");
        List<StampedCommand> foreign = List.of(change("%billing.a"), change("shared"), change("%prod.a"), change("%orders2.a"),
                change("%until+600000ms--billing.a"), change("%until+600000ms.%billing.a"), change("%orders.%billing.a"),
                change("%token+0123456789abcdef.orders"), own.comparing(List.of(), change("%billing.a").changes()),
                own.comparing(List.of(new Transaction.Compare("%billing.a", Expectation.value("a guess"))), List.of()),
                own.withKey("a key"), own.withKey(new TokenScope("billing", List.of("prod"), "0", true).keyOf("a key")),
                new SessionCommand(1, 1, 0, change("%billing.a")), new Rollback("", null, null, 1, ""),
                new Rollback("", null, null, 1, "%orders"));
        followWithToken();
        for (StampedCommand command : foreign) {
            FeedFrame dryRun = new FeedFrame.Ask(1, 1_000, new FeedRequest.Read(Bytes.wrap(CommandCodec.encode(command))));
            for (FeedFrame frame : List.of(writeOf(command), dryRun)) {
                assertThat(receive(frame)).as("what the host gets of a foreign write: %s", command).isNull();
                assertThat(frames()).singleElement().asString().contains("REFUSED");
            }
        }
    }

    @Test
    void itsOwnWriteHasItsApplicationAsTheAuthor() {
        followWithToken();

        FeedFrame passed = receive(
                writeOf(change("%until+600000ms--orders.a").named("billing/ann").withKey(ORDERS.keyOf("a key"))));

        FeedRequest.Write write = (FeedRequest.Write) ((FeedFrame.Ask) Objects.requireNonNull(passed)).request();
        assertThat(((Transaction) CommandCodec.decode(write.command().toArray())).by()).as("the author")
                .isEqualTo("orders/billing/ann");
    }

    private void followWithToken() {
        write(StoredToken.granting(KEY, ORDERS));
        receive(new FeedFrame.Follow(1, null));
        frames();
        receive(new FeedFrame.Resume(CLUSTER, null));
        frames();
        receive(new FeedFrame.Report(1, 1));
    }

    private @Nullable FeedFrame receive(FeedFrame frame) {
        return feedProtocol.received(now, LINK, frame, FollowerIdentity.ofToken(KEY));
    }

    private void readAt(long revision) {
        feedProtocol.answer(now, new ReturnAddress(LINK, 0),
                new FeedResponse.ReadAt(new ClusterRevision(CLUSTER, revision), CombinedCheckResults.NOT_ASKED));
    }

    private void put(String name) {
        write(change(name).changes().getFirst());
    }

    private void write(Change change) {
        truth.apply(new Transaction("ann", null, null, List.of(change)), now);
        publish();
    }

    private void publish() {
        feedProtocol.publish(new FeedStatus(CLUSTER, truth.living().newest(), now, List.of(), List.of()));
    }

    /** What the holder gets now. It applies the steps. */
    private List<FeedFrame> frames() {
        List<FeedFrame> frames = new ArrayList<>();
        for (FeedFrame frame = feedProtocol.next(now, LINK); frame != null; frame = feedProtocol.next(now, LINK)) {
            frames.add(frame);
            Bytes step = frame instanceof FeedFrame.Part part ? part.bytes()
                    : frame instanceof FeedFrame.Skip skip ? skip.step() : null;
            if (step != null) {
                DeltaDecoder decoder = new DeltaDecoder();
                decoder.add(step.toArray());
                shown = decoder.apply(shown);
            }
        }
        return frames;
    }

    private PublishedState shown() {
        return Objects.requireNonNull(shown);
    }

    private static Transaction change(String name) {
        return new Transaction("", null, null, List.of(new Change(name, "1", Expectation.none())));
    }

    private static FeedFrame writeOf(StampedCommand command) {
        return new FeedFrame.Ask(1, 1_000, new FeedRequest.Write(CLUSTER, Bytes.wrap(CommandCodec.encode(command))));
    }

    private static InstanceStart failedStart(ApplicationBuild build) {
        return new InstanceStart(1, build, "node", 1, 0, 1, InstanceStart.Outcome.FAILED);
    }

    private static FeedFrame announcement(ApplicationBuild build) {
        return new FeedFrame.Builds(List.of(build),
                new TreeMap<>(Map.of(build, new BuildConstraints(new TreeMap<>(), new TreeSet<>(Set.of(5))))));
    }

    private static FeedFrame.Try trialOf(String name) {
        return new FeedFrame.Try(TRIAL, FeedFrame.Step.CALL, 1, List.of(), List.of(), null,
                new FeedFrame.About(List.of(name), "ann", "a", 1_000, 0, ""));
    }

    private static FeedFrame tried(ApplicationBuild build, String application) {
        return new FeedFrame.Tried(TRIAL, FeedFrame.Step.CALL,
                TrialTally.of(build, new TrialTally.InstanceResult("node", application, TrialTally.Vote.FINE, "")));
    }
}
