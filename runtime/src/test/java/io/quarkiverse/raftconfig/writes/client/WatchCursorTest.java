package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.ConfigWatch;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.smallrye.mutiny.Multi;

/** What a reader of changes is told, in which order, and what becomes of one that is too slow. */
class WatchCursorTest {
    private static final int WATCHES_MAX = 3;
    private static final Duration SOON = Duration.ofMillis(1);
    private static final HistoryLimits THREE_REVISIONS = new HistoryLimits(3, Long.MAX_VALUE, Long.MAX_VALUE);

    private final InMemoryNode replica = new InMemoryNode();
    private final List<Runnable> deliveries = new ArrayList<>();
    private final AnyThread thread = new AnyThread();
    private final ConfigClient client = new ConfigClient(replica, TestRules.of(WriteLimits.DEFAULTS, NameRules.DEFAULTS),
            thread, WATCHES_MAX);
    private final ConfigStore store = new BlockingConfigStore(client, thread);
    private final ReactiveConfigStore reactive = new UniConfigStore(client);

    @Test
    void whoWasToldOfAWrongStateIsToldToBeginAnew() {
        // given a replica with another state than it should have, and somebody who was told of it
        InMemoryNode right = new InMemoryNode();
        new BlockingConfigStore(new ConfigClient(right, TestRules.of(WriteLimits.DEFAULTS, NameRules.DEFAULTS), thread,
                WATCHES_MAX), thread).put("a", "1");
        store.put("a", "wrong");
        WatchCursor watch = client.open(WatchParameters.withSnapshot("", ReadOptions.LOCAL));
        watch.begin().join();
        assertThat(watch.next()).isInstanceOf(WatchEvent.Snapshot.class);

        // when the right state takes its place
        replica.replaceBy(right);

        // then the watch does not go on as if nothing had happened
        assertThat(replica.state().get("a").orElseThrow().value()).isEqualTo("1");
        assertThat(watch.next()).isInstanceOf(WatchEvent.Reset.class);
    }

    @Test
    void theStateComesFirstAndThenEachChangeInOrder() {
        // given two properties
        store.put("a", "1");
        store.put("b", "2");

        // when somebody watches, and they are changed
        Reader reader = Reader.of(reactive.watch(""), Long.MAX_VALUE);
        store.put("a", "3");
        store.delete("b");
        write("c", "4", "d", "5");

        // then each revision is one event
        assertThat(reader.seen).containsExactly("2: {a=1, b=2}", "3: UPDATE a 1>3", "4: REMOVE b 2>null",
                "5: NEW c null>4, NEW d null>5");
    }

    @Test
    void nothingIsToldOfWhatIsBelowAnotherPrefix() {
        // given properties below two prefixes, and two that only nearly are
        write("shop.a", "1", "other.a", "1");
        write("shop", "2", "shoq", "2");

        // when somebody watches one of them
        Reader reader = Reader.of(reactive.watch("shop."), Long.MAX_VALUE);
        store.put("other.a", "3");
        write("other.a", "4", "shop.b", "5");
        store.put("shop", "6");
        store.put("shop.a", "7");

        // then no more than that is told, and no event is empty
        assertThat(reader.seen).containsExactly("2: {shop.a=1}", "4: NEW shop.b null>5", "6: UPDATE shop.a 1>7");
    }

    @Test
    void aReaderGetsAsMuchAsItAsksFor() {
        // given a reader that has asked for one event
        store.put("a", "1");
        Reader reader = Reader.of(reactive.watch(""), 1);
        store.put("a", "2");
        store.put("a", "3");
        assertThat(reader.seen).containsExactly("1: {a=1}");

        // when it asks for one more, and for one more than there is
        reader.ask(1);
        assertThat(reader.seen).hasSize(2).endsWith("2: UPDATE a 1>2");
        reader.ask(2);
        assertThat(reader.seen).hasSize(3).endsWith("3: UPDATE a 2>3");

        // then that one comes when it is there
        store.put("a", "4");
        store.put("a", "5");
        assertThat(reader.seen).hasSize(4).endsWith("4: UPDATE a 3>4");
    }

    @Test
    void aReaderGoesOnFromTheRevisionThatItHas() {
        store.put("a", "1");
        store.put("a", "2");
        store.put("a", "3");
        assertThat(Reader.of(reactive.watch("", 1, "", ReadOptions.LINEARIZABLE), Long.MAX_VALUE).seen).containsExactly(
                "2: UPDATE a 1>2",
                "3: UPDATE a 2>3");
        assertThat(Reader.of(reactive.watch("", 0, "", ReadOptions.LINEARIZABLE), Long.MAX_VALUE).seen).hasSize(3);
        assertThat(Reader.of(reactive.watch("", 3, "", ReadOptions.LINEARIZABLE), Long.MAX_VALUE).seen).isEmpty();
        assertThatIllegalArgumentException().isThrownBy(() -> reactive.watch("", -5, "", ReadOptions.LINEARIZABLE));
    }

    @Test
    void aReaderThatWasTooSlowIsToldAndThatIsAll() {
        // given a history of three revisions, and a reader that has seen the state at the first
        replica.keepHistory(THREE_REVISIONS);
        store.put("a", "1");
        Reader slow = Reader.of(reactive.watch(""), 1);

        // when four more are written before it asks again
        for (int i = 2; i <= 5; i++) {
            store.put("a", "" + i);
        }
        slow.ask(10);

        // then it is told, and from where it could have gone on
        assertThat(slow.seen).containsExactly("1: {a=1}", "reset 3", "end");
        store.put("a", "6");
        assertThat(slow.seen).hasSize(3);

        // and so is one that begins too late, but not one that begins just in time
        assertThat(Reader.of(reactive.watch("", 2, "", ReadOptions.LINEARIZABLE), Long.MAX_VALUE).seen)
                .containsExactly("reset 4", "end");
        assertThat(Reader.of(reactive.watch("", 3, "", ReadOptions.LINEARIZABLE), Long.MAX_VALUE).seen).hasSize(3)
                .startsWith("4: UPDATE a 3>4");
    }

    @Test
    void aSnapshotOfTheLeaderIsNoGap() {
        // given a leader that is ahead of this node by what its history still has
        InMemoryNode leader = new InMemoryNode();
        ConfigStore leading = new BlockingConfigStore(new ConfigClient(leader, client.validator(), thread, 0), thread);
        for (ConfigStore each : List.of(store, leading)) {
            each.put("a", "1");
        }
        Reader reader = Reader.of(reactive.watch(""), Long.MAX_VALUE);
        leading.put("a", "2");
        leading.put("b", "3");

        // when this node is caught up by a snapshot, then each revision is told
        replica.install(leader);
        assertThat(reader.seen).containsExactly("1: {a=1}", "2: UPDATE a 1>2", "3: NEW b null>3");

        // when it is caught up by one that has forgotten some, then that is told
        leader.keepHistory(THREE_REVISIONS);
        for (int i = 4; i <= 8; i++) {
            leading.put("a", "" + i);
        }
        replica.install(leader);
        assertThat(reader.seen).hasSize(5).endsWith("reset 6", "end");
    }

    @Test
    void aNodeThatIsBehindItsReaderWaitsUntilItIsNot() {
        // given a reader that has seen revision 2 on another node
        InMemoryNode leader = new InMemoryNode();
        ConfigStore leading = new BlockingConfigStore(new ConfigClient(leader, client.validator(), thread, 0), thread);
        for (int i = 1; i <= 3; i++) {
            leading.put("a", "" + i);
        }
        replica.hold();
        Reader reader = Reader.of(reactive.watch("", 2, "", ReadOptions.LOCAL), Long.MAX_VALUE);
        assertThat(reader.seen).isEmpty();

        // when this node comes there, and one further
        replica.install(leader);
        replica.release();

        // then it is told what it has not seen
        assertThat(reader.seen).containsExactly("3: UPDATE a 2>3");
    }

    @Test
    void aReaderWithARevisionThatTheClusterDoesNotHaveBeginsAnew() {
        for (ReadOptions options : List.of(ReadOptions.LINEARIZABLE, ReadOptions.LOCAL)) {
            assertThat(Reader.of(reactive.watch("", 7, "", options), Long.MAX_VALUE).seen).containsExactly("reset 1", "end");
        }
        store.put("a", "1");
        for (ReadOptions options : List.of(ReadOptions.LINEARIZABLE, ReadOptions.LOCAL)) {
            assertThat(Reader.of(reactive.watch("", 7, "", options), Long.MAX_VALUE).seen).containsExactly("reset 1", "end");
        }
    }

    @Test
    void aReaderFromAnotherClusterBeginsAnewAlthoughThisOneHasItsRevision() {
        // given a reader at revision 1, and a cluster that has replaced the reader's, and has made more revisions
        String clusterId = reactive.clusterId();
        assertThat(store.clusterId()).isEqualTo(clusterId);
        replica.clusterId = new ClusterId(0, 9);
        store.put("a", "1");
        store.put("a", "2");

        // then that reader misses nothing, and one of this cluster continues
        assertThat(Reader.of(reactive.watch("", 1, clusterId, ReadOptions.LOCAL), Long.MAX_VALUE).seen)
                .containsExactly("reset 1", "end");
        assertThat(Reader.of(reactive.watch("", 1, reactive.clusterId(), ReadOptions.LOCAL), Long.MAX_VALUE).seen)
                .containsExactly("2: UPDATE a 1>2");
        try (ConfigWatch watch = store.watch("", 1, clusterId, ReadOptions.LINEARIZABLE)) {
            assertThat(watch.next(SOON).map(Reader::text)).contains("reset 1");
        }
    }

    @Test
    void aWatchThatCanNotBeginFailsAndOneThatHasBegunGoesOn() {
        Reader before = Reader.of(reactive.watch(""), Long.MAX_VALUE);
        replica.failWith(RequestFailure.NO_LEADER);
        assertThat(Reader.of(reactive.watch(""), 1).failure).isInstanceOf(NoLeader.class);
        assertThatThrownBy(() -> store.watch("", 0, "", ReadOptions.LINEARIZABLE)).isInstanceOf(NoLeader.class);
        assertThat(Reader.of(reactive.watch("", ReadOptions.LOCAL), 1).seen).containsExactly("0: {}");
        replica.failWith(null);
        store.put("a", "1");
        assertThat(before.seen).containsExactly("0: {}", "1: NEW a null>1");
    }

    @Test
    void aNodeHasOnlySoManyWatches() {
        // given the maximum number of watches, of all kinds
        Reader first = Reader.of(reactive.watch(""), 1);
        ConfigWatch second = store.watch("");
        WatchCursor third = client.open(WatchParameters.after(0, "", ReadOptions.LOCAL));

        // then one more is refused
        assertThat(Reader.of(reactive.watch(""), 1).failure).isInstanceOf(LimitExceeded.class);
        assertThatExceptionOfType(LimitExceeded.class).isThrownBy(() -> store.watch(""))
                .satisfies(it -> assertThat(it.kind()).isEqualTo(LimitExceeded.Kind.TOO_MANY_REQUESTS));

        // until others have gone, each of which counts once
        first.cancel();
        second.close();
        third.close();
        third.close();
        for (int i = 0; i < WATCHES_MAX; i++) {
            assertThat(Reader.of(reactive.watch(""), 1).failure).isNull();
        }
        assertThatThrownBy(() -> store.watch("")).isInstanceOf(LimitExceeded.class);
    }

    @Test
    void whatHasEndedByItselfCountsNoMore() {
        // given a watch that was reset, one that failed, and one whose subscriber was wrong
        replica.keepHistory(THREE_REVISIONS);
        for (int i = 0; i < 5; i++) {
            store.put("a", "" + i);
        }
        Reader.of(reactive.watch("", 0, "", ReadOptions.LINEARIZABLE), 1);
        replica.failWith(RequestFailure.NO_LEADER);
        Reader.of(reactive.watch(""), 1);
        replica.failWith(null);
        assertThat(Reader.of(reactive.watch(""), -1).failure).isInstanceOf(IllegalArgumentException.class);

        // then as many may be opened as before
        for (int i = 0; i < WATCHES_MAX; i++) {
            store.watch("");
        }
    }

    @Test
    void aReaderIsToldWhereItWantsToBe() {
        thread.tellsBy = deliveries::add;
        Reader reader = Reader.of(reactive.watch(""), Long.MAX_VALUE);
        store.put("a", "1");
        assertThat(reader.seen).isEmpty();
        deliver();
        assertThat(reader.seen).containsExactly("0: {}", "1: NEW a null>1");
        store.put("a", "2");
        store.put("a", "3");
        assertThat(deliveries).hasSize(1);
        deliver();
        assertThat(reader.seen).hasSize(4);
    }

    @Test
    void watchesEndWhenTheNodeIsAboutToStop() {
        Reader reader = Reader.of(reactive.watch(""), 1);
        ConfigWatch asked = store.watch("");
        client.endWatchesAndTrials();
        assertThat(reader.seen).containsExactly("0: {}", "end");
        assertThatIllegalStateException().isThrownBy(() -> asked.next(SOON));
        assertThatThrownBy(() -> store.watch("")).isInstanceOf(NoLeader.class);
    }

    @Test
    void aWatchMayBeAsked() {
        // given a watch that has shown the state
        store.put("a", "1");
        try (ConfigWatch watch = store.watch("")) {
            assertThat(watch.next(SOON).map(Reader::text)).contains("1: {a=1}");

            // when nothing happens, then nothing comes
            assertThat(watch.next(SOON)).isEmpty();

            // when something does, then it comes
            store.put("a", "2");
            assertThat(watch.next(SOON).map(Reader::text)).contains("2: UPDATE a 1>2");

            // and never on an event loop
            thread.isEventLoop = true;
            assertThatIllegalStateException().isThrownBy(() -> watch.next(SOON)).withMessageContaining("ReactiveConfigStore");
            thread.isEventLoop = false;

            // when the thread is interrupted, then it does not wait
            Thread.currentThread().interrupt();
            assertThat(watch.next(Duration.ofMinutes(1))).isEmpty();
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void aSnapshotShowsOnlyWhatIsBelowThePrefix() {
        write("shop.a", "1", "other.a", "2");
        try (ConfigWatch watch = store.watch("shop.")) {
            WatchEvent first = watch.next(SOON).orElseThrow();
            assertThat(first).isInstanceOfSatisfying(WatchEvent.Snapshot.class, it -> {
                assertThat(it.state().get("shop.a")).isPresent();
                assertThat(it.state().get("other.a")).isEmpty();
            });
        }
        assertThat(Reader.of(reactive.watch("shop." + Character.MAX_VALUE), 1).seen).containsExactly("1: {}");
    }

    private void write(String... namesAndValues) {
        List<Change> changes = new ArrayList<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            changes.add(new Change(namesAndValues[i], namesAndValues[i + 1], Expectation.none()));
        }
        TestWrites.write(client, new Transaction("", null, null, changes), Duration.ofMinutes(1)).await().indefinitely();
    }

    private void deliver() {
        List<Runnable> now = List.copyOf(deliveries);
        deliveries.clear();
        now.forEach(Runnable::run);
    }

    /** Asks for as much as it is told to, and notes what it gets. */
    private static final class Reader implements Flow.Subscriber<WatchEvent> {
        final List<String> seen = new ArrayList<>();
        @Nullable
        Throwable failure;
        private Flow.@Nullable Subscription subscription;

        static Reader of(Multi<WatchEvent> events, long wanted) {
            Reader reader = new Reader();
            events.subscribe().withSubscriber(reader);
            reader.ask(wanted);
            return reader;
        }

        void ask(long wanted) {
            if (subscription != null) {
                subscription.request(wanted);
            }
        }

        void cancel() {
            if (subscription != null) {
                subscription.cancel();
            }
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            this.subscription = subscription;
        }

        @Override
        public void onNext(WatchEvent event) {
            seen.add(text(event));
        }

        @Override
        public void onError(Throwable failure) {
            this.failure = failure;
        }

        @Override
        public void onComplete() {
            seen.add("end");
        }

        static String text(WatchEvent event) {
            return switch (event) {
                case WatchEvent.Snapshot snapshot ->
                    snapshot.state().revision() + ": " + snapshot.state().properties().values().stream()
                            .map(it -> it.name() + "=" + it.value()).collect(Collectors.joining(", ", "{", "}"));
                case WatchEvent.Change change ->
                    change.revision().revision() + ": " + change.revision().changes().stream().map(Reader::text)
                            .collect(Collectors.joining(", "));
                case WatchEvent.Reset reset -> "reset " + reset.oldestRevision();
            };
        }

        private static String text(PropertyChange change) {
            return change.type() + " " + change.name() + " " + value(change.before()) + ">" + value(change.after());
        }

        private static @Nullable String value(@Nullable Property property) {
            return property == null ? null : property.value();
        }
    }
}
