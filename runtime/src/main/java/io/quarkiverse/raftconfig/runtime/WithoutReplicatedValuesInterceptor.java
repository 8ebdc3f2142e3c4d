package io.quarkiverse.raftconfig.runtime;

import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;

import io.quarkiverse.raftconfig.runtime.boot.EmbeddedNode;
import io.quarkiverse.raftconfig.runtime.boot.SourceReadyPhase;
import io.smallrye.mutiny.unchecked.Unchecked;

/** Hides the replicated values from the calling thread while the method runs. */
@WithoutReplicatedValues
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE)
public class WithoutReplicatedValuesInterceptor {
    @AroundInvoke
    Object aroundInvoke(InvocationContext method) throws Exception {
        EmbeddedNode node = RaftConfigHolder.runningOrNull();
        SourceReadyPhase sourcePhase = node == null ? null : node.sourcePhase();
        return sourcePhase == null ? method.proceed() : sourcePhase.source().without(Unchecked.supplier(method::proceed));
    }
}
