package io.quarkiverse.raftconfig.compat;

import java.util.Set;
import java.util.stream.Collectors;

import io.quarkus.arc.BeanCreator;
import io.quarkus.arc.runtime.ConfigPropertyCreator;
import io.smallrye.common.expression.Expression;
import io.smallrye.common.expression.Expression.Flag;
import io.smallrye.config.ConfigMappingInterface;
import io.smallrye.config.ConfigMappingLoader;
import io.smallrye.config.ConfigMappingLoader.GeneratedConfigClass;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.vertx.core.Context;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.ContextInternal;

/** {@link QuarkusCompat} for Quarkus 4, which has Vert.x 5 and SmallRye Config 4. */
public final class Quarkus4Compat implements QuarkusCompat {
    @Override
    public DedicatedVertx startVertx(VertxOptions options, NamedThreadFactory threads) {
        return new DedicatedVertx5(options, threads);
    }

    @Override
    public void runIn(Context context, Runnable task) {
        ((ContextInternal) context).dispatch(task);
    }

    @Override
    public ConfigMappingInterface mapping(Class<?> type) {
        Set<GeneratedConfigClass> generated = ConfigMappingLoader.getGeneratedConfigClasses(type);
        // For a class, SmallRye Config generates an interface first.
        Set<Class<?>> described = generated.stream().filter(it -> it.getParent().equals(type))
                .map(GeneratedConfigClass::getInterfaceType).collect(Collectors.toSet());
        return generated.stream().filter(ConfigMappingInterface.class::isInstance).map(ConfigMappingInterface.class::cast)
                .filter(it -> described.contains(it.getInterfaceType())).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(type + " is not a mapping"));
    }

    @Override
    public Class<?> implementation(Class<?> mapping) throws ClassNotFoundException {
        // Loads the class, which does not exist before if Quarkus has not built the application.
        ConfigClass.configClass(mapping).getProperties();
        return Class.forName(mapping(mapping).getClassName(), true, mapping.getClassLoader());
    }

    /** SmallRye Config 4 does not return them, so writes of these names are rejected. */
    @Override
    public Set<String> ignoredPaths(SmallRyeConfigBuilder builder) {
        return Set.of();
    }

    @Override
    public String escaped(String value) {
        return value.contains("${") ? value.replace("\\", "\\\\").replace("$", "\\$") : value;
    }

    @Override
    public Expression expression(String text) {
        return Expression.compile(text, Flag.LENIENT_SYNTAX, Flag.NO_TRIM, Flag.NO_SMART_BRACES, Flag.DOUBLE_COLON,
                Flag.ESCAPES, Flag.NO_$$);
    }

    @Override
    public boolean prefersWholeMaps() {
        return false;
    }

    @Override
    public BeanCreator<Object> propertyCreator() {
        return new ConfigPropertyCreator();
    }
}
