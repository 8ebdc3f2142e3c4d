package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.cluster.node.VirtualCluster;
import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.fleet.followers.FeedTiming;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.it.combinations.Combination.Name;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode.Deployment;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkiverse.raftconfig.sim.PreviousRelease;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.sim.VirtualTime;
import io.smallrye.mutiny.Uni;

/**
 * Members that run the application {@code shop}, and followers, in virtual time. The shop declares each {@link Name} as text,
 * the application {@code orders} as a number. All nodes have the key for secrets.
 */
final class Installation {
    /** The value of each name in {@code application.properties}. */
    static final String DEPLOYED_VALUE = "0";
    private static final String OTHER_NAME = "shop.Bank/mp-rest/readTimeout";

    /** The shop injects it, and does not start without a value. The application {@code orders} does not know it. */
    static final String REQUIRED = "shop.name";

    /** Long past, so that a write fails if it reads the real clock. Within a second, because plans have whole seconds. */
    private static final Instant BEGIN = Instant.parse("2020-01-01T00:00:00.700Z");
    private static final long TIMEOUT_MILLIS = 5_000;
    /** Nodes learn within this time which applications run on the others. */
    private static final long SETTLE_MILLIS = 200;

    private final VirtualCluster cluster;
    private final Safeguard safeguard;
    private final VirtualFeed feed;
    private final SimLoop clock;
    private final long wallOffsetMillis;
    private final Map<String, WiredNode> nodes = new TreeMap<>();
    private final NodeId leader;
    private int linearizableReads;
    private boolean isShopLive = true;
    private @Nullable List<String> protectedOnMembers;
    private Map<String, String> settingsOfShop = Map.of();
    private Consumer<WiredNode> onStart = node -> {
    };

    /** Three members. */
    Installation(Safeguard safeguard) {
        this(3, safeguard, BEGIN);
    }

    Installation(int members, Safeguard safeguard, Instant now) {
        this(new VirtualCluster(members, members), members, safeguard, now);
    }

    /** Three members of the previous release, whose feature level stores no causes. */
    static Installation withoutStoredCauses() {
        return new Installation(new VirtualCluster(3, 3).ofPreviousRelease(PreviousRelease.WITH_MARKS), 3, Safeguard.DIRECT,
                BEGIN);
    }

    private Installation(VirtualCluster cluster, int members, Safeguard safeguard, Instant now) {
        this.cluster = cluster;
        this.safeguard = safeguard;
        this.feed = new VirtualFeed(time());
        this.wallOffsetMillis = now.toEpochMilli() - new SimLoop(time()).wallClockMillis();
        this.clock = newLoop();
        cluster.times().recordWith((work, detail, nanos) -> linearizableReads += work == WorkTimeMetrics.Work.READ ? 1 : 0);
        List<NodeId> founders = IntStream.rangeClosed(1, members).mapToObj(VirtualCluster::id).toList();
        start(founders);
        this.leader = cluster.leader();
        get(leader().serve(feed, List.of("shop.", "%prod.shop.", "%orders.")));
    }

    /** An empty cluster of one with the same settings. Its time begins now, and passes independently. */
    Installation emptyOne() {
        return new Installation(1, safeguard, now());
    }

    void restore(byte[] backup) {
        json(leader(), new Exchange("POST", "restore").query("timeout", "60s").body("application/octet-stream", backup));
    }

    /** As {@code POST /secrets/encrypt} does if it finds clear text. */
    void dropHistory() {
        Transaction.Stamp stamp = Transaction.Stamp.NONE.keeping(HistoryLimits.NOTHING);
        get(leader().node().propose(new Transaction(stamp, "", null, "drop after " + revision(), List.of()), TIMEOUT_MILLIS));
    }

    /** With the wall clock of all nodes. */
    SimLoop newLoop() {
        SimLoop loop = new SimLoop(time());
        loop.jumpWall(wallOffsetMillis);
        return loop;
    }

    private void start(List<NodeId> members) {
        for (NodeId id : members) {
            cluster.start(id);
            cluster.loop(id).jumpWall(wallOffsetMillis);
            nodes.put(id.value(), new WiredNode(cluster.fleet(id), cluster.loop(id), shop()));
        }
        cluster.awaitLeader();
        time().passMillis(SETTLE_MILLIS);
        members.forEach(id -> onStart.accept(node(id.value())));
    }

    /** A follower that runs the shop too. */
    WiredNode startShopFollower() {
        return follow(shop());
    }

    /** The second application, as a follower. */
    WiredNode startOrders(PropertyDeclaration... more) {
        return follow(deployment("orders", Integer.class, List.of(more)));
    }

    /** @param file its {@code config/application.properties} */
    WiredNode startOrdersMounting(Map<String, String> file) {
        return follow(deployment("orders", Integer.class, List.of()).mounting(file));
    }

    /** The second application, as a follower of {@code member}, which must not be the first leader. */
    WiredNode startOrdersAt(WiredNode member) {
        VirtualFeed port = new VirtualFeed(time());
        get(member.serve(port, List.of()));
        return follow(deployment("orders", Integer.class, List.of()), port, null);
    }

    /** A follower without {@code quarkus.raft-config.application}. */
    WiredNode startWithoutName(PropertyDeclaration... declared) {
        return follow(new Deployment("", List.of(declared), Map.of(), List.of(), List.of(), null));
    }

    /** A third application, with the shared token. */
    WiredNode startBilling() {
        return follow(deployment("billing", Integer.class, List.of()));
    }

    /** @param sent gets all that the member sends to it */
    WiredNode startOrdersWithItsToken(Consumer<byte[]> sent) {
        ApplicationToken token = ApplicationToken
                .parse(json(leader(), new Exchange("POST", "applications/orders/tokens")).get("token").textValue());
        return follow(deployment("orders", Integer.class, List.of()), feed.withToken(token.key(), sent), token);
    }

    /** As {@link #startOrdersWithItsToken}, with a token that its owner has made. */
    WiredNode startOrdersWithTokenOfOwner(Consumer<byte[]> sent) {
        ApplicationToken token = ApplicationToken.parse(
                get(leader().client().createToken("orders", List.of("prod"), false, "ann", null, Duration.ofSeconds(5)))
                        .text());
        return follow(deployment("orders", Integer.class, List.of()), feed.withToken(token.key(), sent), token);
    }

    /**
     * Any application, as a follower that declares {@code names} as text.
     *
     * @param file its {@code config/application.properties}
     */
    WiredNode start(String application, List<String> names, boolean hasOwnToken, Map<String, String> file) {
        ApplicationToken token = !hasOwnToken ? null
                : ApplicationToken.parse(json(leader(), new Exchange("POST", "applications/" + application + "/tokens"))
                        .get("token").textValue());
        List<PropertyDeclaration> declared = names.stream().map(it -> declaration(it, String.class, application)).toList();
        return follow(new Deployment(application, declared, Map.of(), List.of(), List.of(), null).mounting(file),
                feed.withToken(token == null ? null : token.key(), bytes -> {
                }), token);
    }

    /** @param follower has a token, or is from {@link #start(String, List, boolean, Map)} */
    void stop(WiredNode follower) {
        get(((FollowerNode) follower.node()).stop(TIMEOUT_MILLIS));
        nodes.remove(follower.id());
        time().passMillis(SETTLE_MILLIS);
    }

    /** As {@link VirtualCluster#rejectTasks}. Returns a pool of an application that rejects tasks in the same way. */
    Executor rejectTasks(BooleanSupplier when) {
        cluster.rejectTasks(when);
        return cluster.rejecting(clock::execute);
    }

    /** As {@link VirtualCluster#hangDisk}. */
    Runnable hangDisk(WiredNode member) {
        return cluster.hangDisk(new NodeId(member.id()));
    }

    void crash(WiredNode member) {
        cluster.crash(new NodeId(member.id()));
    }

    private WiredNode follow(Deployment deployment) {
        return follow(deployment, feed, null);
    }

    private WiredNode follow(Deployment deployment, FeedTransport transport, @Nullable ApplicationToken token) {
        SimLoop loop = newLoop();
        NodeExecutors executors = cluster
                .withWorkers(new NodeExecutors(loop::execute, loop::execute, loop::execute, loop::kill));
        SplittableRandom random = new SplittableRandom(nodes.size());
        FollowerNode follower = new FollowerNode(
                new NodeId((deployment.name().isEmpty() ? "unnamed" : deployment.name()) + "-follower"),
                new FollowerNode.Ports(loop, executors, transport, FollowerNode.Keeper.NONE, cluster.times()), 0, null,
                token == null ? null : token.scope(), random);
        follower.start(null, List.of(leader + ":7431"), null, random);
        WiredNode node = token == null ? new WiredNode(follower, loop, deployment)
                : new WiredNode(follower, loop, deployment, new Keyring(null, List.of(token.secretsKey())));
        nodes.put(node.id(), node);
        get(follower.caughtUp());
        time().passMillis(FeedTiming.ALIVE_MILLIS + SETTLE_MILLIS);
        onStart.accept(node);
        return node;
    }

    /** With the list by element among its defaults, as a YAML file has it. */
    WiredNode startOrdersWithList(String name, List<String> elements) {
        return follow(new Deployment("orders",
                List.of(new PropertyDeclaration(name, ValueType.of(List.class.getName(), ValueType.of(String.class)), false,
                        true,
                        "orders", "field", false, null, List.of())),
                IntStream.range(0, elements.size()).boxed().collect(Collectors.toMap(i -> name + "[" + i + "]", elements::get)),
                List.of(), List.of(), null));
    }

    Deployment shop() {
        return deployment("shop", String.class,
                List.of(new PropertyDeclaration(REQUIRED, ValueType.of(String.class), false, true, "shop",
                        "name", false, null, List.of(), null, true, Set.of(DeclarationTrait.INJECTED))))
                .with(settingsOfShop);
    }

    private Deployment deployment(String application, Class<?> type, List<PropertyDeclaration> more) {
        List<String> names = Stream.of(Name.values()).map(Name::read).toList();
        List<String> listed = List.of("shop.*", "*.max-size");
        boolean isLive = isShopLive || !application.equals("shop");
        return new Deployment(application,
                Stream.concat(more.stream(),
                        Stream.concat(names.stream(), Stream.of(OTHER_NAME))
                                .filter(it -> Name.OWN_OF_FOLLOWER.isReadOn(application)
                                        || !it.equals(Name.OWN_OF_FOLLOWER.read()))
                                .map(it -> declaration(it, type, application))
                                .filter(it -> isLive || !it.has(DeclarationTrait.SETTING)))
                        .toList(),
                names.stream().collect(Collectors.toMap(it -> it, it -> DEPLOYED_VALUE)),
                safeguard == Safeguard.TRIED ? listed : List.of(), safeguard == Safeguard.APPROVED ? listed : List.of(),
                isLive ? null : protectedOnMembers);
    }

    private static PropertyDeclaration declaration(String name, Class<?> type, String application) {
        boolean isOfPool = name.equals(Name.OWN_OF_FOLLOWER.read());
        PropertyDeclaration declared = new PropertyDeclaration(name.replace("[1]", "[*]"), ValueType.of(type), false, true,
                application,
                isOfPool ? "pool" : "field",
                false, null, List.of());
        return isOfPool || name.equals(Name.OF_REST_CLIENT.written) || name.equals(OTHER_NAME)
                ? declared.with(DeclarationTrait.SETTING)
                : declared;
    }

    /** Kills and starts the members that don't lead, one by one. The first has only its log, the second a snapshot. */
    void restartOthers() {
        List<NodeId> others = others();
        get(cluster.node(others.get(1)).takeSnapshot(TIMEOUT_MILLIS));
        for (NodeId id : others) {
            cluster.crash(id);
            start(List.of(id));
        }
    }

    /** Kills all members, and starts them. The followers have no source afterwards. */
    void restartAll() {
        List<NodeId> members = cluster.running();
        members.forEach(cluster::crash);
        nodes.clear();
        start(members);
    }

    /** Starts all members again with a build of the shop that has no {@code quarkus.raft-config.live}. */
    void restartWithoutLive(@Nullable List<String> protectedNames) {
        isShopLive = false;
        protectedOnMembers = protectedNames;
        restartAll();
        get(leader().serve(feed, List.of("quarkus.")));
    }

    /** Starts all members again with {@code checks.unchecked=reject}. */
    void restartRejectingUnchecked() {
        settingsOfShop = Map.of("checks.unchecked", "reject");
        restartAll();
        get(leader().serve(feed, List.of("shop.", "%orders.")));
    }

    /** Calls {@code listener} with each node that runs, and with each that has started later. */
    void forEachStart(Consumer<WiredNode> listener) {
        nodes.values().forEach(listener);
        onStart = listener;
    }

    List<WiredNode> nodes() {
        return List.copyOf(nodes.values());
    }

    WiredNode node(String id) {
        return Objects.requireNonNull(nodes.get(id), id);
    }

    /** The first leader, which serves the followers. */
    WiredNode leader() {
        return node(leader.value());
    }

    /** A member that does not lead. */
    WiredNode member() {
        return node(others().getFirst().value());
    }

    private List<NodeId> others() {
        return cluster.running().stream().filter(it -> !it.equals(leader)).toList();
    }

    /** How many all nodes have made. That of a follower counts twice, because its member makes one for it. */
    int linearizableReads() {
        return linearizableReads;
    }

    VirtualTime time() {
        return cluster.time();
    }

    /** By the wall clock of all nodes. */
    Instant now() {
        return Instant.ofEpochMilli(clock.wallClockMillis());
    }

    void passUntil(Instant moment) {
        time().passMillis(Math.max(0, moment.toEpochMilli() - clock.wallClockMillis()));
    }

    /** Lets time pass until there is a result. */
    <T> T get(CompletionStage<T> stage) {
        return cluster.get(stage);
    }

    <T> T get(Uni<T> uni) {
        return get(uni.subscribeAsCompletionStage());
    }

    Answer send(WiredNode to, Exchange request) {
        return get(request.send(to.api(), time()).answer());
    }

    /** The body of a response that must be a success. */
    JsonNode json(WiredNode from, Exchange request) {
        Answer answer = send(from, request);
        assertThat(answer.isSuccess()).as("%s at %s: %s", request, from.id(), answer).isTrue();
        return answer.json();
    }

    /** Of the store, by a linearizable read. */
    long revision() {
        return json(leader(), Exchange.get("properties")).get("revision").longValue();
    }

    /** What the history says about plans, such as {@code MADE END shop.limit}. The newest revision is the first. */
    List<String> planEvents() {
        List<String> events = new ArrayList<>();
        for (JsonNode revision : json(leader(), Exchange.get("revisions")).get("revisions")) {
            revision.path("plans").forEach(it -> events
                    .add(it.get("event").textValue() + " " + it.get("kind").textValue() + " " + it.get("name").textValue()));
        }
        return events;
    }
}
