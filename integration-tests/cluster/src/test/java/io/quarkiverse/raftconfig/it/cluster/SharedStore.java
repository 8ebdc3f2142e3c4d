package io.quarkiverse.raftconfig.it.cluster;

import static io.quarkiverse.raftconfig.it.cluster.Operator.accepted;
import static io.quarkiverse.raftconfig.it.cluster.Operator.soon;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Two members of the shop, and three applications that follow them. Each of these has a client {@code bank} and a default pool.
 *
 * <pre>
 * orders    two instances, and one of a build in which door.sign is a number
 * billing   one instance, and one with the profile "small", a pool of 2 instead of 4, and till.credit in its environment
 * reports   one instance, with a parent profile instead of a name
 * </pre>
 */
final class SharedStore implements AutoCloseable {
    static final String SETTING = "quarkus.raft-config.";
    /** How responses call {@link #reports}: by its {@code quarkus.application.name}. */
    static final String REPORTS = "quarkus-raft-config-it-live";

    final List<Replica> orders;
    final Replica nextOrders;
    final List<Replica> billing;
    final Replica reports;
    final List<Operator> operators;

    private final Path app = Path.of(ThreeReplicas.required("cluster.live"));
    private final Cluster cluster;
    private final Followers followers;

    SharedStore(Path directory) throws IOException {
        cluster = Cluster.of(ThreeReplicas.app(), directory, LongLimits.JVM_WITH_EXPIRING_LIMITS, 2);
        cluster.replicas().forEach(it -> it.set(SETTING + "followers.settings", "true"));
        operators = cluster.replicas().stream().map(Operator::new).toList();
        followers = new Followers(cluster, directory, LongLimits.JVM_WITH_EXPIRING_LIMITS);

        nextOrders = follower("orders", "orders-next", 1);
        nextOrders.useApp(followers.withNumberAs("door.sign", app));
        orders = List.of(follower("orders", "orders-1", 0), follower("orders", "orders-2", 1), nextOrders);
        orders.forEach(it -> deploy(it, "%prod.hours.opens=5"));

        Replica small = follower("billing", "billing-small", 1);
        small.set("quarkus.profile", "prod,small");
        small.set("TILL_CREDIT", "424242");
        deploy(small, "%small.quarkus.datasource.jdbc.max-size=2");
        billing = List.of(follower("billing", "billing-1", 0), small);

        reports = follower("reports", "reports-1", 1);
        reports.unset(SETTING + "application");
        reports.set("quarkus.config.profile.parent", "reports");
    }

    private Replica follower(String application, String id, int member) {
        Replica follower = followers.make(id, List.of(cluster.replicas().get(member)));
        follower.useApp(app);
        follower.set(SETTING + "application", application);
        return follower;
    }

    private static void deploy(Replica follower, String property) {
        follower.writeFile("deployed.properties", "config_ordinal=260\n" + property);
        follower.set("quarkus.config.locations", "deployed.properties");
    }

    List<Replica> instances() {
        return Stream.of(orders, billing, List.of(reports)).flatMap(List::stream).toList();
    }

    void start() {
        cluster.start();
        instances().forEach(Replica::start);
        // Twice as many processes as in a cluster start at once.
        instances().forEach(it -> it.awaitReady(Cluster.START_TIMEOUT.multipliedBy(2)));
    }

    /** Starts the application {@code faulty}, which rejects each text as {@code shop.banner}. It follows the second member. */
    Replica startFaulty() throws IOException {
        Replica faulty = follower("faulty", "faulty-1", 1);
        faulty.useApp(followers.withNumberAsBanner());
        faulty.start();
        faulty.awaitReady(Cluster.START_TIMEOUT);
        return faulty;
    }

    /** Removes all properties, and waits until each member gets answers from all builds. */
    void reset() {
        Operator first = operators.get(0);
        List<String> names = first.get("properties").path("properties").findValuesAsText("name");
        if (!names.isEmpty()) {
            accepted(first.patch("await=applied", names.toArray(String[]::new)));
        }
        for (Operator operator : operators) {
            soon().until(() -> operator.application("orders").path("instances").asInt() == orders.size()
                    && operator.application("billing").path("instances").asInt() == billing.size());
            List.of("orders", "billing", "reports").forEach(it -> operator.usage("%" + it + ".hours.opens=8"));
        }
    }

    @Override
    public void close() {
        followers.close();
        cluster.close();
    }
}
