package io.quarkiverse.raftconfig.cluster.follow;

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
import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Caveats;
import io.quarkiverse.raftconfig.cluster.ask.model.FailedPlace;
import io.quarkiverse.raftconfig.cluster.ask.model.Finding;
import io.quarkiverse.raftconfig.cluster.ask.model.Instances;
import io.quarkiverse.raftconfig.cluster.ask.model.Outdated;
import io.quarkiverse.raftconfig.cluster.ask.model.StuckPlace;
import io.quarkiverse.raftconfig.cluster.ask.model.Usage;
import io.quarkiverse.raftconfig.cluster.ask.model.Verdict;
import io.quarkiverse.raftconfig.cluster.ask.model.Verdicts;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.Encryption;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.ValueKey;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.InSession;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.Rollback;
import io.quarkiverse.raftconfig.properties.state.Scope;
import io.quarkiverse.raftconfig.properties.state.StampedCommand;
import io.quarkiverse.raftconfig.properties.state.StepReader;
import io.quarkiverse.raftconfig.properties.state.Token;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;

/** How a node serves the holder of a token for one application. */
class HolderRulesTest {

    private static final ClusterId CLUSTER = new ClusterId(1, 1);
    private static final Scope ORDERS = new Scope("orders", List.of("prod"), "0", true);
    private static final String KEY = "a".repeat(64);
    private static final Build OWN = new Build("orders", "1", List.of("orders", "prod"));
    private static final Build BILLING = new Build("billing", "1", List.of("billing", "prod"));
    private static final long LINK = 1;
    private static final long TRIAL = 7;

    private final Encryption encryption = new Encryption("a", new Keyring("the key", List.of()), NameRules.DEFAULTS, Map::of);
    private final Serving serving = new Serving(2, new TestTokens(encryption));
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
        assertThat(serving.census().total()).isEqualTo(new Frame.Report(1, 3));

        // and it learns the revision before the next sign of life
        now += Timing.ALIVE_MILLIS;
        publish();
        assertThat(frames()).hasExactlyElementsOfTypes(Frame.Part.class, Frame.Alive.class);
        assertThat(shown().revision()).isEqualTo(3);
        assertThat(shown().isUnchangedSince(1)).isTrue();
    }

    @Test
    void itsOwnWriteIsSentAtOnceAndItIsBehindUntilItReportsThat() {
        followWithToken();
        put("%billing.a");
        put("%orders.a");
        put("%billing.b");

        assertThat(frames()).hasSize(1);
        assertThat(shown().properties()).containsOnlyKeys("%orders.a");
        assertThat(serving.census().total().lowestRevision()).isEqualTo(2);
        receive(new Frame.Report(1, 3));
        assertThat(serving.census().total().lowestRevision()).isEqualTo(4);
    }

    @Test
    void anAnswerBringsTheRevisionThatItNames() {
        followWithToken();
        put("%billing.a");

        serving.answer(now, new Ticket(LINK, 5), new Reply.ReadAt(new Place(CLUSTER, 2), Verdicts.NOT_ASKED));

        assertThat(frames()).hasExactlyElementsOfTypes(Frame.Answer.class, Frame.Part.class);
        assertThat(shown().revision()).isEqualTo(2);
    }

    @Test
    void onlyThoseAreAskedToAwaitARevisionThatItConcerns() {
        followWithToken();
        receive(announcement(OWN));
        put("%billing.a");
        put("shared");

        assertThat(serving.ask(1, 1_000, new Question.Await(2), Set.of(LINK))).isEmpty();
        assertThat(serving.ask(2, 1_000, new Question.Await(3), Set.of(LINK))).containsExactly(LINK);
    }

    @Test
    void aTrialOfAnotherApplicationIsAnsweredForTheHolder() {
        followWithToken();

        assertThat(serving.send(LINK, trialOf("%billing.a"))).isEqualTo(new Frame.Tried(TRIAL, Frame.Step.CALL, Tally.NOBODY));
        assertThat(frames()).isEmpty();
        assertThat(receive(tried(OWN, "orders"))).as("its vote in that trial").isNull();
    }

    @Test
    void theEndOfATrialThatCouldNotBeginDoesNotTakeItOutOfTheRunningOne() {
        followWithToken();
        serving.send(LINK, trialOf("%orders.a"));

        serving.send(LINK, new Frame.Try(TRIAL + 1, Frame.Step.OVER, 0, List.of(), List.of(), null, trialOf("shared").about()));

        assertThat(serving.send(LINK, new Frame.Try(TRIAL, Frame.Step.ALL, 1, List.of(), List.of(), null, null))).isNull();
        assertThat(receive(tried(OWN, "orders"))).isNotNull();
    }

    @Test
    void itIsNotBehindARevisionThatHasNothingForIt() {
        followWithToken();
        put("%orders.a");
        put("%billing.a");

        assertThat(serving.awaited(2, serving.belowByLink()).behind()).isOne();
        assertThat(serving.awaited(3, serving.belowByLink()).behind()).isZero();
        assertThat(serving.awaited(4, serving.belowByLink()).behind()).as("for one that this node lacks").isOne();
    }

    @Test
    void itTriesSecretsWithItsOwnKey() {
        followWithToken();
        ValueKey key = Objects.requireNonNull(encryption.choose(truth.living().newest()).key());
        Transaction changes = new Transaction("", null, null,
                List.of(new Change("%orders.password", key.encrypt("%orders.password", "new", null), Expectation.none())));

        serving.send(LINK,
                new Frame.Try(TRIAL, Frame.Step.ALL, 1, List.of(), List.of(), Bytes.wrap(CommandCodec.encode(changes)),
                        trialOf("%orders.password").about()));

        Bytes sent = Objects.requireNonNull(((Frame.Try) frames().get(0)).changes());
        String value = Objects.requireNonNull(((Transaction) CommandCodec.decode(sent.toArray())).changes().get(0).value());
        Encryption ofHolder = new Encryption("b", new Keyring(null, List.of(ORDERS.text())), NameRules.DEFAULTS, Map::of);
        assertThat(ofHolder.clear(new Property("%orders.password", value, 1, 1, 1, "", Instant.EPOCH, null)))
                .extracting(Property::value).isEqualTo("new");
    }

    @Test
    void aTokenThatThisNodeLacksIsRejectedOnlyAfterALinearizableRead() {
        // given a node whose state lacks the token
        put("a");
        assertThat(receive(new Frame.Follow(1, null))).isInstanceOfSatisfying(Frame.Ask.class,
                ask -> assertThat(ask.question()).isEqualTo(new Question.Read(null)));
        assertThat(receive(new Frame.Ask(1, 1_000, new Question.Read(null)))).as("what it asks meanwhile").isNull();

        // when the read names a later revision, then the node decides only when it has that one
        readAt(2);
        assertThat(frames()).isEmpty();
        put("b");
        assertThat(frames()).containsExactly(new Frame.Rejected());
        assertThat(serving.census().total().followers()).isZero();
    }

    @Test
    void aTokenThatIsNewerThanTheStateIsAccepted() {
        put("a");
        receive(new Frame.Follow(1, null));
        readAt(2);

        write(Token.granting(KEY, ORDERS));

        assertThat(frames()).hasExactlyElementsOfTypes(Frame.Alive.class);
    }

    @Test
    void anEmptyClusterRejectsNoToken() {
        publish();
        receive(new Frame.Follow(1, null));
        readAt(0);

        assertThat(frames()).hasExactlyElementsOfTypes(Frame.Refer.class);
    }

    @Test
    void aNodeWithoutAMajorityRejectsNoToken() {
        put("a");
        receive(new Frame.Follow(1, null));
        serving.answer(now, new Ticket(LINK, 0), new Reply.Failed(Reply.QuestionFailure.UNAVAILABLE, "no leader"));

        assertThat(frames()).hasExactlyElementsOfTypes(Frame.Refer.class);
    }

    @Test
    void aWithdrawalEndsTheLinkAtOnce() {
        followWithToken();

        write(Token.in(truth.living().newest()).get(0).withdrawal());
        put("%orders.a");

        assertThat(frames()).isEmpty();
        assertThat(receive(writeOf(change("%orders.b")))).isNull();
        assertThat(serving.over(now)).containsExactly(LINK);
    }

    @Test
    void itIsReferredOnlyToFollowersThatServeHolders() {
        write(Token.granting(KEY, ORDERS));
        serving.received(now, 2, new Frame.Follow(2, "earlier:1", false), Proof.PEER);
        serving.received(now, 3, new Frame.Follow(3, "later:1", true), Proof.PEER);

        receive(new Frame.Follow(1, null));

        assertThat(frames()).containsExactly(new Frame.Refer(List.of("later:1")));
    }

    @Test
    void theNodeSaysWhichTokenAndKeysItHas() {
        followWithToken();
        receive(announcement(OWN));
        receive(Frame.Census.of(OWN, Instances.of(1, 1).using("the token of billing")));

        assertThat(serving.census().instances().builds()).extractingByKey(OWN).extracting(Instances::credentials)
                .isEqualTo(Map.of(Token.idOf(KEY), 1L));
        assertThat(serving.census().caveats()).hasEntrySatisfying(OWN,
                it -> assertThat(it.keys()).containsExactlyElementsOf(encryption.keyIds()));
    }

    @Test
    void whileItStartsItCountsOnlyForTheNamesOfItsScope() {
        followWithToken();
        receive(new Frame.Builds(List.of(Build.UNKNOWN)));

        assertThat(serving.census().builds()).singleElement()
                .matches(it -> it.isUnknown() && it.mayRead("prod") && it.mayRead("orders") && !it.mayRead("billing"));
    }

    @Test
    void aFrameForAnotherApplicationEndsTheLink() {
        FailedPlace place = new FailedPlace("a bean", "a reason");
        Finding finding = new Finding(Usage.UNUSED, false, "is unknown", null, false, List.of());
        List<Frame> forged = List.of(new Frame.Report(2, 1), announcement(BILLING), announcement(new Build("orders", "1")),
                announcement(new Build("billing", "1", List.of("prod"))),
                announcement(new Build("orders", "1", List.of("orders", "billing"))),
                new Frame.Pending(Outdated.of(List.of("%billing.a"))), Frame.Census.of(BILLING, Instances.of(1, 1)),
                tried(BILLING, "orders"), tried(OWN, "billing"), new Frame.Tried(TRIAL, Frame.Step.CALL, Tally.open(2)),
                new Frame.Answer(1,
                        new Reply.Checked(List.of(), new Verdict(true, new TreeMap<>(Map.of("%billing.a", finding))), null)),
                new Frame.Answer(1, new Reply.Awaited(1, 1, 0, List.of(new StuckPlace("b", "billing", place, List.of())))),
                new Frame.Ask(1, 1_000, new Question.Check(BILLING, Bytes.EMPTY, null)), trialOf("%billing.a"));
        write(Token.granting(KEY, ORDERS));
        for (Frame frame : forged) {
            receive(new Frame.Follow(1, null));
            serving.send(LINK, trialOf("shared"));
            assertThat(receive(tried(OWN, "orders"))).isNotNull();

            assertThat(receive(frame)).as("what the host gets of a forged frame: %s", frame).isNull();

            assertThat(serving.over(now)).as("the links that a forged frame ends: %s", frame).containsExactly(LINK);
            serving.closed(LINK);
        }
    }

    @Test
    void aWriteOutsideOfItsOwnNamesIsRefused() {
        Transaction own = change("%orders.a");
        List<StampedCommand> foreign = List.of(change("%billing.a"), change("shared"), change("%prod.a"), change("%orders2.a"),
                change("%until+600000ms--billing.a"), change("%until+600000ms.%billing.a"), change("%orders.%billing.a"),
                change("%token+0123456789abcdef.orders"), own.comparing(List.of(), change("%billing.a").changes()),
                own.comparing(List.of(new Transaction.Compare("%billing.a", Expectation.value("a guess"))), List.of()),
                own.withKey("a key"), own.withKey(new Scope("billing", List.of("prod"), "0", true).keyOf("a key")),
                new InSession(1, 1, 0, change("%billing.a")), new Rollback("", null, null, 1, ""),
                new Rollback("", null, null, 1, "%orders"));
        followWithToken();
        for (StampedCommand command : foreign) {
            Frame dryRun = new Frame.Ask(1, 1_000, new Question.Read(Bytes.wrap(CommandCodec.encode(command))));
            for (Frame frame : List.of(writeOf(command), dryRun)) {
                assertThat(receive(frame)).as("what the host gets of a foreign write: %s", command).isNull();
                assertThat(frames()).singleElement().asString().contains("REFUSED");
            }
        }
    }

    @Test
    void itsOwnWriteHasItsApplicationAsTheAuthor() {
        followWithToken();

        Frame passed = receive(
                writeOf(change("%until+600000ms--orders.a").named("billing/ann").withKey(ORDERS.keyOf("a key"))));

        Question.Write write = (Question.Write) ((Frame.Ask) Objects.requireNonNull(passed)).question();
        assertThat(((Transaction) CommandCodec.decode(write.command().toArray())).by()).as("the author")
                .isEqualTo("orders/billing/ann");
    }

    private void followWithToken() {
        write(Token.granting(KEY, ORDERS));
        receive(new Frame.Follow(1, null));
        frames();
        receive(new Frame.Resume(CLUSTER, null));
        frames();
        receive(new Frame.Report(1, 1));
    }

    private @Nullable Frame receive(Frame frame) {
        return serving.received(now, LINK, frame, Proof.ofToken(KEY));
    }

    private void readAt(long revision) {
        serving.answer(now, new Ticket(LINK, 0), new Reply.ReadAt(new Place(CLUSTER, revision), Verdicts.NOT_ASKED));
    }

    private void put(String name) {
        write(change(name).changes().get(0));
    }

    private void write(Change change) {
        truth.apply(new Transaction("ann", null, null, List.of(change)), now);
        publish();
    }

    private void publish() {
        serving.publish(new FeedStatus(CLUSTER, truth.living().newest(), now, List.of(), List.of()));
    }

    /** What the holder gets now. It applies the steps. */
    private List<Frame> frames() {
        List<Frame> frames = new ArrayList<>();
        for (Frame frame = serving.next(now, LINK); frame != null; frame = serving.next(now, LINK)) {
            frames.add(frame);
            if (frame instanceof Frame.Part part) {
                StepReader step = new StepReader();
                step.add(part.bytes().toArray());
                shown = step.apply(shown);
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

    private static Frame writeOf(StampedCommand command) {
        return new Frame.Ask(1, 1_000, new Question.Write(CLUSTER, Bytes.wrap(CommandCodec.encode(command))));
    }

    private static Frame announcement(Build build) {
        return new Frame.Builds(List.of(build),
                new TreeMap<>(Map.of(build, new Caveats(new TreeMap<>(), new TreeSet<>(Set.of(5))))));
    }

    private static Frame.Try trialOf(String name) {
        return new Frame.Try(TRIAL, Frame.Step.CALL, 1, List.of(), List.of(), null,
                new Frame.About(List.of(name), "ann", "a", 1_000, 0, ""));
    }

    private static Frame tried(Build build, String application) {
        return new Frame.Tried(TRIAL, Frame.Step.CALL,
                Tally.of(build, new Tally.InstanceResult("node", application, Tally.Vote.FINE, "")));
    }
}
