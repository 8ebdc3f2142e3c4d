package io.quarkiverse.raftconfig.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Browser;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * The ready-made store for one test class, with approvals. Alice is an administrator, Bob writes, Maria also approves, and Olga
 * has only the properties of {@code orders}. Tina owns that application, by the pattern of roles. Rita only reads.
 */
final class SharedStore implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {
    private static final String SETTING = "quarkus.raft-config.";
    private static final String KEY = "only-for-the-tests-of-the-console-0123456789";
    private static final Map<String, String> ROLES = Map.of("alice", "raft-config-admin", "bob", "raft-config-write",
            "maria", "raft-config-write,managers", "olga", "orders", "tina", "team-orders", "rita", "raft-config-read");

    private final Path directory = Path.of(System.getProperty("console.directory")).resolveSibling("store");
    private final int size;
    private final Map<String, String> moreSettings;
    private final List<String> addresses = new ArrayList<>();
    private final List<Replica> followers = new ArrayList<>();
    private final List<Visitor> visitors = new ArrayList<>();
    private @Nullable Cluster cluster;
    private @Nullable Browser browser;

    /** @param size how many members it has */
    SharedStore(int size) {
        this(size, Map.of());
    }

    /** @param settings of its members, besides the usual ones */
    SharedStore(int size, Map<String, String> settings) {
        this.size = size;
        this.moreSettings = settings;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        browser = Chromium.browser(context);
        cluster = Cluster.of(Path.of(System.getProperty("console.store")), directory, Nodes.JVM, size);
        for (Replica member : cluster.replicas()) {
            String port = String.valueOf(Ports.free());
            addresses.add("127.0.0.1:" + port);
            member.set(SETTING + "followers.host", "127.0.0.1");
            member.set(SETTING + "followers.port", port);
            member.set(SETTING + "names.approval", "payments.*");
            member.set(SETTING + "names.trial", "checkout.*");
            member.set(SETTING + "rights.approve", "managers");
            member.set(SETTING + "rights.prefixes.\"%orders.\".write", "orders");
            member.set(SETTING + "rights.applications.own", "team-{application}");
            member.set(SETTING + "secrets.key", KEY);
            member.set(SETTING + "store-name", "production");
            member.set(SETTING + "console.color", "#b3261e");
            moreSettings.forEach(member::set);
            ROLES.forEach((user, roles) -> {
                member.set("quarkus.security.users.embedded.users." + user, "of " + user);
                member.set("quarkus.security.users.embedded.roles." + user, roles);
            });
        }
        cluster.start();
    }

    private Replica member() {
        return Objects.requireNonNull(cluster).replicas().getFirst();
    }

    /** Where followers connect. */
    List<String> addresses() {
        return addresses;
    }

    String secret() {
        return member().setting(SETTING + "peer.secret");
    }

    /** The application of this module, under another name. It is not started yet. */
    Replica follower(String application, String id) {
        return follower(id, Map.of(SETTING + "application", application, SETTING + "follow", String.join(",", addresses),
                SETTING + "peer.secret", secret(), SETTING + "secrets.key", KEY));
    }

    /** @param settings as the console shows them, one in each line */
    Replica followerWith(String settings, String id) {
        return follower(id,
                settings.lines().map(line -> line.split("=", 2)).collect(Collectors.toMap(it -> it[0], it -> it[1])));
    }

    private Replica follower(String id, Map<String, String> settings) {
        Replica follower = new Replica(id, Ports.free(), directory.resolve(id), Path.of(System.getProperty("console.app")),
                Nodes.JVM, settings);
        follower.unset(SETTING + "data-dir");
        followers.add(follower);
        return follower;
    }

    /** All stored values, by name. */
    Map<String, String> values() {
        Map<String, String> values = new TreeMap<>();
        request("alice", "GET", "properties").path("properties")
                .forEach(property -> values.put(property.path("name").asText(), property.path("value").asText()));
        return values;
    }

    /** @param name may have a query */
    JsonNode put(String user, String name, String value) {
        return request(user, "PUT", "properties/" + name, value, "text/plain");
    }

    JsonNode request(String user, String method, String path) {
        return request(user, method, path, null, "application/json");
    }

    /** @param path within the HTTP API, not encoded */
    JsonNode request(String user, String method, String path, @Nullable String body, String type) {
        Reply reply = member().ask(Cluster.START_TIMEOUT, method,
                "/raft-config/v1/" + path.replace("%", "%25").replace(" ", "%20").replace("[", "%5B").replace("]", "%5D"),
                body, "Authorization",
                Nodes.credentials(user), "Content-Type", type);
        assertThat(reply.isSuccess()).as(reply.body()).isTrue();
        return reply.json();
    }

    /** A user with a new browser, which shows no page yet. */
    Visitor visitor(String user) {
        return visitor(user, member());
    }

    Visitor visitor(String user, Replica node) {
        var options = new Browser.NewContextOptions().setLocale("en-US").setViewportSize(1200, 820).setDeviceScaleFactor(1.5)
                .setExtraHTTPHeaders(Map.of("Authorization", Nodes.credentials(user)));
        Visitor visitor = new Visitor(Objects.requireNonNull(browser).newContext(options), node.uri());
        visitors.add(visitor);
        return visitor;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        List<Visitor> leaving = List.copyOf(visitors);
        visitors.clear();
        leaving.forEach(
                visitor -> visitor.leave(context.getExecutionException().isPresent() ? context.getDisplayName() : null));
    }

    @Override
    public void afterAll(ExtensionContext context) {
        followers.forEach(Replica::close);
        if (cluster != null) {
            cluster.close();
        }
    }
}
