package io.quarkiverse.raftconfig.deployment.trial;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

@Tag("applications")
class ResteasyClassicTrialTest extends TrialsWithTraffic {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = application("quarkus-resteasy", Carts.class);

    @Path("/carts/{id}")
    public static class Carts {
        @Inject
        Divisor divisor;

        @GET
        public String items() {
            return "none";
        }

        @GET
        @Path("total")
        public int total() {
            return divisor.share();
        }
    }

    @Test
    void eachMethodIsARoute() {
        traffic(number -> send(request(number % 25 == 0 ? "/carts/canary/total" : "/carts/canary")));

        assertThatFailuresAreFoundOn("Carts.total");
    }
}
