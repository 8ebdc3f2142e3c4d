package io.quarkiverse.raftconfig.it.cluster.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.LoadedClasses;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * Loading classes takes most of the time that the extension adds to a start, so a replica must not load the libraries that its
 * role does not need. {@code Load start-up} measures the time and counts the classes.
 */
class StartIT {
    /** MapDB, and the large libraries that it brings. */
    private static final List<String> STORAGE = List.of("org.mapdb", "org.eclipse.collections", "kotlin");

    @TempDir
    private Path directory;

    @Test
    void onlyAMemberLoadsMapDb() throws IOException {
        // given a member and a follower of the same jar, which log each class that they load
        Path memberLog = directory.resolve("member-classes.log");
        Path followerLog = directory.resolve("follower-classes.log");
        try (Cluster cluster = Cluster.of(ThreeReplicas.jar(), directory, loggingClassesTo(memberLog), 1);
                Followers followers = new Followers(cluster, directory, loggingClassesTo(followerLog))) {
            Replica follower = followers.make("follower");
            follower.useApp(ThreeReplicas.jar());

            // when both have started, and the follower has received a change
            cluster.start();
            follower.start();
            follower.awaitReady(Cluster.START_TIMEOUT);
            cluster.replicas().getFirst().put("shop.banner", "Changed");
            await().atMost(Cluster.START_TIMEOUT)
                    .until(() -> follower.get("/raft-config/v1/properties/shop.banner").body().contains("Changed"));

            // then only the member has loaded the libraries of the storage
            assertThat(LoadedClasses.byPackage(memberLog).keySet()).containsAll(STORAGE);
            assertThat(LoadedClasses.byPackage(followerLog).keySet()).contains("io.quarkiverse.raftconfig")
                    .noneMatch(name -> STORAGE.stream().anyMatch(name::startsWith));

            // and the member uses MapDB's store without its DB and the factories of collections, which load far more classes
            assertThat(Files.readAllLines(memberLog)).anyMatch(line -> line.startsWith("org.mapdb.StoreDirect "))
                    .noneMatch(line -> line.startsWith("org.mapdb.DB "))
                    .noneMatch(line -> line.startsWith("org.eclipse.collections.impl.factory."));
        }
    }

    private static List<String> loggingClassesTo(Path log) {
        List<String> options = new ArrayList<>(LongLimits.JVM);
        options.add(LoadedClasses.option(log));
        return options;
    }
}
