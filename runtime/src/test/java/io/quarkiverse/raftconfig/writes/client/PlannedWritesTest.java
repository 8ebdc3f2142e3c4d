package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.Comparison;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.PlannedChange.Kind;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.RevisionCompacted;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.PlannedTime.Clocks;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.writes.DuePlans;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;

/** Planned writes in the two stores, and the leader that makes them. */
class PlannedWritesTest {
    private static final WriteLimits LIMITS = new WriteLimits(200, 100, new StoreLimits(100, 100_000), 20, 2_000, 3_000,
            600_000, false);
    private final Instant noon = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
    private final Instant evening = noon.plusSeconds(3_600);

    private final InMemoryNode replica = new InMemoryNode();
    private final AnyThread thread = AnyThread.alone();
    private final List<String> notAllowed = new ArrayList<>();
    private final ConfigClient client = new ConfigClient(replica, TestRules.of(LIMITS, NameRules.DEFAULTS,
            (name, value) -> notAllowed.contains(value) ? List.of(ReasonCode.INVALID_VALUE.of("is wrong")) : List.of()), thread,
            10);
    private final ConfigStore store = new BlockingConfigStore(client, thread);
    private final ReactiveConfigStore reactive = new UniConfigStore(client);

    private ConfigClient makesPlans = client;
    private Instant now = noon.minusSeconds(60);
    private boolean leads = true;
    private final List<Duration> delays = new ArrayList<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private final DuePlans due = new DuePlans(replica::state, () -> leads, () -> makesPlans.writer(),
            client.validator().encryption(),
            () -> new Clocks(now, now.toEpochMilli()), () -> 0, (delay, task) -> {
                delays.add(delay);
                tasks.add(task);
            });

    @Test
    void aSaleEndsByItself() {
        // given a sale until noon
        store.put("discount", "0");
        Property sale = store.put("discount", "20", WriteOptions.DEFAULTS.withUntil(noon).withComment("sale"));
        assertThat(sale.value()).isEqualTo("20");
        assertThat(store.planned("disc")).containsExactly(
                new PlannedChange("discount", Kind.END, "0", noon, null, sale.revision(), "orders", "sale"));
        assertThat(reactive.planned("other").await().indefinitely()).isEmpty();

        // when it is noon
        passUntil(noon);

        // then the leader restores the old value, once, in the name of who planned it
        assertThat(store.get("discount")).get().extracting(Property::value, Property::modifiedBy, Property::comment)
                .containsExactly("0", "orders", "planned end of: sale");
        assertThat(store.planned("")).isEmpty();
        assertThat(tasks).isEmpty();
    }

    @Test
    void aPlannedWriteShowsWhatWillBe() {
        Property planned = reactive.put("discount", "20", WriteOptions.DEFAULTS.withAt(noon).withUntil(evening)).await()
                .indefinitely();
        assertThat(planned.name()).isEqualTo("discount");
        assertThat(planned.value()).isEqualTo("20");
        assertThat(planned.version()).as("it does not exist yet").isZero();
        assertThat(planned.createdRevision()).isZero();
        assertThat(store.get("discount")).isEmpty();

        passUntil(noon);
        assertThat(store.get("discount")).get().extracting(Property::value).isEqualTo("20");
        passUntil(evening);
        assertThat(store.get("discount")).isEmpty();
    }

    @Test
    void aPlanCanBeCancelled() {
        store.put("discount", "20", WriteOptions.DEFAULTS.withUntil(noon));
        assertThat(store.cancelPlanned("discount")).isTrue();
        assertThat(reactive.cancelPlanned("discount").await().indefinitely()).isFalse();
        passUntil(noon);
        assertThat(store.get("discount")).get().extracting(Property::value).isEqualTo("20");
    }

    @Test
    void severalPropertiesBeginAndEndTogether() {
        store.put("open", "false");
        store.apply(Changes.none().put("open", "true").put("banner", "Sale"), WriteOptions.DEFAULTS.withUntil(noon));
        long revision = store.snapshot().revision();
        passUntil(noon);
        assertThat(store.snapshot().revision()).isEqualTo(revision + 1);
        assertThat(store.snapshot().properties().keySet()).containsExactly("open");
        assertThat(store.get("open")).get().extracting(Property::value).isEqualTo("false");
    }

    @Test
    void whatCanNotBePlannedIsRefused() {
        WriteOptions past = WriteOptions.DEFAULTS.withUntil(Instant.now().minusSeconds(10));
        assertThatThrownBy(() -> store.put("a", "1", past)).isInstanceOf(Refused.class)
                .hasMessage("until must be a time in the future");
        WriteOptions turned = WriteOptions.DEFAULTS.withAt(evening).withUntil(noon);
        assertThatThrownBy(() -> store.put("a", "1", turned)).isInstanceOf(Refused.class).hasMessageContaining("later than at");
        WriteOptions later = WriteOptions.DEFAULTS.withAt(noon);
        assertThatThrownBy(() -> store.put("quarkus.http.port", "1", later)).isInstanceOf(Refused.class);
        assertThatThrownBy(() -> store.put("a", "1", later.withExpectation(Expectation.present())))
                .isInstanceOf(RevisionMismatch.class);
        assertThatThrownBy(() -> store.transact(Comparison.when("a", Expectation.absent()).then(Changes.none().put("a", "1")),
                later)).isInstanceOf(Refused.class);

        // A second plan would replace the end of the first.
        store.put("a", "1", WriteOptions.DEFAULTS.withUntil(evening));
        assertThatThrownBy(() -> store.put("a", "2", later)).isInstanceOf(Refused.class).hasMessageContaining("cancel the end");
        assertThat(store.planned("")).extracting(PlannedChange::at).containsExactly(evening);
    }

    @Test
    void nobodyWritesThePropertyThatStoresAPlan() {
        for (String name : List.of("%until-29261227T000000Z.a", "%at+29261227T000000Z--prod.a",
                "%proposal-0123456789abcdef-until-10m.a")) {
            String property = name.contains("prod") ? "%prod.a" : "a";
            for (Runnable write : List.<Runnable> of(() -> store.put(name, "1"), () -> store.delete(name),
                    () -> store.apply(Changes.none().put("b", "1").put(name, "1")),
                    () -> store.transact(
                            Comparison.when("b", Expectation.present()).otherwise(Changes.none().put(name, "1"))))) {
                assertThatThrownBy(write::run).isInstanceOf(Refused.class)
                        .hasMessageContaining("Write " + property + " instead")
                        .hasMessageContaining("withUntil");
            }
        }
        assertThat(replica.state().properties()).isEmpty();
    }

    @Test
    void aRepeatedPlanIsMadeOnce() {
        store.put("a", "0");
        WriteOptions once = WriteOptions.DEFAULTS.withUntil(noon).withIdempotencyKey("k");
        Property first = store.put("a", "1", once);
        store.put("a", "2");

        // Also if its time was relative, and is another one now.
        assertThat(store.put("a", "1", once.withUntil(evening))).isEqualTo(first);
        assertThat(store.get("a")).get().extracting(Property::value).isEqualTo("2");
        assertThat(store.planned("")).isEmpty();
        assertThatThrownBy(() -> store.put("a", "3", once)).isInstanceOf(Refused.class).hasMessageContaining("already used");
    }

    @Test
    void aRetryGetsItsFirstResultWhenTheHistoryHasDroppedIt() {
        // given a temporary value, a planned one, and one that has replaced an element
        store.put("a", "0");
        store.put("c[0]", "0");
        Map<String, WriteOptions> writes = Map.of("a", WriteOptions.DEFAULTS.withUntil(noon).withIdempotencyKey("a"),
                "b", WriteOptions.DEFAULTS.withAt(noon).withIdempotencyKey("b"),
                "c", WriteOptions.DEFAULTS.withIdempotencyKey("c"));
        Map<String, Property> first = Stream.of("a", "b", "c")
                .collect(
                        Collectors.toMap(name -> name, name -> store.put(name, "1", Objects.requireNonNull(writes.get(name)))));

        // when their revisions have left the history
        replica.keepHistory(HistoryLimits.NOTHING);
        long newest = store.put("other", "1").revision();

        // then a retry gets its first result, and another write with the key is still rejected
        writes.forEach((name, once) -> {
            assertThat(store.put(name, "1", once)).isEqualTo(first.get(name));
            assertThatThrownBy(() -> store.put(name, "2", once)).hasMessageContaining("already used");
            assertThatThrownBy(() -> store.put("d", "1", once)).hasMessageContaining("already used");
        });
        assertThat(replica.state().revision()).isEqualTo(newest);
    }

    @Test
    void aKeyWhoseWriteHasLeftNothingConfirmsNoOtherWrite() {
        // given a temporary value that was replaced, and whose revision has left the history
        WriteOptions once = WriteOptions.DEFAULTS.withIdempotencyKey("k");
        store.put("a", "1", once.withUntil(noon));
        store.put("a", "2");
        replica.keepHistory(HistoryLimits.NOTHING);
        store.put("other", "1");

        // when other writes have its key, then they are not reported as made
        assertThatThrownBy(() -> store.put("a", "3", once.withUntil(noon))).isInstanceOf(RevisionCompacted.class);
        assertThatThrownBy(() -> store.put("b", "1", once.withUntil(noon))).isInstanceOf(RevisionCompacted.class);
        assertThatThrownBy(() -> store.put("b", "1", once.withAt(noon))).isInstanceOf(RevisionCompacted.class);
    }

    @Test
    void aKeyWhoseRevisionHasLeftTheHistoryConfirmsNoGuessOfASecret() {
        // given a secret that an undo has restored, and whose revision has left the history
        WriteOptions once = WriteOptions.DEFAULTS.withIdempotencyKey("k");
        store.put("db.password", "canary");
        long rotated = store.apply(Changes.none().put("db.password", "new").put("db.user", "new")).revision();
        store.undo(rotated, once);
        replica.keepHistory(HistoryLimits.NOTHING);
        store.put("other", "1");

        // when the caller of the undo guesses it with the same key, then the right guess gets the answer of a wrong one
        assertThatThrownBy(() -> store.put("db.password", "canary", once)).isInstanceOf(RevisionCompacted.class);
        assertThatThrownBy(() -> store.put("db.password", "wrong", once)).isInstanceOf(RevisionCompacted.class);
    }

    @Test
    void onlyTheLeaderMakesWhatIsDue() {
        store.put("a", "1", WriteOptions.DEFAULTS.withUntil(noon));
        leads = false;
        passUntil(noon);
        assertThat(tasks).isEmpty();
        assertThat(store.get("a")).isPresent();

        // A new leader makes what is overdue.
        leads = true;
        passUntil(evening);
        assertThat(store.get("a")).isEmpty();
    }

    @Test
    void anEndIsMadeThoughItsValueIsNotAllowedAnyMore() {
        store.put("a", "0");
        store.put("a", "1", WriteOptions.DEFAULTS.withUntil(noon));
        notAllowed.add("0");
        passUntil(noon);
        assertThat(store.get("a")).get().extracting(Property::value).isEqualTo("0");
    }

    @Test
    void aBeginWhoseValueIsNotAllowedAnyMoreIsDropped() {
        store.put("a", "1");
        store.put("a", "0", WriteOptions.DEFAULTS.withAt(noon));
        notAllowed.add("0");
        passUntil(noon);
        assertThat(store.get("a")).get().extracting(Property::value).isEqualTo("1");
        assertThat(store.planned("")).isEmpty();
        assertThat(tasks).isEmpty();
    }

    @Test
    void whatWasPlannedTogetherBeginsAndEndsWhateverItsSize() {
        // given a plan as large as a write can be, of which the leader makes several changes for each property
        Changes many = Changes.none();
        for (int i = 0; i < 10; i++) {
            many = many.put("a" + i, "1".repeat(90));
        }
        store.apply(many, WriteOptions.DEFAULTS.withAt(noon).withUntil(evening));

        // then it begins and ends
        passUntil(noon);
        assertThat(store.get("a9")).isPresent();
        assertThat(store.planned("")).hasSize(10).allMatch(it -> it.kind() == Kind.END);
        passUntil(evening);
        assertThat(store.snapshot().properties()).isEmpty();
    }

    @Test
    void aValueThatIsTooLargeByNowDoesNotDelayOtherPlans() {
        // given two plans, and then a lower limit
        store.put("long", "1".repeat(90), WriteOptions.DEFAULTS.withAt(noon));
        store.put("short", "1", WriteOptions.DEFAULTS.withAt(noon.plusSeconds(1)));
        WriteLimits lower = new WriteLimits(200, 80, LIMITS.store(), 20, 2_000, 3_000, 600_000, false);
        makesPlans = new ConfigClient(replica, TestRules.of(lower, NameRules.DEFAULTS), thread, 10);

        passUntil(evening);
        assertThat(store.get("long")).isEmpty();
        assertThat(store.get("short")).isPresent();
        assertThat(store.planned("")).isEmpty();
    }

    @Test
    void aPlanThatFindsNoRoomDoesNotDelayOtherPlans() {
        // given two plans, and no room for the first one when it is due
        store.put("first", "1", WriteOptions.DEFAULTS.withAt(noon));
        store.put("second", "1", WriteOptions.DEFAULTS.withAt(noon));
        replica.failNextProposalWith(RequestFailure.STORE_FULL);

        // then the second one is made before it
        passUntil(evening);
        assertThat(store.get("second").orElseThrow().revision()).isLessThan(store.get("first").orElseThrow().revision());
        assertThat(store.planned("")).isEmpty();
    }

    @Test
    void withoutPlansNoTimerRuns() {
        store.put("a", "1");
        due.changed();
        assertThat(delays).isEmpty();
    }

    /** The wall clock may be set, so the leader looks at it every hour while there is a plan. */
    private void passUntil(Instant time) {
        due.changed();
        while (!tasks.isEmpty()) {
            Duration delay = delays.remove(0);
            assertThat(delay).isLessThanOrEqualTo(Duration.ofHours(1).plusMillis(1));
            if (now.plus(delay).isAfter(time.plusSeconds(1))) {
                delays.add(0, delay);
                break;
            }
            now = now.plus(delay);
            replica.leaderMillis = now.toEpochMilli();
            tasks.remove(0).run();
        }
        now = time.isAfter(now) ? time : now;
    }
}
