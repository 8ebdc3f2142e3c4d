package io.quarkiverse.raftconfig.rest.live;

import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.hamcrest.Matchers.equalTo;

import java.util.List;
import java.util.logging.LogRecord;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.UriInfo;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkus.test.QuarkusUnitTest;

/** With the setting {@code live}: resources without a scope, which Quarkus REST itself turns into beans. */
class UnchangedResourcesTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .overrideConfigKey("quarkus.raft-config.live", "beans")
            .setLogRecordPredicate(it -> it.getLoggerName().contains("LiveBeansProcessor"))
            .assertLogRecords(UnchangedResourcesTest::namesTheResourceThatStays);

    @Inject
    ConfigStore store;

    private static void namesTheResourceThatStays(List<LogRecord> records) {
        assertThat(records).singleElement().extracting(it -> it.getParameters()[0]).asString()
                .isEqualTo(Counter.class.getName() + ": its field count may have state");
    }

    @ParameterizedTest
    @ValueSource(strings = { "of-interface", "with-context" })
    void aResourceFollows(String name) {
        when().get("/" + name).then().body(equalTo("old"));

        store.apply(Changes.none().put(name, "new"));

        await().atMost(ONE_MINUTE).untilAsserted(() -> when().get("/" + name).then().body(equalTo("new")));
    }

    /** As generated from OpenAPI. */
    @Path("of-interface")
    public interface Contract {
        @GET
        String get();
    }

    public static class OfInterface implements Contract {
        @ConfigProperty(name = "of-interface", defaultValue = "old")
        String word;

        @Override
        public String get() {
            return word;
        }
    }

    @Path("with-context")
    public static class WithContext {
        @ConfigProperty(name = "with-context", defaultValue = "old")
        String word;

        @Context
        @SuppressWarnings("NullAway.Init") // set by Quarkus
        UriInfo uri;

        @GET
        public String get() {
            return uri.getPath().endsWith("with-context") ? word : "another request";
        }
    }

    @Path("counter")
    public interface Counting {
        @GET
        String next();
    }

    public static class Counter implements Counting {
        @ConfigProperty(name = "counted", defaultValue = "old")
        String word;
        private int count;

        @Override
        public String next() {
            return word + " " + ++count;
        }
    }
}
