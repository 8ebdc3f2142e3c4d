package io.quarkiverse.raftconfig.it.live;

import static io.quarkiverse.raftconfig.it.live.LiveApplication.API;
import static io.quarkiverse.raftconfig.it.live.LiveApplication.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import jakarta.inject.Inject;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration;
import io.quarkus.agroal.DataSource;
import io.quarkus.test.junit.QuarkusTest;

@QuarkusTest
class PoolsTest {
    @Inject
    AgroalDataSource orders;
    @Inject
    @DataSource("archive")
    AgroalDataSource archive;

    @AfterEach
    void removeValues() {
        API.removeAll("datasource", "archive");
        soon().until(() -> limits(orders).maxSize() == 4 && limits(archive).maxSize() == 3);
    }

    @Test
    void aPoolGivesOutAsManyConnectionsAsIsStored() throws SQLException {
        assertThat(API.set("quarkus.datasource.jdbc.acquisition-timeout", "50ms")).isEqualTo("live");
        assertThat(API.set("quarkus.datasource.jdbc.max-size", "1")).isEqualTo("live");
        soon().until(() -> limits(orders).maxSize() == 1);
        // Connections above the maximum are closed when they return.
        soon().ignoreExceptionsInstanceOf(SQLException.class).until(() -> {
            try (Connection connection = orders.getConnection()) {
                return sessions(connection) == 1;
            }
        });

        try (Connection first = soon().ignoreExceptions().until(orders::getConnection, it -> true)) {
            // then a second caller times out
            assertThatThrownBy(orders::getConnection).isInstanceOf(SQLException.class);

            // until the pool may grow
            API.set("quarkus.datasource.jdbc.max-size", "2");
            soon().ignoreExceptionsInstanceOf(SQLException.class).untilAsserted(() -> orders.getConnection().close());
            assertThat(first.isValid(1)).isTrue();
        }
        assertThat(limits(archive).maxSize()).isEqualTo(3);
        assertThat(API.restartPending()).noneMatch(it -> it.contains("datasource"));
    }

    @Test
    void aPoolOpensItsNewMinimumAndClosesConnectionsAboveItsNewMaximumWhenTheyReturn() throws SQLException {
        try (Connection held = orders.getConnection()) {
            API.set("quarkus.datasource.jdbc.min-size", "4");
            soon().until(() -> sessions(held) == 4);

            API.set("quarkus.datasource.jdbc.min-size", "0");
            API.set("quarkus.datasource.jdbc.max-size", "2");
            soon().until(() -> {
                orders.getConnection().close();
                return sessions(held) == 2;
            });
        }
    }

    @Test
    void aNamedPoolFollowsItsOwnNameAndThatOfAnExpression() {
        assertThat(API.set("archive.connections", "7")).isEqualTo("live");
        soon().until(() -> limits(archive).maxSize() == 7);

        assertThat(API.set("quarkus.datasource.\"archive\".jdbc.min-size", "2")).isEqualTo("live");
        soon().until(() -> limits(archive).minSize() == 2);

        assertThat(API.restartPending()).noneMatch(it -> it.contains("archive"));
    }

    @Test
    void aNameInTheUrlNeedsARestart() {
        assertThat(API.get("/schema").json().path("declarations"))
                .filteredOn(it -> it.path("name").asText().equals("orders.database"))
                .extracting(it -> it.path("effect").asText()).containsExactly("restart");
    }

    @Test
    void aValueThatAgroalWouldRefuseIsRejected() {
        API.put("quarkus.datasource.jdbc.max-size", "0").expect(422);
        API.put("quarkus.datasource.jdbc.max-size", "many").expect(422);
        API.put("quarkus.datasource.jdbc.max-size", "").expect(422);
        API.put("quarkus.datasource.jdbc.min-size", "5").expect(422);
        API.put("quarkus.datasource.jdbc.acquisition-timeout", "-1s").expect(422);
        API.put("archive.connections", "0").expect(422);
    }

    @Test
    void aNameInAnotherFormThanTheDeployedOneIsRejectedBecauseItCouldHideTheUrl() {
        assertThat(API.put("quarkus.datasource.archive.jdbc.max-size", "5").expect(422).body()).contains("with quotes");
        assertThat(API.put("quarkus.datasource.archive.jdbc.min-size", "1").expect(422).body()).contains("with quotes");
    }

    @Test
    void theAddressAndTheLoginOfADataSourceStayProtected() {
        for (String name : List.of("jdbc.url", "password", "jdbc.new-connection-sql", "other.jdbc.max-size")) {
            assertThat(API.put("quarkus.datasource." + name, "1").expect(422).body()).contains("is protected");
        }
    }

    private static int sessions(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("select count(*) from information_schema.sessions")) {
            result.next();
            return result.getInt(1);
        }
    }

    private static AgroalConnectionPoolConfiguration limits(AgroalDataSource pool) {
        return pool.getConfiguration().connectionPoolConfiguration();
    }
}
