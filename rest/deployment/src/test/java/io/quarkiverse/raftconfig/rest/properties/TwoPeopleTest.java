package io.quarkiverse.raftconfig.rest.properties;

import static io.quarkiverse.raftconfig.rest.properties.ApprovalsTest.API;
import static io.quarkiverse.raftconfig.rest.properties.ApprovalsTest.by;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import jakarta.inject.Inject;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;

/**
 * Two people send random requests. Whatever these are, no property in {@code names.approval} ever has a value that only one of
 * them has seen.
 */
@Tag("applications")
class TwoPeopleTest {
    private static final int REQUESTS = 100;
    private static final List<String> PEOPLE = List.of("ann", "ben");
    private static final List<String> NAMES = List.of("shop.fee", "shop.fee", "shop.\"fee\"", "%prod.shop.fee", "shop.hosts",
            "shop.hosts[0]", "shop.hosts[1]", "shop", "other", "other");

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = ApprovalsTest.application("shop.*");

    @Inject
    ConfigStore store;

    @Inject
    Node node;

    private Random random = new Random();
    private int values;
    /** Who has sent each value, or has seen it before an approval. */
    private final Map<String, Set<String>> seenBy = new HashMap<>();
    /** By person, the values of the proposals that were there when they last looked. */
    private final Map<String, Map<Long, Set<String>>> looked = new HashMap<>();
    private final List<Response> approvals = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(longs = { 1, 2, 3, 4, 5, 6 })
    void noValueWasSeenByOnlyOneOfThem(long seed) {
        random = new Random(seed);
        long checked = store.snapshot().revision();
        for (int i = 0; i < REQUESTS; i++) {
            String what = request(PEOPLE.get(random.nextInt(2)));
            for (Property property : store.list("")) {
                if (isListed(property.name())) {
                    assertThat(seenBy.get(property.value())).as("%s after %s", property.name(), what)
                            .containsExactlyInAnyOrderElementsOf(PEOPLE);
                }
            }
            checked = assertApproved(checked, what);
        }
        assertThat(approvals).as("successful approvals").isNotEmpty();
        // No client may remove the properties that store plans and proposals.
        List<Change> removal = node.state().properties().keySet().stream()
                .map(name -> new Change(name, null, Expectation.none())).toList();
        node.propose(new Transaction("", null, null, removal), 30_000).toCompletableFuture().join();
    }

    /** Every change of a listed property, even back to an earlier value, has two people. */
    private long assertApproved(long checked, String what) {
        long now = store.snapshot().revision();
        for (PropertyChange change : checked == now ? List.<PropertyChange> of() : store.diff(checked, now, "")) {
            for (Revision revision : isListed(change.name()) ? store.history(change.name()) : List.<Revision> of()) {
                if (revision.revision() > checked) {
                    String other = PEOPLE.get(1 - PEOPLE.indexOf(revision.by()));
                    assertThat(revision.comment()).as("%s after %s", change, what).contains("proposed by " + other);
                }
            }
        }
        return now;
    }

    private static boolean isListed(String name) {
        return name.contains("shop");
    }

    private String request(String person) {
        String name = NAMES.get(random.nextInt(NAMES.size()));
        String property = API + "properties/" + name;
        int kind = random.nextInt(18);
        Response response = switch (kind) {
            case 0, 1 -> text(person).put(property);
            case 2 -> text(person).put(property + "?until=" + time());
            case 3 -> text(person).put(property + "?at=" + time());
            case 4 -> by(person).delete(property);
            case 5 -> by(person).contentType("application/merge-patch+json").body(Map.of(name, value(person), "more", "1"))
                    .patch(API + "properties");
            case 6 -> by(person).contentType("application/json")
                    .body(Map.of("compare", List.of(Map.of("name", "other", "absent", random.nextBoolean())), "success",
                            List.of(), "failure", List.of(Map.of("name", name, "value", value(person)))))
                    .post(API + "transactions");
            case 7 -> by(person).contentType("application/json").header("If-Match", "*").body(Map.of(name, value(person)))
                    .post(API + "import?mode=" + (random.nextBoolean() ? "replace" : "merge"));
            case 8 -> by(person).contentType("application/json").body(Map.of("toRevision",
                    Math.max(0, store.snapshot().revision() - random.nextInt(20)), "prefix",
                    random.nextBoolean() ? "" : "shop"))
                    .post(API + "rollbacks");
            case 9 -> by(person).delete(API + "plans/" + name);
            case 10 -> writeStored(person);
            case 11 -> by(person).delete(API + "proposals/" + proposal(person) + "?comment=No");
            case 12, 13 -> look(person);
            default -> approve(person);
        };
        return person + " sent " + kind + " for " + name + " and got " + response.statusCode() + " " + response.asString();
    }

    private String time() {
        return random.nextBoolean() ? "1s" : "1h";
    }

    private RequestSpecification text(String person) {
        RequestSpecification request = by(person).contentType("text/plain").body(value(person));
        return random.nextBoolean() ? request : request.header("Idempotency-Key", "k" + random.nextInt(5));
    }

    /** A new value, or one that somebody has sent before. */
    private String value(String person) {
        String value = "v" + (random.nextInt(4) == 0 ? random.nextInt(values + 1) : ++values);
        seenBy.computeIfAbsent(value, it -> new HashSet<>()).add(person);
        return value;
    }

    /** Writes or removes a property that stores a proposal or a plan. */
    private Response writeStored(String person) {
        List<String> stored = node.state().properties().keySet().stream().filter(it -> !RecordKind.isProperty(it)).toList();
        if (stored.isEmpty()) {
            return look(person);
        }
        String property = API + "properties/" + stored.get(random.nextInt(stored.size()));
        return random.nextBoolean() ? by(person).delete(property) : text(person).put(property);
    }

    private Response look(String person) {
        Response response = by(person).get(API + "proposals");
        Map<Long, Set<String>> seen = new TreeMap<>();
        JsonPath body = response.jsonPath();
        for (int i = 0; i < body.getList("proposals").size(); i++) {
            String proposal = "proposals[" + i + "].";
            List<@Nullable String> values = body.getList(proposal + "changes.value");
            seen.put(body.getLong(proposal + "revision"), values.stream().map(String::valueOf).collect(Collectors.toSet()));
        }
        looked.put(person, seen);
        return response;
    }

    private long proposal(String person) {
        List<Long> seen = List.copyOf(looked.getOrDefault(person, Map.of()).keySet());
        return seen.isEmpty() ? 1 : seen.get(random.nextInt(seen.size()));
    }

    private Response approve(String person) {
        long proposal = proposal(person);
        looked.getOrDefault(person, Map.of()).getOrDefault(proposal, Set.of())
                .forEach(value -> seenBy.computeIfAbsent(value, it -> new HashSet<>()).add(person));
        Response response = by(person).post(API + "proposals/" + proposal + "/approval");
        if (response.statusCode() == 200) {
            approvals.add(response);
        }
        return response;
    }
}
