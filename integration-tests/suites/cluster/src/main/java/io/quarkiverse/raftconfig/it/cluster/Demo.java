package io.quarkiverse.raftconfig.it.cluster;

import static io.quarkiverse.raftconfig.it.cluster.Percentiles.millis;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * A guided tour: a shop and a service that follows it get good values, reject bad ones, restart, and lose their leader. Started
 * by
 * {@code ./demo}.
 */
public final class Demo {
    private static final int FIRST_PORT = 8091;
    private static final int REPLICAS = 3;
    private static final String DISCOUNT = "shop.discount-percent";
    private static final String PAYMENTS = "%orders.bank.url";
    private static final String TIMEOUT = "%orders.bank.timeout";
    private static final String FLAG = "%orders.flags.new-checkout";
    private static final int CUSTOMERS = 40;
    private static final String SETTING = "quarkus.raft-config.";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    /** Five JVMs start at once. They need not verify classes that were just built. */
    private static final List<String> JVM = Stream.concat(Cluster.SMALL_JVM.stream(),
            Stream.of("-Xms96m", "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote")).toList();

    private final PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    private final boolean colours = Boolean.getBoolean("demo.colours");
    private final Cluster cluster;
    private final List<Replica> orders;

    private Demo(Cluster cluster, List<Replica> orders) {
        this.cluster = cluster;
        this.orders = orders;
    }

    /** @param args {@code --exit}, {@code --port <first>} */
    public static void main(String[] args) throws InterruptedException {
        boolean exit = false;
        int port = 0;
        for (int i = 0; i < args.length; i++) {
            if (args[i].equals("--exit")) {
                exit = true;
            } else if (args[i].equals("--port") && i + 1 < args.length) {
                port = firstPort(args[++i]);
            } else {
                fail("unknown option " + args[i] + "; there are --exit, --port <first> and --no-build");
            }
        }
        Path app = Path.of(System.getProperty("demo.app"));
        Path directory = Path.of(System.getProperty("demo.directory"));
        try (Cluster cluster = Cluster.of(app, directory, JVM, httpPorts(port), Ports.free(REPLICAS),
                Map.of(SETTING + "restart.supervised", "true", SETTING + "restart.drain-time", "1s",
                        // Otherwise the tour would stand still for 30 seconds.
                        "raft-config.test.good-start-seconds", "3"))) {
            List<Replica> orders = orders(cluster, Path.of(System.getProperty("demo.orders")), directory);
            try {
                new Demo(cluster, orders).run(exit);
            } finally {
                orders.forEach(Replica::close);
            }
        } catch (RuntimeException e) {
            fail(e.getMessage());
        }
    }

    /** Two instances of a service that follows. */
    private static List<Replica> orders(Cluster cluster, Path app, Path directory) {
        List<String> addresses = new ArrayList<>();
        for (Replica member : cluster.replicas()) {
            String port = String.valueOf(Ports.free());
            member.set(SETTING + "followers.host", "127.0.0.1");
            member.set(SETTING + "followers.port", port);
            addresses.add("127.0.0.1:" + port);
        }
        Map<String, String> settings = Map.of(SETTING + "application", "orders",
                SETTING + "follow", String.join(",", addresses),
                SETTING + "peer.secret", cluster.replicas().getFirst().setting(SETTING + "peer.secret"),
                SETTING + "startup.timeout", Cluster.START_TIMEOUT.toSeconds() + "s");
        List<Replica> instances = Stream.of("orders-1", "orders-2")
                .map(id -> new Replica(id, Ports.free(), directory.resolve(id), app, JVM, settings)).toList();
        instances.forEach(it -> it.unset(SETTING + "data-dir"));
        return instances;
    }

    private static int firstPort(String text) {
        if (!text.matches("\\d{1,5}") || Integer.parseInt(text) < 1 || Integer.parseInt(text) > 65535 - REPLICAS + 1) {
            fail("--port takes the first of " + REPLICAS + " ports, 1 to " + (65535 - REPLICAS + 1) + ", but was given "
                    + text);
        }
        return Integer.parseInt(text);
    }

    /** @param first 0 for the usual ports or, where one of these is taken, any that are free */
    private static List<Integer> httpPorts(int first) {
        var ports = new ArrayList<Integer>();
        for (int i = 0; i < REPLICAS; i++) {
            int port = (first == 0 ? FIRST_PORT : first) + i;
            if (!Ports.isFree(port)) {
                if (first == 0) {
                    return Ports.free(REPLICAS);
                }
                fail("port " + port + " of 127.0.0.1 is taken: choose another first port with --port, or leave the choice to "
                        + "the demo by leaving --port out");
            }
            ports.add(port);
        }
        return ports;
    }

    private static void fail(@Nullable String message) {
        System.err.println("demo: " + message);
        System.exit(1);
    }

    private void run(boolean exit) throws InterruptedException {
        out.println();
        out.println(bold("  Three replicas of a shop agree on its configuration. There is no config server."));
        found();
        change();
        restartForNewValues();
        follow();
        rejectATypo();
        tryAWrongAddress();
        rollOutAFeature();
        Replica killed = killTheLeader();
        if (exit) {
            orders.forEach(Replica::close);
            cluster.close();
            print("");
            print("All replicas stopped.");
        } else {
            killed.start();
            killed.awaitReady(Cluster.START_TIMEOUT);
            print("%s has started again, and has caught up: two cups cost %s", killed.id(), quote(killed));
            play();
            untilInterrupted();
        }
    }

    private void found() {
        title("1  Three replicas of the shop form a cluster");
        long start = System.nanoTime();
        cluster.replicas().forEach(Replica::start);
        cluster.replicas().forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
        cluster.replicas().forEach(it -> introduce(it, it == leader ? "leader" : "member"));
        print("ready after %.1f s, JVM starts included", (System.nanoTime() - start) / 1e9);
        showHealth();
    }

    private void follow() {
        title("5  The service orders follows the shop");
        orders.forEach(Replica::start);
        for (Replica instance : orders) {
            instance.awaitReady(Cluster.START_TIMEOUT);
            introduce(instance, "no disk");
        }
        showOffers(20);
    }

    private void showHealth() {
        for (Replica process : Stream.concat(cluster.alive().stream(), orders.stream().filter(Replica::isAlive)).toList()) {
            JsonNode health = Awaitility.await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(
                    () -> dataOfOurCheck(process.get("/q/health/group/raft-config").json()),
                    it -> cluster.alive().stream().anyMatch(member -> member.id().equals(it.path("leader").asText())));
            print("%-8s  /q/health: leader %s, term %s, commitIndex %s", process.id(), health.path("leader").asText(),
                    health.path("term"), health.path("commitIndex"));
        }
    }

    private static JsonNode dataOfOurCheck(JsonNode health) {
        return health.findParents("name").stream().filter(check -> check.path("name").asText().equals("raft-config"))
                .findFirst().orElse(health).path("data");
    }

    private void introduce(Replica process, String role) {
        print("%-8s  %-22s  %-7s  pid %d", process.id(), process.uri(), role, process.handle().pid());
    }

    private void change() {
        title("2  A change reaches all of them, without a restart");
        print("two cups cost %s", quote(cluster.replicas().getFirst()));
        print("PUT %s = 20", DISCOUNT);
        put(DISCOUNT, "", "20", 201);
        showPrices(20);
    }

    private void rejectATypo() {
        title("6  A typo is rejected by the application that would use it");
        // On a busy machine, the first check of a new JVM may be too late to count.
        Awaitility.await().atMost(PATIENCE).pollDelay(Duration.ZERO)
                .until(() -> !send(TIMEOUT, "?dryRun=true", "5 secnods").isSuccess());
        print("PUT %s = 5 secnods", TIMEOUT);
        showReasons(put(TIMEOUT, "", "5 secnods", 422));
    }

    private void tryAWrongAddress() {
        title("7  A wrong address is tried on one instance, and taken back");
        try (DemoOrders customers = new DemoOrders(orders)) {
            put(PAYMENTS, "", customers.address(), 201);
            customers.begin();
            print("PUT %s = %s   with trial=20s, while customers pay", PAYMENTS, customers.wrongAddress());
            long start = System.nanoTime();
            showReasons(put(PAYMENTS, "?trial=20s", customers.wrongAddress(), 422));
            customers.awaitPayments();
            orders.forEach(it -> print("%-8s  %d payments failed", it.id(), customers.failedAt(it)));
            print("after %.1f s both use the old address; the wrong one was never stored", (System.nanoTime() - start) / 1e9);
        }
    }

    private void rollOutAFeature() {
        title("8  A feature flag is on for the same customers (#) on each instance");
        showCustomers("20%", 201);
        showCustomers("50%", 200);
    }

    private void showCustomers(String share, int expectedStatus) {
        String before = checkouts(orders.getFirst());
        print("PUT %s = %s", FLAG, share);
        put(FLAG, "", share, expectedStatus);
        for (Replica instance : orders) {
            Awaitility.await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> !checkouts(instance).equals(before));
            print("%-8s  %s", instance.id(), checkouts(instance));
        }
    }

    private static String checkouts(Replica instance) {
        return IntStream.rangeClosed(1, CUSTOMERS)
                .mapToObj(i -> instance.get("/orders/checkout?customer=" + i).body().equals("new") ? "#" : ".")
                .collect(Collectors.joining());
    }

    private void restartForNewValues() {
        title("3  A value that the shop reads only at its start takes a restart, one replica at a time");
        command("set seller.currency CHF --restart", 0);
        cluster.replicas().forEach(it -> print("%-8s  two cups cost %s", it.id(), quote(it)));

        title("4  A value with which the shop can't start reaches one replica, and is undone");
        command("set catalog.fees.express.percent 120 --and catalog.fees.express.label=Express --restart", 8);
        print("all three replicas are ready again");
    }

    private void command(String arguments, int expectedExitCode) {
        print("$ raft-config %s", arguments);
        new DemoCommand(Path.of(System.getProperty("demo.command")), cluster).run(arguments, expectedExitCode,
                line -> print("%s", line));
    }

    private Replica killTheLeader() {
        Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
        title("9  kill -9 " + leader.handle().pid() + ", the leader " + leader.id());
        Cluster.Takeover takeover = cluster.killAndWrite(leader, DISCOUNT, "25");
        print("PUT %s = 25   is acknowledged %s after the kill; %s leads now", DISCOUNT, millis(takeover.firstAck()),
                cluster.awaitLeader(Cluster.START_TIMEOUT).id());
        showPrices(25);
        showOffers(25);
        showHealth();
        return leader;
    }

    private Reply put(String name, String query, String value, int expectedStatus) {
        Reply reply = send(name, query, value);
        if (reply.status() != expectedStatus) {
            throw new IllegalStateException("the write was answered with " + reply.status() + ": " + reply.body());
        }
        return reply;
    }

    private Reply send(String name, String query, String value) {
        return cluster.replicas().getFirst().ask(PATIENCE, "PUT",
                "/raft-config/v1/properties/" + name.replace("%", "%25") + query,
                value);
    }

    private void showReasons(Reply rejection) {
        rejection.json().path("violations").forEach(it -> print("%d   %s", rejection.status(), it.path("message").asText()));
    }

    private void showPrices(int percent) {
        for (Replica process : cluster.alive()) {
            Awaitility.await().atMost(PATIENCE).pollDelay(Duration.ZERO)
                    .until(() -> process.get("/shop/config").json().path("discountPercent").asInt() == percent);
            print("%-8s  two cups cost %s", process.id(), quote(process));
        }
    }

    private void showOffers(int percent) {
        String offer = percent + " % off";
        for (Replica instance : orders) {
            Awaitility.await().atMost(PATIENCE).pollDelay(Duration.ZERO)
                    .until(() -> instance.get("/orders").body().endsWith(offer));
            print("%-8s  offers %s", instance.id(), offer);
        }
    }

    private void play() {
        title("Play with it");
        String a = cluster.replicas().get(0).uri().toString();
        String b = cluster.replicas().get(1).uri().toString();
        String c = cluster.replicas().get(2).uri().toString();
        print("See and change the configuration in a browser: %s/raft-config/", a);
        print("curl -X PUT -H 'Content-Type: text/plain' -d 30 %s/raft-config/v1/properties/%s", a, DISCOUNT);
        print("curl '%s/shop/quote?item=teapot&quantity=2'", b);
        print("curl %s/orders", orders.getFirst().uri());
        print("curl -i %s/raft-config/v1/properties/%s", b, DISCOUNT);
        print("curl -X DELETE %s/raft-config/v1/properties/%s", c, DISCOUNT);
        print("curl %s/raft-config/v1/status", a);
        print("curl %s/q/health", a);
        Replica leader = cluster.awaitLeader(Cluster.START_TIMEOUT);
        print("kill -9 %d   # %s, the leader", leader.handle().pid(), leader.id());
        out.println();
        print("Logs: %s", cluster.replicas().stream().map(replica -> replica.log().toString()).reduce((x, y) -> x + " " + y)
                .orElseThrow());
        print("The replicas run until Ctrl-C.");
    }

    private void untilInterrupted() throws InterruptedException {
        for (Replica replica : cluster.replicas()) {
            var _ = replica.handle().onExit()
                    .thenRun(() -> print("%s has ended; %d of %d run", replica.id(), cluster.alive().size(), REPLICAS));
        }
        new CountDownLatch(1).await();
    }

    /** @return what two cups cost, as this replica says */
    private static String quote(Replica replica) {
        JsonNode quote = replica.get("/shop/quote?item=espresso-cup&quantity=2").json();
        return String.format(Locale.ROOT, "%.2f %s", quote.path("total").asDouble(), quote.path("currency").asText());
    }

    private void title(String text) {
        out.println();
        out.println("  " + bold(text));
    }

    @SuppressWarnings("AnnotateFormatMethod") // The annotation is not on the class path.
    private void print(String format, Object... args) {
        out.println("     " + String.format(Locale.ROOT, format, args));
    }

    private String bold(String text) {
        return colours ? "\033[1m" + text + "\033[0m" : text;
    }
}
