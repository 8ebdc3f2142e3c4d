package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Combination.OLD_VALUE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.combinations.Combination.Name;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.it.combinations.Combination.Value;

/** Clients find out what has become of a planned change that was never made. */
class UnmadePlansTest {
    private static final long AFTER_THE_BEGIN_MILLIS = 20_000;

    private final Installation installation = new Installation(Safeguard.DIRECT);

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = { "SECRET", "MARKED" })
    void aChangeIsDroppedIfAnApplicationThatStartedLaterRejectsIt(Name name) {
        // given a plan, and then an application that can't use its value
        plan(name, Value.UNUSABLE);
        installation.startOrders();
        Timeline timeline = new Timeline(installation, name.read(), name::isReadOn);

        // when it is due
        installation.time().passMillis(AFTER_THE_BEGIN_MILLIS);
        installation.restartOthers();

        // then nothing changes, and the list of plans says why
        timeline.assertIs(OLD_VALUE, List.of());
        JsonNode plans = installation.json(installation.member(), Exchange.get("plans"));
        assertThat(plans.get("plans")).isEmpty();
        assertThat(plans.path("dropped")).singleElement().satisfies(dropped -> {
            assertThat(dropped.path("name").textValue()).isEqualTo(name.written);
            assertThat(dropped.toString()).contains("application orders");
        });
        assertThat(installation.planEvents()).containsExactly("DROPPED BEGIN " + name.written, "PLANNED BEGIN " + name.written);
        new Inspection(installation, name).assertAll(OLD_VALUE, List.of());
    }

    @ParameterizedTest
    @EnumSource
    void aCancelledChangeIsInTheHistory(Name name) {
        // given a plan
        installation.startOrders();
        plan(name, Value.USABLE);
        Timeline timeline = new Timeline(installation, name.read(), name::isReadOn);

        // when it is cancelled
        installation.json(installation.member(), new Exchange("DELETE", "plans/" + name.written).query("timeout", "60s"));
        installation.time().passMillis(AFTER_THE_BEGIN_MILLIS);

        // then nothing changes
        timeline.assertIs(OLD_VALUE, List.of());
        assertThat(installation.json(installation.member(), Exchange.get("plans")).path("dropped")).isEmpty();
        assertThat(installation.planEvents()).containsExactly("CANCELLED BEGIN " + name.written,
                "PLANNED BEGIN " + name.written);
        new Inspection(installation, name).assertAll(OLD_VALUE, List.of());
    }

    private void plan(Name name, Value value) {
        installation.json(installation.member(), Exchange.put(name.written, OLD_VALUE).query("secret", name == Name.MARKED));
        installation.json(installation.member(), new Exchange("PUT", "properties/" + name.written).query("at", "10s")
                .query("timeout", "60s").header("If-Match", "*").body("text/plain", value.text));
    }
}
