package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.mutiny.subscription.Cancellable;

/** A caller goes away before it has its answer. */
class CancelledCallsTest {

    @AfterEach
    void resetMutiny() {
        Infrastructure.resetDroppedExceptionHandler();
    }

    @Test
    void aRejectionThatNobodyAwaitsIsNotLoggedAsAnError() throws InterruptedException {
        // given a rejection that waits for the thread of its caller
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        Infrastructure.setDroppedExceptionHandler(failures::add);
        BlockingQueue<Runnable> answers = new LinkedBlockingQueue<>();
        AnyThread thread = new AnyThread();
        thread.tellsBy = answers::add;
        UniConfigStore store = new UniConfigStore(
                new ConfigClient(new InMemoryNode(), TestRules.of(WriteLimits.DEFAULTS, NameRules.DEFAULTS), thread, 0));
        Cancellable call = store.put("a", "1", WriteOptions.DEFAULTS.withExpectation(Expectation.present()))
                .replaceWithVoid().subscribe().with(nothing -> {
                }, failures::add);
        Runnable answer = answers.poll(1, TimeUnit.MINUTES);

        // when the caller cancels before that thread runs
        call.cancel();
        assertThat(answer).satisfies(Runnable::run);

        // then
        assertThat(failures).isEmpty();
    }
}
