package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/**
 * The application {@code orders} follows with a token of its own, beside {@code billing}. Each write takes the whole way
 * through the HTTP API and the rules. All that belongs to {@code billing} has that word in it.
 */
class HoldersTest {

    private static final List<String> PREFIXES = List.of("", "%orders.", "%billing.");

    private final StringBuilder sent = new StringBuilder();

    private enum Kind {
        PUT,
        SECRET,
        TEMPORARY,
        LATER,
        REMOVE,
        SEVERAL,
        IMPORT,
        ROLLBACK,
        THROUGH_HOLDER
    }

    @Test
    void aTokenForAnotherSpellingOfAnApplicationIsRejected() {
        // given a token from before the properties
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode leader = installation.leader();
        installation.json(leader, new Exchange("POST", "applications/orderseu/tokens"));
        installation.json(leader, Exchange.put("%orders-eu.shop.fee", 1));

        // when
        Answer answer = installation.send(leader, new Exchange("POST", "applications/Orders_EU/tokens"));

        // then
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.toString()).contains("orders-eu");

        // but a token can be replaced, and a name with a property of its own is meant
        installation.json(leader, Exchange.put("%Orders_EU.shop.fee", 2));
        for (String application : List.of("orderseu", "Orders_EU", "orders-us")) {
            assertThat(installation.send(leader, new Exchange("POST", "applications/" + application + "/tokens")).status())
                    .as(application).isEqualTo(201);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aHolderHasItsScopeAndGetsNoByteOfAnotherApplication(Safeguard safeguard) {
        // given
        Installation installation = new Installation(safeguard);
        installation.startBilling();
        WiredNode holder = start(installation);
        Random random = new Random(safeguard.name().hashCode());
        Set<Kind> made = EnumSet.noneOf(Kind.class);

        for (int i = 0; i < 8 * Kind.values().length; i++) {
            // when somebody writes, and another person approves what needs that
            Kind kind = Kind.values()[i % Kind.values().length];
            Exchange write = write(kind, PREFIXES.get(random.nextInt(PREFIXES.size())), i, installation.revision());
            if (safeguard == Safeguard.TRIED && kind == Kind.LATER) {
                write.query("trial", "none").query("comment", "plan");
            } else if (safeguard == Safeguard.TRIED && kind != Kind.ROLLBACK && kind != Kind.THROUGH_HOLDER) {
                write.query("trial", "10s");
            }
            Answer answer = installation.send(kind == Kind.THROUGH_HOLDER ? holder : installation.member(), write);
            installation.json(installation.leader(), Exchange.get("proposals")).get("proposals").forEach(it -> installation
                    .send(installation.leader(), post("proposals/" + it.get("revision") + "/approval", "{}").by("bob")));
            if (answer.isSuccess()) {
                made.add(kind);
            }
            installation.time().passMillis(random.nextInt(3_000));

            // then
            assertThat(sent).as("what the holder has got, after %s", write).doesNotContain("billing", "proposal-", "%token");
            assertHasItsScope(installation, holder);
        }
        assertThat(made).containsExactly(Kind.values());
    }

    private static Exchange write(Kind kind, String prefix, int number, long revision) {
        String owner = prefix.replaceAll("\\W", "");
        Exchange write = switch (kind) {
            case PUT -> put(prefix + "shop.limit", number);
            case SECRET -> put(prefix + "shop.password", number);
            case TEMPORARY -> put(prefix + "shop.limit", number).query("until", "20s");
            case LATER -> put(prefix + "shop.fee", number).query("at", "20s");
            case REMOVE -> new Exchange("DELETE", "properties/" + prefix + "shop.limit");
            case SEVERAL -> new Exchange("PATCH", "properties").body("application/merge-patch+json",
                    "{\"%orders.shop.fee\": \"1\", \"%billing.shop.fee\": \"2\", \"%billing.note\": \"of billing\"}");
            case IMPORT -> new Exchange("POST", "import").query("application", "billing")
                    .body("text/plain", "shop.limit=" + number + "\nnote=of billing " + number);
            case ROLLBACK -> post("rollbacks", "{\"toRevision\": " + Math.max(0, revision - 5) + "}");
            case THROUGH_HOLDER -> put("%orders.note", number);
        };
        String team = kind == Kind.IMPORT ? "billing" : kind.compareTo(Kind.REMOVE) <= 0 ? owner : "";
        if (kind == Kind.IMPORT || kind == Kind.ROLLBACK) {
            write.header("If-Match", "\"" + revision + "\"");
        }
        return write.by("team " + team).header("Idempotency-Key", team + number);
    }

    private static void assertHasItsScope(Installation installation, WiredNode holder) {
        for (String list : List.of("properties", "plans")) {
            JsonNode all = installation.json(installation.leader(), Exchange.get(list));
            JsonNode own = installation.json(holder, Exchange.get(list));
            assertThat(own.get("revision")).isEqualTo(all.get("revision"));
            assertThat(own.get(list)).containsExactlyElementsOf(StreamSupport.stream(all.get(list).spliterator(), false)
                    .filter(it -> !it.get("name").textValue().startsWith("%billing.")).toList());
        }
        Config ofMember = installation.leader().config();
        installation.time().passMillis(6_000);
        assertThat(holder.config().getValue("shop.password", String.class)).isEqualTo(ofMember
                .getOptionalValue("%orders.shop.password", String.class)
                .orElse(ofMember.getValue("shop.password", String.class)));
    }

    @Test
    void aHolderChecksAndTriesItsValuesAndIsAwaited() {
        Installation installation = new Installation(Safeguard.DIRECT);
        start(installation);
        WiredNode member = installation.member();

        assertThat(installation.send(member, put("%orders.shop.limit", "plenty")).toString()).contains("422",
                "application orders");
        JsonNode tried = installation.json(member,
                put("%orders.shop.limit", 5).query("trial", "10s").query("unchecked", "reject"));
        assertThat(tried.has("unchecked")).as("%s", tried).isFalse();
        for (String name : List.of("%orders.shop.limit", "%billing.shop.limit")) {
            JsonNode awaited = installation.json(member, put(name, 6).query("await", "applied"));
            assertThat(awaited.findValue("behind")).as("%s", awaited).hasToString("0");
        }
    }

    @Test
    void aHolderThatWaitsForTheRevisionOfAnotherApplicationGetsItAtOnce() {
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode holder = start(installation);

        for (int i = 0; i < 3; i++) {
            installation.json(installation.member(), put("%billing.shop.limit", i + 1));
            var state = holder.node().awaitRevision(installation.revision(), 5_000).toCompletableFuture();
            installation.time().passMillis(200);

            assertThat(state).isCompleted();
        }
    }

    @Test
    void aHolderDoesNotLearnTheNameOfAnApplicationThatReadsItsProperties() {
        // given billing, which also has the profile orders, and rejects one value
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode holder = start(installation);
        installation.startBilling().fleet().runs(new QueryableApplication() {
            @Override
            public ApplicationBuild build() {
                return new ApplicationBuild("billing", "1", List.of("billing", "orders"));
            }

            @Override
            public CompletionStage<FeedResponse.Checked> evaluate(CheckRequest checkRequest, long timeoutMillis) {
                return CompletableFuture
                        .completedFuture(
                                new FeedResponse.Checked("1".equals(checkRequest.changes().getFirst().value()) ? List.of()
                                        : List.of(ReasonCode.UNSPECIFIED.of("is wrong").at("billing.limit"))));
            }
        });
        installation.time().passMillis(2_000);

        // when the holder writes
        assertThat(installation.json(holder, put("%orders.shop.limit", 1)).get("partlyChecked"))
                .hasToString("[\"another application\"]");
        assertThat(installation.send(holder, put("%orders.shop.limit", 2)).status()).isEqualTo(422);

        // then
        assertThat(sent).doesNotContain("billing");
    }

    @Test
    void aHolderTakesNoBackupAndARestoreListsTheTokens() {
        Installation installation = new Installation(Safeguard.DIRECT);
        assertThat(installation.send(start(installation), Exchange.get("backup")).status()).isEqualTo(409);
        byte[] backup = installation.send(installation.leader(), Exchange.get("backup")).body().getBytes();
        JsonNode token = installation.json(installation.leader(), Exchange.get("applications/orders/tokens")).at("/tokens/0");
        assertThat(token.get("inUse").booleanValue()).isTrue();

        Installation empty = installation.emptyOne();
        JsonNode restored = empty.json(empty.leader(),
                new Exchange("POST", "restore").body("application/octet-stream", backup));

        assertThat(restored.at("/tokens/0/id")).isEqualTo(token.get("id"));
    }

    @Test
    void aNameIsEitherAnApplicationOrAProfileOfOthers() {
        Installation installation = new Installation(Safeguard.DIRECT);
        WiredNode leader = installation.leader();
        installation.json(leader, post("applications/orders/tokens", "{\"profiles\": [\"prod\", \"eu\"]}"));

        assertThat(installation.send(leader, post("applications/billing/tokens", "{\"profiles\": [\"orders\"]}")).toString())
                .contains("400", "orders, which is another application");
        assertThat(installation.send(leader, post("applications/eu/tokens", "{}")).toString())
                .contains("400", "is a profile of the token");
    }

    private WiredNode start(Installation installation) {
        return installation.startOrdersWithItsToken(frame -> sent.append(new String(frame, StandardCharsets.ISO_8859_1)));
    }

    private static Exchange put(String name, Object value) {
        return new Exchange("PUT", "properties/" + name).body("text/plain", value.toString());
    }

    private static Exchange post(String path, String json) {
        return new Exchange("POST", path).body("application/json", json);
    }
}
