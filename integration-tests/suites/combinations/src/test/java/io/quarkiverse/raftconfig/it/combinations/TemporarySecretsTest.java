package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Combination.OLD_VALUE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.it.combinations.Combination.Api;
import io.quarkiverse.raftconfig.it.combinations.Combination.Name;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.it.combinations.Combination.Value;
import io.quarkiverse.raftconfig.it.combinations.Timeline.Expected;

/** A rollback to a revision at which an encrypted secret had a temporary value. */
@ParameterizedClass(name = "{0} {1}, the end is a duration: {2}")
@CsvSource({ "JAVA, DIRECT, false", "JAVA, DIRECT, true", "HTTP, DIRECT, false", "HTTP, DIRECT, true", "HTTP, APPROVED, false",
        "HTTP, APPROVED, true" })
class TemporarySecretsTest {
    private static final String NAME = Name.SECRET.written;
    private static final String TEMPORARY = Value.USABLE.text;
    private static final String LATER = "3333333";
    private static final Duration LASTS = Duration.ofSeconds(20);
    private static final Duration COMMIT = Duration.ofMillis(100);

    private final Api api;
    private final Installation installation;
    private final Inspection inspection;
    private final long temporary;
    private final Expected end;

    /** The secret had a temporary value, and then a later one, which cancelled the end. */
    TemporarySecretsTest(Api api, Safeguard safeguard, boolean isDuration) {
        this.api = api;
        installation = new Installation(safeguard);
        installation.startOrders();
        inspection = new Inspection(installation, Name.SECRET);
        installation.get(installation.member().store().put(NAME, OLD_VALUE));
        Instant due = (isDuration ? installation.now() : installation.now().truncatedTo(ChronoUnit.SECONDS)).plus(LASTS);
        temporary = installation.json(installation.member(),
                new Exchange("PUT", "properties/" + NAME).body("text/plain", TEMPORARY).header("If-Match", "*")
                        .query("until", isDuration ? LASTS.toSeconds() + "s" : due).query("approval", "none")
                        .query("comment", "for a test").query("timeout", "60s"))
                .get("revision").longValue();
        end = new Expected(OLD_VALUE, due, due.plus(COMMIT));
        installation.get(installation.member().store().put(NAME, LATER));
        installation.time().passMillis(LASTS.toMillis() / 4);
    }

    @Test
    void beforeItsEndTheValueReturnsAndEndsOnTime() {
        Timeline timeline = new Timeline(installation, NAME);

        Expected back = rollBack(TEMPORARY);
        installation.restartOthers();
        inspection.assertAll(TEMPORARY, List.of(end));

        installation.passUntil(end.latest());
        inspection.assertAll(OLD_VALUE, List.of());
        timeline.assertIs(LATER, List.of(back, end));
    }

    @Test
    void afterItsEndOnlyTheLastingValueReturns() {
        Timeline timeline = new Timeline(installation, NAME);
        installation.passUntil(end.latest().plusSeconds(2));

        Expected back = rollBack(OLD_VALUE);
        installation.restartOthers();

        inspection.assertAll(OLD_VALUE, List.of());
        assertThat(installation.get(installation.member().store().planned(""))).isEmpty();
        timeline.assertIs(LATER, List.of(back));
    }

    /** @param value that it must bring back */
    private Expected rollBack(String value) {
        Instant sentAt = installation.now();
        if (api == Api.JAVA) {
            installation.get(installation.member().store().rollback(temporary, "", WriteOptions.DEFAULTS));
        } else {
            JsonNode proposal = send(new Exchange("POST", "rollbacks").header("If-Match", "*")
                    .body("application/json", "{\"toRevision\": " + temporary + "}")).path("proposal");
            if (!proposal.isMissingNode()) {
                send(new Exchange("POST", "proposals/" + proposal.get("revision") + "/approval").by("ben"));
            }
        }
        return new Expected(value, sentAt, installation.now().plus(COMMIT));
    }

    private JsonNode send(Exchange request) {
        Answer answer = installation.send(installation.member(), request.query("timeout", "60s"));
        assertThat(answer.isSuccess()).as("the success of %s: %s", request, answer).isTrue();
        inspection.assertHarmless(request, answer);
        return answer.json();
    }
}
