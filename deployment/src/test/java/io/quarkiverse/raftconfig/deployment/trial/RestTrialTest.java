package io.quarkiverse.raftconfig.deployment.trial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Durations.ONE_MINUTE;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.StreamingOutput;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.TrialObjection;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.Router;

/** A request of Quarkus REST counts when it has ended, by what its caller has seen. */
@Tag("applications")
class RestTrialTest extends TrialsWithTraffic {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = application("quarkus-rest", Shop.class, Cart.class, Exports.class);

    @Inject
    ReactiveConfigStore reactive;

    @Path("/")
    public static class Shop {
        @Inject
        Divisor divisor;
        @Inject
        TimeLimits limits;

        @GET
        @Path("ping")
        public String ping() {
            return "pong";
        }

        @GET
        @Path("download")
        public StreamingOutput download() {
            return out -> {
                out.write(new byte[100_000]);
                out.flush();
                out.write(divisor.share());
            };
        }

        /** The exception closes the stream, which ends the response as if it were complete. */
        @GET
        @Path("report/{bytes}")
        public StreamingOutput report(int bytes) {
            return stream -> {
                try (OutputStream out = stream) {
                    out.write(new byte[bytes]);
                    out.write(divisor.share());
                }
            };
        }

        @GET
        @Path("events")
        @Produces(MediaType.SERVER_SENT_EVENTS)
        public Multi<Long> events() {
            return Multi.createFrom().ticks().every(Duration.ofMillis(50)).onOverflow().drop();
        }

        @GET
        @Path("price")
        public Uni<Integer> price() {
            return Uni.createFrom().item(divisor.share()).onItem().delayIt()
                    .by(Duration.ofMillis(limits.trialSlowerMillis() * 5L / 2));
        }

        @Path("carts/{id: \\w{1,20}}")
        public Cart cart() {
            return new Cart(divisor);
        }
    }

    public static class Cart {
        private final Divisor divisor;

        Cart(Divisor divisor) {
            this.divisor = divisor;
        }

        @GET
        public String items() {
            return "none";
        }

        @GET
        @Path("total")
        public int total() {
            return divisor.share();
        }

        @Path("parent")
        public Cart parent() {
            return this;
        }
    }

    @ApplicationScoped
    public static class Exports {
        /** It neither logs nor reports its failure. */
        void route(@Observes Router router, Divisor divisor) {
            router.get("/export").handler(request -> request.response().setChunked(true).write("first").onSuccess(sent -> {
                if (divisor.value.get() == 0) {
                    request.response().reset();
                } else {
                    request.end();
                }
            }));
        }
    }

    @ParameterizedTest
    @CsvSource({ "/download, HTTP_1_1", "/download, HTTP_2", "/export, HTTP_1_1" })
    void aResponseThatBreaksOffAfterItsHeadersHasFailed(String path, HttpClient.Version version) throws Exception {
        HttpClient client = HttpClient.newBuilder().version(version).build();
        assertThat(client.send(request(path).build(), BodyHandlers.discarding()).version()).isEqualTo(version);
        traffic(number -> {
            var _ = client.sendAsync(request(path).build(), BodyHandlers.discarding());
        });

        assertThatFailuresAreFoundOn("GET " + path);
    }

    @ParameterizedTest
    @ValueSource(ints = { 10, 100_000 })
    void soHasOneThatAnExceptionHasEndedEarly(int bytes) {
        traffic(number -> send(request("/report/" + bytes)));

        assertThatFailuresAreFoundOn("GET /report/{bytes}");
    }

    @Test
    void aStreamThatItsClientLeavesIsNeitherAFailureNorASuccess() {
        traffic(number -> {
            var _ = http.sendAsync(request("/events").build(), BodyHandlers.ofInputStream()).thenAccept(response -> {
                try {
                    response.body().close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        });

        assertThatNoRequestIsCounted();
    }

    @Test
    void aValueThatRepairsRequestsMayMakeThemSlower() {
        // given requests that all fail at once
        store.put(DIVISOR, "0");
        awaitDivisor("0");
        traffic(number -> send(request("/price")));

        // when they take their usual time with a value, then that is written
        assertThat(store.put(DIVISOR, "4", LONG).value()).isEqualTo("4");
    }

    @Test
    void probesOfThePlatformAreNotTraffic() {
        traffic(number -> send(
                request("/ping").header("User-Agent", number % 2 == 0 ? "kube-probe/1.34" : "ELB-HealthChecker/2.0")));

        assertThatNoRequestIsCounted();
    }

    @Test
    void eachMethodOfASubResourceIsARoute() {
        traffic(number -> send(request(number % 25 == 0 ? "/carts/canary/total" : "/carts/canary")));

        assertThatFailuresAreFoundOn("GET /carts/{id}/total");
    }

    @Test
    void aClientCannotPushTheNumbersOutOfAnObjection() {
        traffic(number -> send(request("/carts/1" + "/parent".repeat(500) + "/total")));

        assertThatFailuresAreFoundOn("/parent/parent");
    }

    @Test
    void aProgramCanAcceptAnObjection() {
        traffic(number -> send(request("/carts/1/total")));
        ConfigStore lenient = store.accepting(TrialObjection.REFUSALS, TrialObjection.LATENCY, TrialObjection.ERRORS);

        assertThatThrownBy(() -> lenient.put(DIVISOR, "0", LONG)).isInstanceOf(Refused.class)
                .hasMessageContaining("ConfigStore.accepting(FAILURES)");
        assertThat(store.accepting(TrialObjection.FAILURES).put(DIVISOR, "0", SHORT).value()).isEqualTo("0");
    }

    @Test
    void soCanAReactiveOne() {
        traffic(number -> send(request("/carts/1/total")));

        Uni<Property> write = reactive.accepting(TrialObjection.FAILURES).put(DIVISOR, "0", SHORT);

        assertThat(write.await().atMost(Duration.ofMinutes(2)).value()).isEqualTo("0");
    }

    @Test
    void aTrialThatIsOvertakenSaysThatNothingWasWritten() {
        var trial = CompletableFuture.supplyAsync(() -> store.put(DIVISOR, "4", LONG));
        awaitDivisor("4");

        store.put(DIVISOR, "5");

        assertThat(trial).failsWithin(ONE_MINUTE).withThrowableThat().havingCause().isInstanceOf(RevisionMismatch.class)
                .withMessageContaining("during the trial").withMessageContaining("Nothing was written");
    }
}
