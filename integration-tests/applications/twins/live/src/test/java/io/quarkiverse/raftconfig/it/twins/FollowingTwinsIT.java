package io.quarkiverse.raftconfig.it.twins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.pollinterval.FibonacciPollInterval.fibonacci;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import org.assertj.core.api.SoftAssertions;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.Ports;

/**
 * A twin that follows another application gets the same answers for its own properties as a member does, and behaves the same.
 * {@link TwinsIT} shows that the member is right. The name of each follower is its value of {@code quarkus.raft-config.live}.
 */
@Tag("restarts")
class FollowingTwinsIT {

    private static final String SETTING = "quarkus.raft-config.";
    private static final String SECRET = UUID.randomUUID().toString();
    private static final String DRY_RUN = "dryRun=true";
    private static final String APPLIED = "await=applied";
    private static final int ROUND_OF_REMOVALS = 3;

    private static int port;
    private static Twin store;

    private final SoftAssertions softly = new SoftAssertions();

    @BeforeAll
    static void startStore() throws IOException {
        port = Ports.free();
        store = Twin.live("safe", Map.of(SETTING + "application", "store", SETTING + "peer.secret", SECRET,
                SETTING + "followers.host", "127.0.0.1", SETTING + "followers.port", String.valueOf(port)));
    }

    @AfterAll
    static void stopStore() {
        store.close();
    }

    @AfterEach
    void assertAll() {
        softly.assertAll();
    }

    @ParameterizedTest
    @ValueSource(strings = { "safe", "all" })
    void eachChangeHasTheResponseAndTheConsequencesThatItHasOnAMember(String application) throws Exception {
        try (Twin member = Twin.live(application, Map.of());
                Twin follower = Twin.live(application, Map.of(SETTING + "application", application, SETTING + "peer.secret",
                        SECRET, SETTING + "follow", "127.0.0.1:" + port))) {
            // given all beans but the late ones
            assertThat(follower.state()).isEqualTo(member.state());
            assertThat(follower.earlyBehavior()).isEqualTo(member.earlyBehavior());

            for (int round = 1; round <= ROUND_OF_REMOVALS; round++) {
                // when each property is changed, then the responses agree, also for a value that few types accept
                for (Change change : Change.all()) {
                    String value = round == ROUND_OF_REMOVALS ? null : change.value(round);
                    compareDryRuns(member, application, change.name(), "two words");
                    compareDryRuns(member, application, change.name(), value);
                    compareWrites(member, application, change.name(), value);
                }

                // and both work with the same values, have lost nothing, and need a restart for the same names
                soon().untilAsserted(() -> assertThat(follower.earlyBehavior()).isEqualTo(member.earlyBehavior()));
                soon().untilAsserted(() -> assertThat(follower.behavior()).isEqualTo(member.behavior()));
                assertThat(follower.state()).isEqualTo(member.state());
                soon().untilAsserted(() -> assertThat(restartPending(application))
                        .containsExactlyInAnyOrderElementsOf(
                                member.effective().path("restartPending").findValuesAsText("name")));
            }
        }
    }

    private void compareDryRuns(Twin member, String application, String name, @Nullable String value) throws Exception {
        compare(soon().until(() -> store.write(own(application, name), value, DRY_RUN), FollowingTwinsIT::isComplete),
                member.write(name, value, DRY_RUN));
    }

    private void compareWrites(Twin member, String application, String name, @Nullable String value) throws Exception {
        JsonNode expected = member.write(name, value, APPLIED);
        JsonNode actual = store.write(own(application, name), value, APPLIED);
        if (isComplete(actual)) {
            compare(actual, expected);
        }
    }

    private void compare(JsonNode actual, JsonNode expected) {
        softly.assertThat(verdict(actual)).as("%s%ninstead of%n%s", actual, expected).isEqualTo(verdict(expected));
    }

    private static List<JsonNode> verdict(JsonNode response) {
        return Stream.of("status", "effect", "keptBy", "ignoredBy").map(response::path).toList();
    }

    /** On a busy machine, the follower may answer too late. */
    private static boolean isComplete(JsonNode response) {
        return !response.has("unchecked") && !response.has("partlyChecked");
    }

    private static List<String> restartPending(String application) throws Exception {
        return store.applications().valueStream().filter(it -> it.path("name").asText().equals(application))
                .flatMap(it -> it.at("/builds/0/restartPending/names").valueStream()).map(JsonNode::asText).toList();
    }

    /** As a part of a path. */
    private static String own(String application, String name) {
        return "%25" + application + "." + name;
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(3)).pollDelay(Duration.ZERO).pollInterval(fibonacci());
    }
}
