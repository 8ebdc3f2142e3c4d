package io.quarkiverse.raftconfig.deployment;

import java.util.List;
import java.util.Map;

import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.MethodInfo;
import org.jboss.resteasy.reactive.server.model.HandlerChainCustomizer;
import org.jboss.resteasy.reactive.server.processor.scanning.MethodScanner;

import io.quarkiverse.raftconfig.runtime.trial.RestRouteObserver;
import io.quarkus.bootstrap.classloading.QuarkusClassLoader;
import io.quarkus.builder.BuildChainBuilder;
import io.quarkus.builder.BuildProvider;
import io.quarkus.builder.ConsumeFlag;
import io.quarkus.builder.ConsumeFlags;
import io.quarkus.builder.item.SimpleBuildItem;
import io.quarkus.resteasy.reactive.server.spi.MethodScannerBuildItem;

/**
 * Adds the {@link RestRouteObserver} to each method of Quarkus REST. A {@code BuildStep} can't do that: its signature would
 * have classes that other applications lack.
 */
public final class RestRoutesProvider implements BuildProvider {

    /** The extension is enabled, and the application has Quarkus REST. */
    static final class Wanted extends SimpleBuildItem {
    }

    @Override
    public void installInto(BuildChainBuilder chain) {
        if (QuarkusClassLoader
                .isClassPresentAtRuntime("io.quarkus.resteasy.reactive.server.runtime.ResteasyReactiveRecorder")) {
            Scanner.installInto(chain);
        }
    }

    /** Only loaded with Quarkus REST. */
    private static final class Scanner implements MethodScanner {
        static void installInto(BuildChainBuilder chain) {
            chain.addBuildStep(context -> {
                if (context.consume(Wanted.class) != null) {
                    context.produce(new MethodScannerBuildItem(new Scanner()));
                }
            }).consumes(Wanted.class, ConsumeFlags.of(ConsumeFlag.OPTIONAL)).produces(MethodScannerBuildItem.class).build();
        }

        @Override
        public List<HandlerChainCustomizer> scan(MethodInfo method, ClassInfo resource, Map<String, Object> methodContext) {
            return List.of(new RestRouteObserver());
        }
    }
}
