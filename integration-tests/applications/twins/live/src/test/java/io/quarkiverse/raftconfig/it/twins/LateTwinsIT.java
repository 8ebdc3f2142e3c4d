package io.quarkiverse.raftconfig.it.twins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.it.Ports;

/**
 * Beans that stay are created during a trial, or on only one of two instances. The judge is a twin without the extension.
 */
@Tag("restarts")
class LateTwinsIT {
    private static final String SETTING = "quarkus.raft-config.";
    private static final String SECRET = UUID.randomUUID().toString();

    private static Map<String, String> deployed;
    private static int port;
    private static Twin store;

    @BeforeAll
    static void start() throws Exception {
        port = Ports.free();
        store = Twin.live("safe", Map.of(SETTING + "application", "store", SETTING + "peer.secret", SECRET,
                SETTING + "followers.host", "127.0.0.1", SETTING + "followers.port", String.valueOf(port)));
        try (Twin plain = Twin.plain(Map.of())) {
            deployed = plain.behavior();
        }
    }

    @AfterAll
    static void stop() {
        store.close();
    }

    @ParameterizedTest
    @CsvSource({ "safe, false", "all, false", "safe, true", "all, true" })
    void aTrialThatIsTakenBackLeavesNothing(String live, boolean isFollower) throws Exception {
        try (Twin twin = isFollower ? follower(live, live) : Twin.live(live, Map.of())) {
            // given a trial of all names that late beans read
            twin.earlyBehavior();
            String prefix = isFollower ? "%" + live + "." : "";
            if (isFollower) {
                awaitInstances(live, 1);
            }
            CompletableFuture<?> trial = (isFollower ? store : twin).tryOut(late(kind -> kind.name().endsWith("_LATE"))
                    // The zoom is held, and the style of the same mapping would wait for it.
                    .filter(it -> !(live.equals("safe") && it.name().equals("maps.zoom")))
                    .collect(Collectors.toMap(it -> prefix + it.name(), it -> it.value(1))));
            soon().untilAsserted(() -> assertThat(twin.earlyBehavior()).containsEntry("maps.style", "text2")
                    .containsEntry("legend.title", "text2").containsEntry("compass.north", "text2"));

            // when they are created, and the trial is cancelled
            twin.behavior();
            trial.cancel(true);

            // then the service is as it was deployed, and needs no restart
            soon().untilAsserted(() -> assertThat(twin.behavior()).containsAllEntriesOf(deployed));
            assertThat(twin.effective().path("restartPending")).isEmpty();
        }
    }

    @Test
    void theAnswerDoesNotDependOnTheInstanceThatIsAsked() throws Exception {
        try (Twin used = follower("safe", "maps"); Twin unused = follower("safe", "maps")) {
            // given two instances, whose late beans don't exist yet
            used.earlyBehavior();
            unused.earlyBehavior();
            awaitInstances("maps", 2);
            soon().until(() -> effect("maps.zoom").equals("restart") && effect("maps.style").equals("live"));

            // when one of them creates these, then each answer says that a restart is needed
            used.behavior();
            for (Change change : late(kind -> kind == Change.Kind.COPIED_LATE).toList()) {
                soon().untilAsserted(() -> {
                    for (int i = 0; i < 20; i++) {
                        assertThat(effect(change.name())).as(change.name()).isEqualTo("restart");
                    }
                });
            }

            // until that instance has stopped
            used.stop();
            soon().until(() -> effect("maps.style").equals("live"));
        }
    }

    private static Stream<Change> late(Predicate<Change.Kind> kinds) {
        return Change.all().stream().filter(it -> kinds.test(it.kind()));
    }

    private static String effect(String name) throws Exception {
        return store.write("%25maps." + name, "7", "dryRun=true").path("effect").asText();
    }

    private static Twin follower(String live, String application) throws IOException {
        return Twin.live(live, Map.of(SETTING + "application", application, SETTING + "peer.secret", SECRET, SETTING + "follow",
                "127.0.0.1:" + port));
    }

    private static void awaitInstances(String application, int count) {
        soon().until(() -> store.applications().valueStream()
                .anyMatch(it -> it.path("name").asText().equals(application) && it.path("instances").asInt() == count));
        soon().until(() -> !store.write("%25" + application + ".door.sign", "7", "dryRun=true").has("unchecked"));
    }

    private static ConditionFactory soon() {
        return await().atMost(Twin.PATIENCE).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(200));
    }
}
