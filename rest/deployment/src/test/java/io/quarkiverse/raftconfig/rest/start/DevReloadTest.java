package io.quarkiverse.raftconfig.rest.start;

import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.rest.GreetingResource;
import io.quarkiverse.raftconfig.testing.Remains;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusDevModeTest;

/** On a reload in dev mode, the node stops with the application, and the next node can use its port and directory. */
@Tag("applications")
class DevReloadTest {
    private static final Path DIRECTORY = StoredState.newDirectory();
    private static final int PORT = Ports.free();
    @RegisterExtension
    static final QuarkusDevModeTest APPLICATION = new QuarkusDevModeTest()
            .withApplicationRoot(jar -> jar
                    .addClass(GreetingResource.class)
                    .addAsResource(new StringAsset("""
                            quarkus.raft-config.node-id=a
                            quarkus.raft-config.data-dir=%s
                            quarkus.raft-config.members=a=localhost:%s,b=localhost:%s
                            quarkus.raft-config.startup.mode=last-known
                            quarkus.raft-config.peer.host=127.0.0.1
                            quarkus.raft-config.peer.port=%s
                            quarkus.raft-config.election-timeout=1s
                            """.formatted(DIRECTORY, PORT, Ports.free(), PORT)), "application.properties"));

    @BeforeAll
    static void storeAState() {
        StoredState.write(DIRECTORY, "a", List.of("b"), Map.of("greeting", "hello"));
    }

    @AfterAll
    static void nothingIsLeft() {
        Remains.assertNoThreads();
        Remains.assertPortIsFree(PORT);
        Remains.assertUnlocked(DIRECTORY);
    }

    @Test
    void eachReloadHasOneNode() {
        when().get("/greeting").then().body(equalTo("hello, world"));
        assertOneNode();

        // when the code changes, twice
        APPLICATION.modifySourceFile(GreetingResource.class, source -> source.replace("world", "reloaded world"));
        when().get("/greeting").then().body(equalTo("hello, reloaded world"));
        assertOneNode();
        APPLICATION.modifySourceFile(GreetingResource.class, source -> source.replace("reloaded world", "moon"));
        when().get("/greeting").then().body(equalTo("hello, moon"));
        assertOneNode();

        // and when a setting is invalid, and then corrected
        APPLICATION.modifyResourceFile("application.properties",
                it -> it.replace("election-timeout=1s", "election-timeout=-1s"));
        when().get("/greeting").then().statusCode(500).body(containsString("quarkus.raft-config.election-timeout"));
        Remains.assertNoThreads();
        Remains.assertPortIsFree(PORT);
        Remains.assertUnlocked(DIRECTORY);
        APPLICATION.modifyResourceFile("application.properties",
                it -> it.replace("election-timeout=-1s", "election-timeout=2s"));
        when().get("/greeting").then().body(equalTo("hello, moon"));
        assertOneNode();
    }

    /** A node may have several workers. The test checks after the failed start that none is left. */
    private static void assertOneNode() {
        assertThat(Remains.threads()).filteredOn(name -> !name.equals("raft-config-worker")).contains("raft-config-loop")
                .doesNotHaveDuplicates();
    }
}
