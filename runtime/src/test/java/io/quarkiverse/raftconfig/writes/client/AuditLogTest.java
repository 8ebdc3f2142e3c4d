package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;

import org.jboss.logmanager.formatters.PatternFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.smallrye.mutiny.subscription.Cancellable;

/** A line for each write, whoever makes it. */
class AuditLogTest {
    private static final Logger LOGGER = Logger.getLogger("io.quarkiverse.raftconfig.audit");

    private final Formatter message = new PatternFormatter("%m");
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord record) {
            lines.add(message.format(record));
        }

        @Override
        public void flush() {
            // Nothing is held back.
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    };
    private final AnyThread thread = new AnyThread();
    private final ConfigClient client = new ConfigClient(new InMemoryNode(),
            TestRules.of(WriteLimits.DEFAULTS, NameRules.DEFAULTS), thread, 0);
    private final BlockingConfigStore store = new BlockingConfigStore(client, thread);

    @BeforeEach
    void listen() {
        LOGGER.addHandler(handler);
    }

    @AfterEach
    void stopListening() {
        LOGGER.removeHandler(handler);
    }

    @Test
    void eachWriteHasALineWithoutItsValueAndComment() {
        store.put("a", "canary", WriteOptions.DEFAULTS.withComment("canary"));
        store.delete("a");
        store.delete("a");
        TestWrites.write(client, new Transaction("alice", null, null, List.of(new Change("b", "canary", Expectation.none()))),
                Duration.ofMinutes(1)).await().indefinitely();
        store.rollback(0, "b", WriteOptions.DEFAULTS);

        assertThat(lines).containsExactly("RAFTCFG05311: orders: put a. Revision 1.",
                "RAFTCFG05311: orders: remove a. Revision 2.", "RAFTCFG05311: alice: put b. Revision 3.",
                "RAFTCFG05311: orders: roll back b* to revision 0. Revision 4.");
    }

    @Test
    void soHasAWriteWhoseCallerHasGone() throws InterruptedException {
        // given a write whose result waits for the thread of its caller
        BlockingQueue<Runnable> answers = new LinkedBlockingQueue<>();
        thread.tellsBy = answers::add;
        Cancellable call = new UniConfigStore(client).put("a", "1").subscribe().with(result -> fail("it was cancelled"));
        Runnable answer = answers.poll(1, TimeUnit.MINUTES);

        // when the caller cancels before that thread runs
        call.cancel();
        assertThat(answer).satisfies(Runnable::run);

        // then
        assertThat(lines).containsExactly("RAFTCFG05311: orders: put a. Revision 1.");
    }

    @Test
    void soHasEachThatIsRejected() {
        assertThatThrownBy(() -> store.put("quarkus.x", "canary")).isInstanceOf(Refused.class);
        assertThatThrownBy(() -> store.put("a", "canary", WriteOptions.DEFAULTS.withExpectation(Expectation.present())))
                .isInstanceOf(RevisionMismatch.class);
        assertThatThrownBy(() -> store.put("a\nb", "canary")).isInstanceOf(Refused.class);

        assertThat(lines).containsExactly("RAFTCFG05313: orders: rejected: put quarkus.x (not allowed).",
                "RAFTCFG05313: orders: rejected: put a (revision mismatch).",
                "RAFTCFG05313: orders: rejected: put a?b (not allowed).");
    }

    @Test
    void aPlanIsNamedAfterItsProperty() {
        store.put("a", "canary", WriteOptions.DEFAULTS.withUntil(Instant.now().plusSeconds(3600)));
        store.put("a", "other");

        assertThat(lines).containsExactly("RAFTCFG05311: orders: put a, plan a change of a. Revision 1.",
                "RAFTCFG05311: orders: put a. Revision 2.");
    }

    @Test
    void manyNamesAreShortened() {
        Changes changes = Changes.none();
        for (int i : IntStream.range(0, 50).toArray()) {
            changes = changes.put("n" + i, "1");
        }
        store.apply(changes);

        assertThat(lines).singleElement().asString().contains("put n0, put n1").endsWith("put n19 and 30 more. Revision 1.");
    }
}
