package io.quarkiverse.raftconfig.compat;

import java.util.Set;

import io.quarkus.arc.BeanCreator;
import io.smallrye.common.expression.Expression;
import io.smallrye.config.ConfigMappingInterface;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;

/** The operations that need different code with the libraries of Quarkus 3 and 4. No application can be built with 4 yet. */
public interface QuarkusCompat {
    /** That of the running application. */
    QuarkusCompat CURRENT = current();

    /** @param threads creates all threads of this Vert.x */
    DedicatedVertx startVertx(VertxOptions options, NamedThreadFactory threads);

    /** Runs {@code task} on this thread, with {@code context} as its Vert.x context. The workers of Quarkus do the same. */
    void runIn(Context context, Runnable task);

    /** Describes a {@code @ConfigMapping}, a group in one, or a class with {@code @ConfigProperties}. */
    ConfigMappingInterface mapping(Class<?> type);

    /** The class that SmallRye Config generates for a {@code @ConfigMapping} or a group in one. */
    Class<?> implementation(Class<?> mapping) throws ClassNotFoundException;

    /** The names that were given to {@code withMappingIgnore}; empty if this version does not show them. */
    Set<String> ignoredPaths(SmallRyeConfigBuilder builder);

    /** The text that a config source must return for {@code value}, if expressions in it are expanded (MP Config §5.1.4). */
    String escaped(String value);

    /** Reads a text with an expression as the configuration does. */
    Expression expression(String text);

    /**
     * Whether an injected map comes from a source that has it in one text, such as {@code map=a=1;b=2}, even if another source
     * has elements of it.
     */
    boolean prefersWholeMaps();

    /** Quarkus' own creator of a {@code @ConfigProperty} whose type has no producer in SmallRye Config. */
    BeanCreator<Object> propertyCreator();

    private static QuarkusCompat current() {
        try {
            Class.forName("io.vertx.core.impl.VertxBuilder", false, Vertx.class.getClassLoader());
            return new Quarkus3Compat();
        } catch (ClassNotFoundException withVertx5) {
            return quarkus4();
        }
    }

    private static QuarkusCompat quarkus4() {
        try {
            return Class.forName("io.quarkiverse.raftconfig.compat.Quarkus4Compat").asSubclass(QuarkusCompat.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of quarkus-raft-config does not support this version of Quarkus", e);
        }
    }
}
