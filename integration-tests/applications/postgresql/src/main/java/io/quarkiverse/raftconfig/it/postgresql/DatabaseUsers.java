package io.quarkiverse.raftconfig.it.postgresql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import javax.sql.DataSource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;

/** Asks PostgreSQL who is connected, through each pool. It knows nothing of the extension. */
@Path("/")
public class DatabaseUsers {
    private static final String QUERY = "select session_user::text";

    private final DataSource jdbc;
    private final Pool reactive;

    DatabaseUsers(DataSource jdbc, Pool reactive) {
        this.jdbc = jdbc;
        this.reactive = reactive;
    }

    @GET
    @Path("jdbc")
    public String ofJdbc() throws SQLException {
        try (Connection connection = jdbc.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(QUERY)) {
            rows.next();
            return rows.getString(1);
        }
    }

    @GET
    @Path("reactive")
    public Uni<String> ofReactive() {
        return reactive.query(QUERY).execute().map(rows -> rows.iterator().next().getString(0));
    }
}
