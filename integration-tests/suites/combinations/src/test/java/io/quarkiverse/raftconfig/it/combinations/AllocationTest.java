package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.sun.management.ThreadMXBean;

import io.quarkiverse.raftconfig.it.combinations.Combination.Name;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/**
 * Counts the bytes that a write allocates on one simulated member, and fails if they have grown by a fifth. Unlike a time, this
 * figure does not depend on the machine. The member runs in the thread of the test, without Quarkus REST, TLS and MapDB.
 * <p>
 * If a test fails, look for work that a write repeats or does not need. Raise a figure only for work that must be done.
 */
@Tag("slow")
class AllocationTest {

    private static final long PUT_IN_JAVA_BYTES = 51_500;
    private static final long PUT_OVER_HTTP_BYTES = 75_000;
    private static final long IMPORTED_PROPERTY_BYTES = 21_000;

    private static final int WRITES = 200;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int OTHER_APPLICATIONS = 200;
    private static final String VALUE = "x".repeat(97);

    private final Store store = new Store();

    @Test
    void aPutInJavaStaysWithinItsBudget() {
        assertWithinAFifth(store.bytesOfPutInJava(), PUT_IN_JAVA_BYTES, "a put in Java");
    }

    @Test
    void aPutOverHttpStaysWithinItsBudget() {
        assertWithinAFifth(store.bytesOfPut(Name.PLAIN.written), PUT_OVER_HTTP_BYTES, "a put over HTTP");
    }

    @Test
    void anImportStaysWithinItsBudget() {
        assertWithinAFifth(store.bytesOfImportedProperty(100), IMPORTED_PROPERTY_BYTES, "a property in an import");
    }

    @Test
    void anImportGrowsNoFasterThanItsFile() {
        long small = store.bytesOfImportedProperty(200);

        assertWithinAFifth(store.bytesOfImportedProperty(2_000), small, "a property in a file of ten times the size");
    }

    @Test
    void otherApplicationsDoNotMakeWritesMoreExpensive() {
        // given a second store with more applications. Both have as many log entries, because the simulated disk copies them
        Store full = new Store();
        for (int i = 0; i < OTHER_APPLICATIONS; i++) {
            store.put("%billing.limit", VALUE);
            store.put("%billing.limit", VALUE);
            full.importFile("app-" + i, 20, 0);
            full.createToken("app-" + i);
        }

        // when and then
        assertWithinAFifth(full.bytesOfPut("%orders.limit"), store.bytesOfPut("%orders.limit"), "a put beside many");
        assertWithinAFifth(full.bytesOfImportedProperty(100), store.bytesOfImportedProperty(100),
                "a property in an import beside many");
    }

    private static void assertWithinAFifth(long bytes, long known, String what) {
        System.out.println(what + ": " + bytes + " bytes, against " + known);
        assertThat(bytes).as("the bytes that are allocated for %s", what).isPositive().isLessThan(known * 6 / 5);
    }

    /** One member. */
    private static final class Store {

        private final Installation installation = new Installation(1, Safeguard.DIRECT,
                Instant.parse("2020-01-01T00:00:00Z"));
        private final WiredNode member = installation.leader();

        void put(String name, String value) {
            assertThat(installation.send(member, Exchange.put(name, value).query("timeout", TIMEOUT.toSeconds() + "s"))
                    .isSuccess()).isTrue();
        }

        void createToken(String application) {
            installation.get(member.client().createToken(application, List.of("prod"), false, "ann", null, TIMEOUT));
        }

        long bytesOfPutInJava() {
            return bytesOfEach(WRITES, number -> installation.get(member.store().put(Name.PLAIN.written, VALUE + number)));
        }

        long bytesOfPut(String name) {
            return bytesOfEach(WRITES, number -> put(name, VALUE + number));
        }

        long bytesOfImportedProperty(int properties) {
            return bytesOfEach(2, number -> importFile("orders", properties, number)) / properties;
        }

        void importFile(String application, int properties, int value) {
            String file = IntStream.range(0, properties).mapToObj(it -> "group-" + it + ".setting=" + value)
                    .collect(Collectors.joining("\n"));
            Exchange request = new Exchange("POST", "import").query("application", application)
                    .query("timeout", TIMEOUT.toSeconds() + "s").header("If-Match", "*").body("text/plain", file);
            assertThat(installation.send(member, request).isSuccess()).isTrue();
        }

        /** As many writes come first and are not counted, because the first ones load classes and create the names. */
        private static long bytesOfEach(int writes, IntConsumer write) {
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            IntStream.range(0, writes).forEach(write);
            long before = threads.getCurrentThreadAllocatedBytes();
            IntStream.range(writes, 2 * writes).forEach(write);
            return (threads.getCurrentThreadAllocatedBytes() - before) / writes;
        }
    }
}
