package io.quarkiverse.raftconfig.runtime;

import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;

import io.smallrye.mutiny.unchecked.Unchecked;

/** Hides the replicated values from the calling thread while the method runs. */
@WithoutReplicatedValues
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE)
public class WithoutReplicatedValuesInterceptor {
    @AroundInvoke
    Object aroundInvoke(InvocationContext method) throws Exception {
        RunningNode node = RaftConfigHolder.runningOrNull();
        return node == null ? method.proceed()
                : node.application().withoutReplicatedValues(Unchecked.supplier(method::proceed));
    }
}
