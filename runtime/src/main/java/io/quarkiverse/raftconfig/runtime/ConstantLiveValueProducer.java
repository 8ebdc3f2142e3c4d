package io.quarkiverse.raftconfig.runtime;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Singleton;

import io.quarkiverse.raftconfig.LiveValue;

/**
 * Produces the {@code LiveValue} beans of an application that was built with {@code quarkus.raft-config.enabled=false}. Their
 * values never change.
 */
@Singleton
public class ConstantLiveValueProducer {
    /** For every type: the build has checked the injection point. */
    @Produces
    @Dependent
    @LiveValueQualifier(name = "", type = "", mapping = false)
    <T> LiveValue<T> liveValue(InjectionPoint point) {
        return new LiveValueSpec.Lazy<>(LiveValueSpec.of(point)::asDeployed);
    }
}
