package io.quarkiverse.raftconfig.it.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.LoadedClasses;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * What the extension adds to each start of the shop, which also has a {@code @ConfigScoped} bean. Loading classes takes most of
 * that time. If one of these numbers is exceeded: does each start need the new classes, or could they load when they are used?
 * {@code Load start-up} shows the time.
 */
class StartIT {
    /** The parts of this extension, and the libraries that only it brings. */
    private static final Map<String, Integer> CLASSES_MAX = Map.of(
            "io.quarkiverse.raftconfig", 2_020,
            "org.mapdb", 220,
            "org.eclipse.collections", 70);

    @Test
    void loadsNoMoreClassesThanItNeeds(@TempDir Path directory) throws Exception {
        // given a cluster of one that writes down each class that it loads
        Path log = directory.resolve("classes.log");
        List<String> options = new ArrayList<>(LongLimits.JVM);
        options.add(LoadedClasses.option(log));
        try (Replica replica = new Replica("a", Ports.free(), directory,
                ThreeReplicas.jar(), options, Map.of())) {

            // when it has started, and has made the first write, whose classes it loads beside the start
            replica.start();
            replica.awaitReady(Cluster.START_TIMEOUT);
            replica.put("shop.banner", "Hello");

            // then it has not loaded more than it needs
            Map<String, Integer> classes = LoadedClasses.byPackage(log);
            assertThat(CLASSES_MAX).allSatisfy((name, max) -> assertThat(classes.entrySet().stream()
                    .filter(it -> it.getKey().startsWith(name)).mapToInt(Map.Entry::getValue).sum())
                    .as(name).isPositive().isLessThanOrEqualTo(max));
        }
    }
}
