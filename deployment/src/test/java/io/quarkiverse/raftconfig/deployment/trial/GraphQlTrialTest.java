package io.quarkiverse.raftconfig.deployment.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import jakarta.inject.Inject;
import jakarta.validation.constraints.Min;

import org.eclipse.microprofile.graphql.GraphQLApi;
import org.eclipse.microprofile.graphql.GraphQLException;
import org.eclipse.microprofile.graphql.Name;
import org.eclipse.microprofile.graphql.Query;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.Refused;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Uni;

/** A query counts by its result, because its HTTP status is always 200. */
@Tag("applications")
class GraphQlTrialTest extends TrialsWithTraffic {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = application("quarkus-smallrye-graphql", Shares.class)
            .overrideConfigKey("quarkus.http.root-path", "/shop")
            // As in production.
            .overrideConfigKey("quarkus.smallrye-graphql.print-data-fetcher-exception", "false");

    @GraphQLApi
    public static class Shares {
        @Inject
        Divisor divisor;

        @Query
        public int share(@Name("of") @Min(1) int of) {
            return of * divisor.share();
        }

        @Query
        public Uni<Integer> later() {
            // Not in the common pool: its class loader does not lead to the configuration of the application.
            return Uni.createFrom().completionStage(CompletableFuture.supplyAsync(divisor::share, Thread::startVirtualThread));
        }

        @Query
        public int checked() throws GraphQLException {
            if (divisor.value.get() == 0) {
                throw new GraphQLException("nothing to share");
            }
            return divisor.share();
        }
    }

    @ParameterizedTest
    @CsvSource({ "{ canary: share(of: 1) }, GraphQL Query.share", "query canary { later }, GraphQL Query.later" })
    void aQueryThatThrowsAnExceptionHasFailed(String query, String route) {
        traffic(number -> query(query));

        assertThatFailuresAreFoundOn(route);
    }

    @Test
    void aQueryThatTheApplicationRejectsIsRefused() {
        traffic(number -> query("{ checked }"));

        assertThatTrial("0", LONG).isInstanceOf(Refused.class).hasMessageContaining("GraphQL Query.checked: ")
                .hasMessageContaining(" requests are refused; before, 0 of ");
    }

    @Test
    void theMistakesOfClientsDoNotFailAHarmlessValue() {
        traffic(number -> query(number % 10 == 0 ? "{ share(of: 0) }" : "{ share(of: 1) }"));

        assertThat(store.put(DIVISOR, "4", SHORT).value()).isEqualTo("4");
    }

    @Test
    void queriesThatDoNotReachTheApplicationAreNotTraffic() {
        traffic(number -> query(List.of("{ __typename }", "{ unknown }", "{ share(").get(number % 3)));

        assertThatNoRequestIsCounted();
    }

    private void query(String query) {
        send(request("/shop/graphql").header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"query\": \"" + query + "\"}")));
    }
}
