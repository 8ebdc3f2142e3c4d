package io.quarkiverse.raftconfig.runtime;

import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;

import io.quarkiverse.raftconfig.runtime.boot.StartSequence;
import io.smallrye.mutiny.unchecked.Unchecked;

/** Hides the replicated values from the calling thread while the method runs. */
@WithoutReplicatedValues
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE)
public class WithoutReplicatedValuesInterceptor {
    @AroundInvoke
    Object aroundInvoke(InvocationContext method) throws Exception {
        StartSequence start = RaftConfigHolder.sequenceOrNull();
        return start == null ? method.proceed() : start.withoutStoredValues(Unchecked.supplier(method::proceed));
    }
}
