package io.quarkiverse.raftconfig.runtime;

import java.lang.reflect.Type;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

import jakarta.enterprise.inject.spi.InjectionPoint;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkiverse.raftconfig.runtime.source.LiveValues;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.inject.ConfigProducerUtil;

record LiveValueSpec(String name, String type, boolean mapping, String defaultValue) {
    static LiveValueSpec of(InjectionPoint point) {
        LiveValueQualifier qualifier = point.getQualifiers().stream().filter(LiveValueQualifier.class::isInstance)
                .map(LiveValueQualifier.class::cast)
                .findFirst().orElseThrow();
        return new LiveValueSpec(qualifier.name(), qualifier.type(), qualifier.mapping(), qualifier.defaultValue());
    }

    /**
     * Creates the live value.
     *
     * @throws RuntimeException if there was no valid value before, and there is none now
     */
    LiveValue<?> in(LiveValues values) {
        return with(values.application(), values::mapping, type -> values.property(name, type, defaultOrNull()));
    }

    /**
     * The value in the configuration of an application that has no node: it never changes.
     *
     * @throws RuntimeException if there is no valid value
     */
    LiveValue<?> asDeployed() {
        SmallRyeConfig config = ConfigProvider.getConfig().unwrap(SmallRyeConfig.class);
        Object value = with(Thread.currentThread().getContextClassLoader(), config::getConfigMapping,
                type -> ConfigProducerUtil.getValue(name, type, defaultOrNull(), config));
        return () -> value;
    }

    private @Nullable String defaultOrNull() {
        return defaultValue.equals(ConfigProperty.UNCONFIGURED_VALUE) ? null : defaultValue;
    }

    private <T> T with(ClassLoader application, BiFunction<Class<?>, String, T> ofMapping, Function<Type, T> ofProperty) {
        ValueType declared = ValueType.parse(type);
        try {
            return mapping ? ofMapping.apply(declared.load(application), name)
                    : ofProperty.apply(declared.generic(application));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the application does not have the class " + e.getMessage()
                    + ", which the live value " + name + " needs", e);
        }
    }

    /**
     * A live value that is created when it is first read. It is injected before the node runs, for instance into filters of
     * Quarkus REST, or before the configuration is complete.
     */
    static final class Lazy<T> implements LiveValue<T> {
        private final Supplier<LiveValue<?>> made;
        private volatile @Nullable LiveValue<?> found;

        Lazy(Supplier<LiveValue<?>> made) {
            this.made = made;
        }

        @Override
        @SuppressWarnings("unchecked")
        public T get() {
            return (T) found().get();
        }

        @Override
        public boolean isStale() {
            return found().isStale();
        }

        private LiveValue<?> found() {
            LiveValue<?> value = found;
            if (value == null) {
                value = made.get();
                found = value;
            }
            return value;
        }
    }
}
