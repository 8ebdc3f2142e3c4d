package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.SecretCredentials;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedReader;
import io.quarkiverse.raftconfig.fleet.checks.model.OverriddenNames;
import io.quarkiverse.raftconfig.fleet.checks.model.UsedNames;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.fleet.followers.wire.FeedSettings;
import io.quarkiverse.raftconfig.fleet.followers.wire.TcpFeedTransport;
import io.quarkiverse.raftconfig.fleet.restarts.Departure;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.raft.NodeId;

/** The first page of a large store. The followers run in this process, each with its own connection. */
@Tag("browser")
class ConsoleManyApplicationsIT {
    private static final int APPLICATIONS = 200;
    private static final String MARKUP = "<img src=x class=injected>";

    @RegisterExtension
    static final SharedStore STORE = new SharedStore(1);

    private final VertxLoop loop = new VertxLoop("followers");
    private final ExecutorService lane = Executors.newSingleThreadExecutor();
    private final List<FollowerNode> followers = new ArrayList<>();
    /** The applications that have got a question. */
    private final Set<String> asked = ConcurrentHashMap.newKeySet();

    @AfterEach
    void stopTheFollowers() {
        followers.forEach(follower -> follower.stop(60_000).toCompletableFuture().join());
        loop.close();
        lane.shutdown();
    }

    @Test
    void twoHundredAreShownWithFewRequestsAndNoneIsAsked() {
        // given applications with ten properties each
        for (int number = 0; number < APPLICATIONS; number++) {
            List<String> fields = new ArrayList<>();
            for (int property = 0; property < 10; property++) {
                fields.add("\"%service-" + number + ".setting-" + property + "\": \"1\"");
            }
            STORE.request("bob", "PATCH", "properties", "{" + String.join(",", fields) + "}", "application/merge-patch+json");
        }
        for (int number = 0; number < APPLICATIONS; number++) {
            follow(new ApplicationBuild("service-" + number, "0123456789ab", List.of("service-" + number, "prod")));
        }
        await().atMost(Cluster.START_TIMEOUT)
                .until(() -> STORE.request("alice", "GET", "applications").path("applications").size() > APPLICATIONS);

        // when a user with an empty cache opens the console
        Visitor alice = STORE.visitor("alice");
        List<String> requests = new ArrayList<>();
        alice.page().onRequest(request -> requests.add(request.url()));
        long start = System.nanoTime();
        alice.open("").find(".applications a", "service-199").waitFor();
        System.out.println("The first page took " + Duration.ofNanos(System.nanoTime() - start));

        // then the page needs no request for each application, and only one that the user chooses is asked
        Assertions.assertThat(requests).filteredOn(url -> url.contains("/v1/")).isNotEmpty()
                .hasSizeLessThan(APPLICATIONS / 2);
        Assertions.assertThat(asked).isEmpty();
        alice.find(".applications a", "service-199").click();
        alice.sees("service-199 has not answered");
        Assertions.assertThat(asked).containsExactly("service-199");
    }

    @Test
    void whatAFollowerReportsStaysText() {
        FailedReader failed = new FailedReader("bean" + MARKUP, "reason" + MARKUP);
        // A failure names its build only if there are several.
        follow(new ApplicationBuild("name" + MARKUP, "another", List.of("prod")));
        follow(new ApplicationBuild("name" + MARKUP, "<b>build</b>", List.of("prod")))
                .reportCondition(BuildInstances.one("node" + MARKUP, 0, List.of("old" + MARKUP), List.of(failed))
                        .with(Map.of(failed, List.of("rejected" + MARKUP)), Map.of("started" + MARKUP, "values" + MARKUP)));

        Visitor alice = STORE.visitor("alice").open("");

        List.of("name", "bean", "reason", "node", "old", "rejected", "started", "values")
                .forEach(text -> alice.sees(text + MARKUP));
        alice.sees("<b>build</b>");
        assertThat(alice.page().locator(".injected")).hasCount(0);
        assertThat(alice.find(".applications li", MARKUP)).containsText("2 instances in 2 builds");
        alice.find(".applications a", MARKUP).click();
        assertThat(alice.page().locator("#application")).hasValue("name" + MARKUP);
        assertThat(alice.page().locator(".injected")).hasCount(0);
    }

    @Test
    void aValueThatOnlyACanaryNoLongerReadsIsNamed() {
        // given two builds, of which the new one has dropped a property
        STORE.put("bob", "%tix.fee", "1");
        STORE.put("bob", "%tix.title", "Tix");
        follow(new ApplicationBuild("tix", "old", List.of("tix", "prod"))).reportConstraints(using("fee", "title"));
        follow(new ApplicationBuild("tix", "new", List.of("tix", "prod"))).reportConstraints(using("title"));

        Visitor alice = STORE.visitor("alice").open("#/applications/tix/overview");

        assertThat(alice.find(".unread", "but another build does")).containsText("new-prod");
        assertThat(alice.find(".unread", "but another build does").locator("a")).hasText(new String[] { "%tix.fee" });
    }

    @Test
    void theHealthOfAnEarlierVersionIsUnknown() {
        follow(new ApplicationBuild("legacy", "legacy-1", List.of("legacy", "prod")));

        Visitor alice = STORE.visitor("alice").open("#/applications/legacy/overview");

        assertThat(alice.find(".instances li", "legacy-1")).containsText("unknown: it has an earlier version");
    }

    private static BuildConstraints using(String... names) {
        return new BuildConstraints(new TreeMap<>(), new TreeSet<>(), UsedNames.of(Stream.of(names), Stream.empty()),
                OverriddenNames.NONE);
    }

    private FollowerNode follow(ApplicationBuild build) {
        NodeId id = new NodeId("follower-" + followers.size());
        TcpFeedTransport transport = new TcpFeedTransport(loop, FeedSettings.of("127.0.0.1", 0, 1, TimeLimits.PRODUCTION),
                new PeerSecurity(SecretCredentials.withFollowers(STORE.secret(), null, id), false), id);
        Random random = new Random();
        FollowerNode follower = new FollowerNode(id, new FollowerNode.Ports(loop, new NodeExecutors(lane, lane, lane, () -> {
        }), transport, FollowerNode.Keeper.NONE, new WorkTimeMetrics()), 0, random);
        followers.add(follower);
        follower.start(null, STORE.addresses(), null, random);
        follower.firstState().toCompletableFuture().join();
        follower.runs(new Counted(build, asked));
        return follower;
    }

    /** Notes that it was asked, and answers as an earlier version does. */
    private record Counted(ApplicationBuild build, Set<String> asked) implements QueryableApplication {
        @Override
        public CompletionStage<FeedResponse.Checked> evaluate(CheckRequest checkRequest, long timeoutMillis) {
            asked.add(build.application());
            return CompletableFuture.completedFuture(new FeedResponse.Checked(List.of()));
        }

        @Override
        public CompletionStage<List<Instance>> answer(FeedRequest.RollCall call, long timeoutMillis) {
            asked.add(build.application());
            return CompletableFuture.completedFuture(List.of(new Instance(build.hashCode() | 1, build.schema(), build, false,
                    Instance.Support.SUPERVISED, Instance.Health.READY, 0, List.of(), Departure.Stage.STAYING, 0, null)));
        }
    }
}
