package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Combination.OLD_VALUE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.it.combinations.Combination.Attempts;
import io.quarkiverse.raftconfig.it.combinations.Combination.Name;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.it.combinations.Combination.Through;
import io.quarkiverse.raftconfig.it.combinations.Timeline.Expected;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/**
 * Takes one combination through all its steps, in a new installation. After each step, members restart, a write with a key is
 * retried, and there is an {@link Inspection}.
 *
 * <pre>
 * request ── (proposed ── approval) ── (tried) ── stored ── (begin) ── (end)
 * </pre>
 */
final class Scenario {
    /** How long a commit takes at most, until all applications have it. */
    private static final Duration COMMIT = Duration.ofMillis(100);
    /** Longer than any trial or plan here. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(35);

    private final Combination write;
    private final Installation installation;
    private final String through;
    private final Request request;
    private final Timeline timeline;
    private final Inspection inspection;
    private final List<Sent> sent = new ArrayList<>();

    private record Sent(Supplier<CompletableFuture<Answer>> send, Answer first) {
    }

    /** The property has had the new value before the second application started, and has the old value now. */
    Scenario(Combination write) {
        this.write = write;
        this.installation = new Installation(write.safeguard());
        ReactiveConfigStore store = installation.leader().store();
        installation.get(store.put("shop.sizes[0]", "1"));
        if (write.name() == Name.MARKED) {
            installation.json(installation.leader(), Exchange.put(write.name().written, 1).query("secret", true).inEmergency());
        }
        long toRevision = installation.get(store.put(write.name().written, write.value().text)).revision();
        long revision = installation.get(store.put(write.name().written, OLD_VALUE)).revision();
        installation.startOrders();
        this.through = (write.through() == Through.MEMBER ? installation.member() : installation.startShopFollower()).id();
        this.request = new Request(write, installation.now(), revision, toRevision);
        this.timeline = new Timeline(installation, write.name().read(), write.name()::isReadOn);
        this.inspection = new Inspection(installation, write.name());
    }

    /** Sends the write, approves it if necessary, and returns the answers and what is stored afterwards. */
    List<Object> outcome(boolean withApplication) {
        Exchange exchange = request.ofApplication(withApplication);
        Answer answer = installation.send(node(), exchange);
        List<Object> outcome = new ArrayList<>(List.of(answer.toString()));
        if (answer.json().has("proposal")) {
            Exchange approval = request.approval(answer.json().at("/proposal/revision").longValue());
            outcome.add(
                    installation.send(node(), withApplication ? approval.query("application", "orders") : approval).toString());
        }
        if (write.attempts() == Attempts.RETRIED) {
            outcome.add(installation.send(node(), request.ofApplication(!withApplication)).toString());
        }
        if (withApplication) {
            inspection.assertSameWithApplication();
        }
        outcome.add(installation.leader().stored());
        return outcome;
    }

    /** Sends a write that must fail, and change nothing. */
    Answer reject() {
        long before = installation.revision();
        Answer answer = send(this::sendRequest);
        assertThat(answer.isSuccess()).as("the success of %s", answer).isFalse();
        retry();

        assertThat(installation.revision()).as("the revision").isEqualTo(before);
        if (write.safeguard() == Safeguard.TRIED) {
            installation.time().passMillis(COMMIT.toMillis());
            timeline.assertEndsWith(OLD_VALUE);
        } else {
            timeline.assertIs(OLD_VALUE, List.of());
        }
        return answer;
    }

    /** Sends an import that must succeed, and change nothing. */
    void keep() {
        long before = installation.revision();

        Answer answer = send(this::sendRequest);

        assertThat(answer.status()).as("the status of %s", answer).isEqualTo(200);
        step(OLD_VALUE, List.of());
        assertThat(installation.revision()).as("the revision").isEqualTo(before);
        timeline.assertIs(OLD_VALUE, List.of());
    }

    /** Sends a write that must be made. */
    void make(boolean needsApproval) {
        Instant sentAt = installation.now();
        Answer answer = send(this::sendRequest);
        assertThat(answer.isSuccess()).as("the success of %s", answer).isTrue();
        assertThat(answer.json().has("proposal")).as("a proposal in %s", answer).isEqualTo(needsApproval);
        if (needsApproval) {
            step(OLD_VALUE, List.of());
            Exchange approval = request.approval(answer.json().at("/proposal/revision").longValue());
            sentAt = installation.now();
            answer = send(() -> approval.send(node().api(), installation.time()).answer());
            assertThat(answer.isSuccess()).as("the success of the approval, %s", answer).isTrue();
        }

        if (write.api() == Combination.Api.HTTP) {
            assertUsers(answer);
        }
        List<Expected> changes = changes(sentAt, installation.now());
        if (write.timing().beginsLater()) {
            step(OLD_VALUE, changes);
        }
        for (int i = 0; i < changes.size(); i++) {
            installation.passUntil(changes.get(i).latest());
            step(changes.get(i).value(), changes.subList(i + 1, changes.size()));
        }

        assertHistoryHasPlans();
        installation.restartAll();
        installation.passUntil(sentAt.plus(AFTERWARDS));
        timeline.assertIs(OLD_VALUE, changes);
    }

    private void assertUsers(Answer answer) {
        JsonNode change = answer.json().findParents("effect").stream()
                .filter(it -> it.path("name").asText().equals(write.name().written)).findFirst().orElseThrow();
        assertThat(change.get("effect").asText()).as("the effect in %s", answer).isEqualTo("live");
        assertThat(change.path("usedBy").findValuesAsText("application")).as("usedBy in %s", answer)
                .isEqualTo(Stream.of("orders", "shop").filter(write.name()::isReadOn).toList());
    }

    /** What the applications must see. A duration counts from the commit, which follows the trial. */
    private List<Expected> changes(Instant sentAt, Instant answeredAt) {
        Instant earliest = write.safeguard() != Safeguard.TRIED ? sentAt : answeredAt.minus(COMMIT);
        Instant latest = answeredAt.plus(COMMIT);
        Expected begin = new Expected(write.newValue(), request.begin(sentAt), request.begin(latest).plus(COMMIT));
        return !write.timing().ends() ? List.of(begin)
                : List.of(begin, new Expected(OLD_VALUE, request.end(earliest), request.end(latest).plus(COMMIT)));
    }

    private CompletableFuture<Answer> sendRequest() {
        return request.send(node(), installation.time());
    }

    private Answer send(Supplier<CompletableFuture<Answer>> send) {
        CompletableFuture<Answer> pending = send.get();
        installation.time().passUntil(() -> pending.isDone() || isTriedByAll(), AFTERWARDS.toMillis());
        if (write.safeguard() == Safeguard.TRIED && !pending.isDone()) {
            inspection.assertAll(OLD_VALUE, List.of());
        }
        Answer answer = installation.get(pending);
        inspection.assertHarmless("the answer", answer);
        sent.add(new Sent(send, answer));
        return answer;
    }

    private boolean isTriedByAll() {
        return installation.nodes().stream().filter(it -> write.name().isReadOn(it.id()))
                .noneMatch(it -> it.config().getValue(write.name().read(), String.class).equals(OLD_VALUE));
    }

    /** @param value that is stored now */
    private void step(@Nullable String value, List<Expected> later) {
        installation.restartOthers();
        retry();
        inspection.assertAll(value, later);
    }

    /** Sends all requests so far again. Each gets its first result, and changes nothing. */
    private void retry() {
        if (write.attempts() == Attempts.RETRIED) {
            long before = installation.revision();
            for (Sent it : sent) {
                Answer again = installation.get(it.send().get());
                inspection.assertHarmless("the answer to a retry", again);
                assertThat(result(again)).as("the retry, %s", again).isEqualTo(result(it.first()));
            }
            assertThat(installation.revision()).as("the revision after a retry").isEqualTo(before);
        }
    }

    /** Without what describes the present, such as a plan, or the instances of a trial. */
    private static List<Object> result(Answer answer) {
        if (!answer.isSuccess()) {
            return List.of(answer.status());
        }
        JsonNode body = answer.json();
        return List.of(answer.status(), body.path("result"), body.path("revision"), body.at("/proposal/revision"),
                body.path("changes").findValuesAsText("name").stream().distinct().toList());
    }

    private void assertHistoryHasPlans() {
        List<String> expected = new ArrayList<>();
        for (String kind : List.of("BEGIN", "END")) {
            if (kind.equals("BEGIN") ? write.timing().beginsLater() : write.timing().ends()) {
                expected.add("PLANNED " + kind + " " + write.name().written);
                expected.add("MADE " + kind + " " + write.name().written);
            }
        }
        assertThat(installation.planEvents()).as("the plans in the history").containsExactlyInAnyOrderElementsOf(expected);
        JsonNode plans = installation.json(node(), Exchange.get("plans"));
        assertThat(plans.path("plans")).isEmpty();
        assertThat(plans.path("dropped")).isEmpty();
    }

    private WiredNode node() {
        return installation.node(through);
    }
}
