package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.it.combinations.Combination.Name;
import io.quarkiverse.raftconfig.it.combinations.Combination.Value;
import io.quarkiverse.raftconfig.it.combinations.Timeline.Expected;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.smallrye.mutiny.Multi;

/** What must hold at every step of a write of the property {@code name}. */
record Inspection(Installation installation, Name name) {
    /** How names of plans and proposals begin, also without the percent sign: see docs/formats.md. */
    private static final Pattern INTERNAL = Pattern.compile("\\b(at|until)(\\+|-\\d{8}T)|\\bproposal-[0-9a-zA-Z]{8}|%proposal");
    private static final List<String> VALUES = List.of(Combination.OLD_VALUE, Value.USABLE.text, Value.UNUSABLE.text);
    private static final long WATCH_MILLIS = 10;
    /** The wall clock says how much is left of a restored duration: rounded up to a second, and a second more is ignored. */
    private static final Duration RESTORED_WITHIN = Duration.ofSeconds(2);

    /**
     * @param value that is stored now; null for none
     * @param later the changes that are planned
     */
    void assertAll(@Nullable String value, List<Expected> later) {
        for (WiredNode node : installation.nodes()) {
            assertJavaReads(node, value);
        }
        assertHttpReads(installation.member());
        assertHttpReads(installation.node("orders-follower"));
        assertBackupRestores(value, later);
    }

    /** A client of the HTTP API gets no internal name, and no value of a secret. */
    void assertHarmless(Object what, Answer answer) {
        assertNoInternalName(what, answer);
        if (name.isSecret()) {
            assertThat(answer.toString()).as("%s", what).doesNotContain(VALUES);
        }
    }

    private static void assertNoInternalName(Object what, Object shown) {
        assertThat(shown.toString()).as("%s", what).doesNotContainPattern(INTERNAL);
    }

    private void assertJavaReads(WiredNode node, @Nullable String value) {
        ReactiveConfigStore store = node.store();
        Optional<Property> read = installation.get(store.get(name.written));
        assertThat(read.map(Property::value).orElse(null)).as("the stored value at %s", node.id()).isEqualTo(value);
        long revision = store.snapshot().revision();
        List<ConfigSnapshot> snapshots = List.of(node.injectedSnapshot(), store.snapshot(),
                installation.get(store.awaitRevision(revision, Duration.ofSeconds(1))));
        for (ConfigSnapshot snapshot : snapshots) {
            assertNoInternalName("a ConfigSnapshot", snapshot.properties());
            assertThat(snapshot.get(name.written)).isEqualTo(read);
        }
        assertNoInternalName("the config sources",
                list(node.config().getConfigSources()).stream().map(it -> it.getProperties().keySet()).toList());
        assertNoInternalName("list", installation.get(store.list("")));
        assertNoInternalName("planned", installation.get(store.planned("")));
        assertNoInternalName("history", installation.get(store.history(name.written)));
        assertNoInternalName("diff", installation.get(store.diff(0, revision, "")));
        assertNoInternalName("diff", installation.get(store.diff(revision - 1, revision, "")));
        assertNoInternalName("a watch", events(store.watch("")));
        assertNoInternalName("a watch of all changes", events(store.watch("", 0, "", ReadOptions.LINEARIZABLE)));

        for (String internal : internalNames(node)) {
            assertThat(installation.get(store.get(internal))).isEmpty();
            assertThat(installation.get(store.history(internal))).as("the history of %s", internal).isEmpty();
            assertThat(snapshots).allMatch(it -> it.get(internal).isEmpty());
            assertThat(node.config().getOptionalValue(internal, String.class)).isEmpty();
        }
        if (name.isSecret()) {
            assertThat(node.stored().values()).as("what %s stores", node.id()).doesNotContainAnyElementsOf(VALUES);
        }
    }

    private static <T> List<T> list(Iterable<T> items) {
        List<T> list = new ArrayList<>();
        items.forEach(list::add);
        return list;
    }

    /** Those that are stored now. If their form changes, this fails: then the search for them would find nothing. */
    private static List<String> internalNames(WiredNode node) {
        List<String> names = node.stored().keySet().stream()
                .filter(it -> !it.matches("(%orders\\.|%prod\\.)?(shop|quarkus)\\..*"))
                .toList();
        assertThat(names).allMatch(INTERNAL.asPredicate());
        return names;
    }

    private List<Object> events(Multi<WatchEvent> watch) {
        List<Object> events = new ArrayList<>();
        var subscription = watch.subscribe()
                .with(event -> events.add(event instanceof WatchEvent.Snapshot first ? first.state().properties() : event));
        installation.time().passMillis(WATCH_MILLIS);
        subscription.cancel();
        assertThat(events).isNotEmpty();
        return events;
    }

    /** Calls each route that reads, so also those that are added later. */
    private void assertHttpReads(WiredNode node) {
        long revision = installation.revision();
        for (String route : Exchange.readRoutes()) {
            for (Exchange request : requests(route, node, revision)) {
                Answer answer = read(node, request);
                // The property may be removed, a label may have none, and a follower knows no members.
                boolean mayFail = route.startsWith("properties/") || route.matches("spring-.*\\{label}")
                        || !node.id().equals(installation.member().id());
                assertThat(answer.status()).as("%s at %s: %s", request, node.id(), answer).isIn(mayFail ? List.of(200, 404, 409)
                        : List.of(200));
                assertThat(answer.body().length()).as("%s", request).isPositive();
                assertHarmless(request, answer);
            }
        }
        for (String internal : internalNames(node)) {
            assertThat(installation.send(node, Exchange.get("properties/" + internal)).status()).isIn(400, 404);
            assertThat(installation.send(node, Exchange.get("properties/" + internal + "/history")).json().path("revisions"))
                    .as("the history of %s", internal).isEmpty();
        }
    }

    private List<Exchange> requests(String route, WiredNode node, long revision) {
        String path = route.replace("{name}", name.written).replace("{id}", node.id())
                .replace("{application}", route.startsWith("applications") ? "orders" : "shop")
                .replace("{profiles}", "prod").replace("{label}", "shop");
        return switch (route) {
            // It has everything as it is stored.
            case "backup" -> List.of();
            case "properties" -> List.of(Exchange.get(path), Exchange.get(path).query("revision", revision - 1));
            case "revisions/{revision}" -> LongStream.rangeClosed(1, revision).mapToObj(it -> Exchange.get("revisions/" + it))
                    .toList();
            case "diff" -> List.of(Exchange.get(path).query("from", 0), Exchange.get(path).query("from", revision - 1));
            case "export" -> Stream.of("properties", "yaml", "json").map(it -> Exchange.get(path).query("format", it)).toList();
            case "watch" -> List.of(Exchange.get(path), Exchange.get(path).query("from", 0));
            default -> List.of(Exchange.get(path));
        };
    }

    /** For a name of {@code orders}: each read has the same answer with {@code application} as with the stored names. */
    void assertSameWithApplication() {
        WiredNode node = installation.member();
        for (String path : List.of("properties", "revisions", "revisions/" + installation.revision(), "diff", "watch", "plans",
                "proposals", "nodes/" + node.id() + "/effective")) {
            UnaryOperator<Exchange> completed = it -> path.equals("diff") || path.equals("watch") ? it.query("from", 0) : it;
            assertSame(node, completed.apply(Exchange.get(path)),
                    completed.apply(Exchange.get(path)).query("prefix", "%orders."));
        }
        for (String path : List.of("", "/history")) {
            assertSame(node, Exchange.get("properties/" + name.read() + path),
                    Exchange.get("properties/" + name.written + path));
        }
    }

    private void assertSame(WiredNode node, Exchange relative, Exchange stored) {
        Answer expected = read(node, stored);
        assertThat(expected.status()).as("%s: %s", stored, expected).isIn(200, 404);
        assertThat(read(node, relative.query("application", "orders"))).as("%s", relative).isEqualTo(expected);
    }

    private Answer read(WiredNode node, Exchange request) {
        Exchange.Connection connection = request.send(node.api(), installation.time());
        if (request.isWatch()) {
            installation.time().passMillis(WATCH_MILLIS);
            connection.close();
        }
        return installation.get(connection.answer());
    }

    /** The restored cluster shows the same, and makes the same changes at the same times. */
    private void assertBackupRestores(@Nullable String value, List<Expected> later) {
        WiredNode member = installation.member();
        Answer backup = installation.send(member, Exchange.get("backup"));
        if (name.isSecret()) {
            assertThat(backup.toString()).as("the backup").doesNotContain(VALUES);
        }

        Installation restored = installation.emptyOne();
        restored.restore(backup.body().getBytes());
        Timeline timeline = new Timeline(restored, name.read(), name::isReadOn);
        for (String list : List.of("properties", "proposals")) {
            assertThat(restored.json(restored.leader(), Exchange.get(list)).get(list)).as("restored %s", list)
                    .isEqualTo(installation.json(member, Exchange.get(list)).get(list));
        }
        assertThat(list(restored.json(restored.leader(), Exchange.get("revisions")).get("revisions"))).as("restored history")
                .endsWith(list(installation.json(member, Exchange.get("revisions")).get("revisions")).toArray(JsonNode[]::new));

        List<Expected> changes = later.stream()
                .map(it -> new Expected(it.value(), it.earliest(), it.latest().plus(RESTORED_WITHIN)))
                .toList();
        Instant last = changes.isEmpty() ? restored.now() : changes.getLast().latest();
        restored.passUntil(last.plus(RESTORED_WITHIN));
        timeline.assertIs(value, changes);
        assertThat(restored.json(restored.leader(), Exchange.get("plans")).get("plans")).as("restored plans").isEmpty();
    }
}
