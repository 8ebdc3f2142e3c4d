package io.quarkiverse.raftconfig.runtime.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import jakarta.interceptor.InvocationContext;

import org.junit.jupiter.api.Test;

import io.smallrye.mutiny.Uni;

/** When a replaced instance can be destroyed: the table of {@code docs/reference/live.md}, second by second. */
class CallsInProgressTest {
    private static final int NEVER = 1_000;

    private final CallsInProgress calls = new CallsInProgress(null);

    interface Bean {
        String text();

        CompletionStage<String> later();

        Uni<String> lazy();

        Iterator<String> pages();
    }

    @Test
    void anInstanceWhoseCallsAreNotCountedStaysForAMinute() {
        assertThat(secondsUntilUnused()).isEqualTo(60);
    }

    @Test
    void oneWhoseCallsHaveEndedStaysForTwoSeconds() throws Exception {
        call("text", "done");

        assertThat(secondsUntilUnused()).isEqualTo(2);
    }

    @Test
    void aCompletionStageCountsUntilItIsComplete() throws Exception {
        CompletableFuture<String> result = new CompletableFuture<>();
        call("later", result);
        assertThat(secondsUntilUnused()).isEqualTo(NEVER);

        result.complete("done");

        assertThat(secondsUntilUnused()).isEqualTo(2);
    }

    @Test
    void aUniCountsWhileItIsSubscribedToAndMayBeSubscribedToAgain() throws Exception {
        Uni<?> result = (Uni<?>) call("lazy", Uni.createFrom().nothing());
        var subscription = result.subscribe().with(item -> {
        });
        assertThat(secondsUntilUnused()).isEqualTo(NEVER);

        subscription.cancel();

        assertThat(secondsUntilUnused()).isEqualTo(60);
    }

    @Test
    void itsOwnCallsDelayTheEndByAMinuteAtMost() throws Exception {
        call("text", "done");

        // when a timer of the instance begins a call that never ends
        calls.count(invocation("later", new CompletableFuture<>()));

        assertThat(secondsUntilUnused()).isEqualTo(60);
    }

    @Test
    void orByTenMinutesIfTheyMayComeFromAResult() throws Exception {
        call("pages", Collections.emptyIterator());

        calls.count(invocation("later", new CompletableFuture<>()));

        assertThat(secondsUntilUnused()).isEqualTo(600);
    }

    /** As another bean calls it, through the scope. */
    private Object call(String method, Object result) throws Exception {
        calls.markCounted();
        calls.handOut();
        return Objects.requireNonNull(calls.count(invocation(method, result)));
    }

    private static InvocationContext invocation(String name, Object result) throws NoSuchMethodException {
        Method called = Bean.class.getMethod(name);
        return (InvocationContext) Proxy.newProxyInstance(CallsInProgressTest.class.getClassLoader(),
                new Class<?>[] { InvocationContext.class }, (proxy, method, arguments) -> switch (method.getName()) {
                    case "getMethod" -> called;
                    case "proceed" -> result;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private int secondsUntilUnused() {
        return IntStream.range(0, NEVER).filter(second -> calls.tick()).findFirst().orElse(NEVER);
    }
}
