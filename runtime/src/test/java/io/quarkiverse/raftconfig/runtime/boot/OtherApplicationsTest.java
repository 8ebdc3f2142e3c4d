package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.wire.tls.SharedFollowerToken;
import io.quarkiverse.raftconfig.fleet.checks.CheckingValues;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.OutdatedInstances;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.runtime.settings.TestSettings;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.TestWrites;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteRule;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;
import io.quarkus.runtime.LaunchMode;

/** A value is checked by all applications that read it: a member, and nodes that follow it over real sockets. */
@Tag("slow")
class OtherApplicationsTest {
    private static final String SECRET = "a secret that only the nodes of this test have";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    @TempDir
    Path directory;

    private final Deque<EmbeddedNode> nodes = new ConcurrentLinkedDeque<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final List<String> unchecked = new CopyOnWriteArrayList<>();
    private EmbeddedNode member;
    private int memberPort;
    private TimeLimits limits = new TimeLimits(20);

    /** The application "shop" runs on the member. */
    @BeforeEach
    void startMember() {
        memberPort = Ports.free();
        member = start(Map.of("node-id", "a", "data-dir", directory.resolve("a").toString(), "peer.secret", SECRET,
                "followers.host", "127.0.0.1", "followers.port", String.valueOf(memberPort), "followers.write",
                "orders.,%orders."));
        runs(member, "shop", OtherApplicationsTest::numbers);
    }

    @AfterEach
    void stopAll() {
        nodes.forEach(EmbeddedNode::close);
    }

    @Test
    void aValueThatAnApplicationCanNotUseIsRejectedWithItsName() {
        // given another application that follows through a node of "shop"
        int port = Ports.free();
        runs(follow(memberPort, Map.of("peer.secret", SECRET, "followers.host", "127.0.0.1", "followers.port",
                String.valueOf(port))), "shop", OtherApplicationsTest::numbers);
        runs(follow(port, Map.of("follow-token", SharedFollowerToken.of(SECRET).text())), "orders",
                OtherApplicationsTest::numbers);
        awaitFollowers("orders", "shop");

        // when the member gets a value that "orders" can't use, then it rejects it, and a dry run too
        for (boolean isDryRun : List.of(false, true)) {
            assertThat(rejection(member, "limit", "many", isDryRun)).isEqualTo(new CodedReason("wrong-type",
                    Map.of("application", "orders", "allowed", "a number", "declaredBy", "OrdersConfig", "type", "int"),
                    "can't be used by the application orders: it must be a number: OrdersConfig declares int").at("limit"));
        }

        // and the other values are written; nobody is asked about secrets, and "shop" checks its own writes itself
        write(member, "limit", "5", false);
        write(member, "password", "s3cret", false);
        assertThat(asked).containsOnly("orders limit");
        assertThat(unchecked).isEmpty();
    }

    @Test
    void aMemberCountsTheFollowersThatUseOldValues() {
        // given a follower behind another one, and no other build on the member before
        assertThat(member.fleet().knownApplications().hasOtherBuilds()).isFalse();
        int port = Ports.free();
        EmbeddedNode near = follow(memberPort, Map.of("peer.secret", SECRET, "followers.host", "127.0.0.1", "followers.port",
                String.valueOf(port)));
        EmbeddedNode far = follow(port, Map.of("follow-token", SharedFollowerToken.of(SECRET).text()));

        // when both use old values, then the member counts them by name
        ((FollowerNode) near.node()).reportCondition(BuildInstances.one("near", 0, Set.of("a"), List.of()));
        ((FollowerNode) far.node()).reportCondition(BuildInstances.one("far", 0, Set.of("a", "b"), List.of()));
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(member.fleet().followers().outdated())
                .isEqualTo(new OutdatedInstances(2, new TreeMap<>(Map.of("a", 2L, "b", 1L)))));
        await().atMost(ONE_MINUTE).until(member.fleet().knownApplications()::hasOtherBuilds);

        // when one has the new value and the other stops, then none is left
        ((FollowerNode) near.node()).reportCondition(BuildInstances.one("near", 0, Set.of(), List.of()));
        nodes.remove(far);
        far.close();
        await().atMost(ONE_MINUTE).until(() -> member.fleet().followers().outdated().equals(OutdatedInstances.NONE));
    }

    @Test
    void anApplicationThatDoesNotAnswerDelaysOneWriteOnly() {
        // given a member that waits only a second for an answer, and an application that never answers
        nodes.pop().close();
        limits = TimeLimits.PRODUCTION;
        startMember();
        runs(follow(memberPort, Map.of("peer.secret", SECRET)), "orders", values -> new CompletableFuture<>());
        awaitFollowers("orders");

        // when there are writes, then all are done
        write(member, "limit", "1", false);
        write(member, "limit", "2", false);
        write(member, "limit", "3", true);

        // and report who has not checked them, although only the first one has asked
        assertThat(unchecked).containsExactly("orders", "orders", "orders");
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(asked).containsExactly("orders limit"));
    }

    @Test
    void anotherInstanceAnswersForOneThatStops() {
        // given two instances of an application, of which the one that is asked first stops
        EmbeddedNode first = follow(memberPort, Map.of("peer.secret", SECRET));
        EmbeddedNode second = follow(memberPort, Map.of("peer.secret", SECRET));
        AtomicBoolean isFirst = new AtomicBoolean(true);
        for (EmbeddedNode instance : List.of(first, second)) {
            runs(instance, "orders", values -> {
                if (!isFirst.getAndSet(false)) {
                    return numbers(values);
                }
                nodes.remove(instance);
                var _ = CompletableFuture.runAsync(instance::close);
                return new CompletableFuture<>();
            });
        }
        awaitFollowers("orders");
        await().atMost(ONE_MINUTE).until(() -> member.fleet().followers().instances().toCompletableFuture().join().builds()
                .getOrDefault(new ApplicationBuild("orders", "1"), BuildInstances.of(1, 0)).count() == 2);

        // then the other one checks the value
        assertThat(rejection(member, "limit", "many", false).message()).contains("orders");
        assertThat(asked).containsExactly("orders limit", "orders limit");
        assertThat(unchecked).isEmpty();
    }

    @Test
    void anApplicationCanNotRejectEverything() {
        // given an application that rejects all values
        runs(follow(memberPort, Map.of("follow-token", SharedFollowerToken.of(SECRET).text())), "orders",
                values -> CompletableFuture.completedFuture(List.of(ReasonCode.INVALID_VALUE.of("no").at("limit"))));
        awaitFollowers("orders");

        // when it has rejected ten writes, then the caller can overrule it
        for (int i = 0; i < 10; i++) {
            rejection(member, "limit", "5", true);
            rejection(member, "limit", "5", false);
        }
        assertThat(rejections(member, "limit", "5", false)).extracting(it -> it.reason().code())
                .containsExactly("invalid-value", "check-may-be-faulty");
        write(member, "limit", "5", write -> write.choosing(Map.of(WriteRule.CHECKED, WriteRule.Choice.ACCEPT)));
        assertThat(unchecked).containsExactly("orders");
    }

    @Test
    void aWriteThroughAFollowerIsCheckedByTheApplicationOfTheMembersToo() {
        // given a follower with another application
        EmbeddedNode follower = follow(memberPort, Map.of("follow-token", SharedFollowerToken.of(SECRET).text()));
        runs(follower, "orders", OtherApplicationsTest::numbers);
        awaitFollowers("orders");

        // then its writes are rejected without details of "shop"
        for (boolean isDryRun : List.of(false, true)) {
            assertThat(rejections(follower, "orders.limit", "many", isDryRun)).containsExactlyElementsOf(
                    Stream.of("orders", "shop").map(application -> new CodedReason("rejected-by-application",
                            Map.of("application", application, "forwarded", "true", "property", "orders.limit"),
                            "is rejected: orders.limit can't be used by the application " + application).at("write")).toList());
        }
        write(follower, "orders.limit", "5", false);

        // when the application of the member does not answer, then the follower reports this
        runs(member, "shop", values -> CompletableFuture.failedFuture(new IllegalStateException("it starts")));
        write(follower, "orders.limit", "6", false);
        write(follower, "orders.limit", "7", true);
        assertThat(unchecked).containsExactly("shop", "shop");
    }

    @Test
    void aFollowerCanNotWriteWhatItsApplicationRejectsHoweverOftenItTries() {
        // given a follower that may write the names of its application
        EmbeddedNode follower = follow(memberPort, Map.of("follow-token", SharedFollowerToken.of(SECRET).text()));
        runs(follower, "orders", OtherApplicationsTest::numbers);
        runs(member, "shop", values -> CompletableFuture.completedFuture(List.of()));
        awaitFollowers("orders");

        // then the limit of ten rejections does not hold for them
        for (int i = 0; i < 12; i++) {
            assertThat(rejection(follower, "%orders.limit", "many", false).message()).contains("application orders");
        }
    }

    @Test
    void aRejectionWithoutACodeKeepsItsText() {
        // given an application that answers without a code
        EmbeddedNode follower = follow(memberPort, Map.of("follow-token", SharedFollowerToken.of(SECRET).text()));
        runs(follower, "orders",
                values -> CompletableFuture.completedFuture(List.of(ReasonCode.UNSPECIFIED.of("is odd").at("limit"))));
        awaitFollowers("orders");

        // then its rejection has the general code, and so has one for which the member sends only a text
        assertThat(rejection(member, "limit", "5", false).reason()).isEqualTo(new CodedReason("unspecified",
                Map.of("application", "orders"), "can't be used by the application orders: it is odd"));
        assertThat(rejection(follower, "limit", "5", false).reason()).satisfies(reason -> {
            assertThat(reason.code()).isEqualTo("rejected-by-member");
            assertThat(reason.message()).startsWith("is rejected: followers may not write limit");
        });
    }

    @Test
    void aListThatIgnoresTheProfileOfAGlobIsReported() {
        try (Logged log = Logged.forOperators()) {
            follow(memberPort, Map.of("peer.secret", SECRET, "names.approval", "fee,%orders.*", "names.trial", "fee",
                    "names.protected", "!%orders.kafka.*", "names.application-trial", "%orders.*"));

            assertThat(log.messages()).filteredOn(it -> it.contains("RAFTCFG05207")).satisfiesExactly(
                    it -> assertThat(it).contains("names.approval has %orders.*,", "names.application-approval"),
                    it -> assertThat(it).contains("names.protected has !%orders.kafka.*,"));
        }
    }

    /** Accepts numbers only. */
    private static CompletionStage<List<CodedViolation>> numbers(Transaction values) {
        return CompletableFuture.completedFuture(values.changes().stream()
                .filter(it -> !String.valueOf(it.value()).matches("[0-9]+"))
                .map(it -> ReasonCode.WRONG_TYPE.of("a number", "OrdersConfig", "int").at(it.name())).toList());
    }

    private void awaitFollowers(String... applications) {
        await().atMost(ONE_MINUTE)
                .untilAsserted(() -> assertThat(member.fleet().followers().builds()).extracting(ApplicationBuild::application)
                        .containsExactly(applications));
    }

    private void runs(EmbeddedNode node, String name, Function<Transaction, CompletionStage<List<CodedViolation>>> problems) {
        node.fleet().runs(new CheckingValues() {
            @Override
            public ApplicationBuild build() {
                return new ApplicationBuild(name, "1");
            }

            @Override
            public CompletionStage<List<CodedViolation>> problems(Transaction values) {
                values.changes().forEach(it -> asked.add(name + " " + it.name()));
                return problems.apply(values);
            }
        });
    }

    private CodedViolation rejection(EmbeddedNode through, String name, String value, boolean isDryRun) {
        return rejections(through, name, value, isDryRun).getFirst();
    }

    private List<CodedViolation> rejections(EmbeddedNode through, String name, String value, boolean isDryRun) {
        return RejectedWrite.refusalsIn(catchThrowableOfType(RejectedWrite.class, () -> write(through, name, value, isDryRun)));
    }

    private void write(EmbeddedNode through, String name, String value, boolean isDryRun) {
        write(through, name, value, write -> write.with(Write.Option.DRY_RUN, isDryRun));
    }

    private void write(EmbeddedNode through, String name, String value, UnaryOperator<Write> options) {
        WriteValidator validator = new WriteValidator(through.settings().writeLimits(),
                (any, other) -> List.of(), through.encryption());
        ConfigClient client = new ConfigClient(through.fleet(), validator,
                new QuarkusCallingThread(OtherApplicationsTest.class.getClassLoader(), "test", through.times(), through.node()),
                1);
        Transaction transaction = new Transaction("test", null, null,
                List.of(new Transaction.Change(name, value, Expectation.none())));
        unchecked.addAll(client.write(options.apply(TestWrites.change(transaction, TIMEOUT))).await()
                .indefinitely().checkResults().unchecked());
    }

    private EmbeddedNode follow(int port, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("follow", "127.0.0.1:" + port);
        all.put("node-id", "follower");
        return start(all);
    }

    private EmbeddedNode start(Map<String, String> settings) {
        EmbeddedNode node = StartSequence.startNode(TestSettings.patient(LaunchMode.TEST, settings, limits));
        nodes.push(node);
        return node;
    }
}
