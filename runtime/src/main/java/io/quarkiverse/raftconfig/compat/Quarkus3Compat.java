package io.quarkiverse.raftconfig.compat;

import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkus.arc.BeanCreator;
import io.quarkus.arc.runtime.ConfigBeanCreator;
import io.smallrye.common.expression.Expression;
import io.smallrye.common.expression.Expression.Flag;
import io.smallrye.config.ConfigMappingInterface;
import io.smallrye.config.ConfigMappingLoader;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.vertx.core.Context;
import io.vertx.core.VertxOptions;
import io.vertx.core.impl.ContextInternal;

/** {@link QuarkusCompat} for Quarkus 3, which has Vert.x 4.5 and SmallRye Config 3. */
final class Quarkus3Compat implements QuarkusCompat {
    /** Null from SmallRye Config 3.17 on, which Quarkus 3.40 has: it does not show the ignored names. */
    private static final @Nullable Method IGNORED_PATHS = Stream.of(SmallRyeConfigBuilder.MappingBuilder.class.getMethods())
            .filter(it -> it.getName().equals("getIgnoredPaths")).findFirst().orElse(null);

    @Override
    public DedicatedVertx startVertx(VertxOptions options, NamedThreadFactory threads) {
        return new DedicatedVertx4(options, threads);
    }

    @Override
    public void runIn(Context context, Runnable task) {
        ((ContextInternal) context).dispatch(task);
    }

    @Override
    public ConfigMappingInterface mapping(Class<?> type) {
        return ConfigMappingLoader.getConfigMapping(type);
    }

    @Override
    public Class<?> implementation(Class<?> mapping) {
        return ConfigMappingLoader.ensureLoaded(mapping).implementation();
    }

    @Override
    @SuppressWarnings("unchecked")
    public Set<String> ignoredPaths(SmallRyeConfigBuilder builder) {
        try {
            return IGNORED_PATHS == null ? Set.of() : (Set<String>) IGNORED_PATHS.invoke(builder.getMappingsBuilder());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of quarkus-raft-config does not support this version of Quarkus", e);
        }
    }

    @Override
    public String escaped(String value) {
        // Backslashes before a dollar are not changed.
        return value.replace("$", "\\$");
    }

    @Override
    public Expression expression(String text) {
        return Expression.compile(text.replace("\\$", "$$"), Flag.LENIENT_SYNTAX, Flag.NO_TRIM, Flag.NO_SMART_BRACES,
                Flag.DOUBLE_COLON);
    }

    @Override
    public boolean prefersWholeMaps() {
        return true;
    }

    @Override
    public BeanCreator<Object> propertyCreator() {
        return new ConfigBeanCreator();
    }
}
