package io.quarkiverse.raftconfig.benchmarks;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyCheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyUsage;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Percentiles;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/**
 * How long a write takes in a store of many applications, each with two builds. The followers run in this process, and accept
 * each value at once: real ones check it at the same time, each on its own machine.
 */
final class ApplicationsLoad {
    private static final int INSTANCES = 5;
    private static final int WRITES = 20;
    private static final int ROUNDS = 2;
    private static final String OWN = "%25app-0.load.own";
    private static final String SHARED = "load.shared";

    private final Cluster cluster;
    private final PrintStream out;
    private final List<FollowerNode> nodes = new ArrayList<>();

    record Accepting(ApplicationBuild build) implements QueryableApplication {
        private static final PropertyCheckResult USED = new PropertyCheckResult(
                new PropertyUsage(ChangeEffect.LIVE, List.of(), List.of(), null, null), false, null,
                null,
                false, List.of());

        @Override
        public CompletionStage<FeedResponse.Checked> evaluate(CheckRequest checkRequest, long timeoutMillis) {
            SortedMap<String, PropertyCheckResult> propertyResults = new TreeMap<>();
            checkRequest.names().forEach(name -> propertyResults.put(name, USED));
            return CompletableFuture
                    .completedFuture(new FeedResponse.Checked(List.of(), new CheckResult(true, propertyResults), null));
        }
    }

    ApplicationsLoad(Cluster cluster, PrintStream out) {
        this.cluster = cluster;
        this.out = out;
    }

    void measure(int applications) {
        List<String> addresses = cluster.replicas().stream().map(Load::serveFollowers).toList();
        cluster.start();
        Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
        ManyFollowers followers = new ManyFollowers(leader.setting("quarkus.raft-config.peer.secret"), addresses, shown -> {
        });
        try {
            grow(followers, INSTANCES);
            spreadOver(1, leader);
            // Until the code of a write is compiled.
            IntStream.range(0, 1_000).forEach(count -> write(leader, OWN));
            measure(1, leader);
            grow(followers, applications * INSTANCES);
            for (int round = 0; round < ROUNDS; round++) {
                measure(1, leader);
                measure(applications, leader);
            }
        } finally {
            followers.stop();
        }
    }

    /** A few at a time, because one thread computes all their handshakes. */
    private void grow(ManyFollowers followers, int count) {
        while (nodes.size() < count) {
            nodes.add(followers.start(nodes.size(), false));
            nodes.get(Math.max(0, nodes.size() - 20)).firstState().toCompletableFuture().join();
        }
    }

    private void spreadOver(int applications, Replica leader) {
        for (int i = 0; i < nodes.size(); i++) {
            String name = "app-" + i % applications;
            nodes.get(i)
                    .runs(new Accepting(new ApplicationBuild(name, "build-" + i / applications % 2, List.of(name, "prod"))));
        }
        Awaitility.await().atMost(Cluster.START_TIMEOUT).pollInterval(Duration.ofSeconds(2)).until(() -> {
            JsonNode response = write(leader, SHARED + "?dryRun=true");
            return response.path("usedBy").size() == applications && !response.has("unchecked");
        });
    }

    /** Each write begins when all followers have the one before it. */
    private void measure(int applications, Replica leader) {
        spreadOver(applications, leader);
        for (String name : List.of(OWN, SHARED)) {
            List<Duration> times = new ArrayList<>();
            int unchecked = 0;
            for (int i = 0; i < WRITES; i++) {
                long begun = System.nanoTime();
                JsonNode response = write(leader, name);
                times.add(Duration.ofNanos(System.nanoTime() - begun));
                unchecked += response.has("unchecked") ? 1 : 0;
                long revision = response.get("revision").asLong();
                Awaitility.await().atMost(Cluster.START_TIMEOUT)
                        .until(() -> nodes.stream().allMatch(node -> node.state().revision() >= revision));
            }
            out.printf(Locale.ROOT, "%4d applications, %4d followers, %-13s %s, %d not checked by all%n", applications,
                    nodes.size(),
                    name.equals(OWN) ? "an own name" : "a shared name", new Percentiles(times), unchecked);
        }
    }

    private static JsonNode write(Replica member, String nameAndQuery) {
        return member.ask(Cluster.START_TIMEOUT, "PUT", "/raft-config/v1/properties/" + nameAndQuery, "1").json();
    }
}
