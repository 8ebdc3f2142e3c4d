package io.quarkiverse.raftconfig.it.cluster.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A service that reads its properties in the ways that a plain copy of the store would break.
 *
 * @param terminal in {@code directory}
 * @param port for HTTP
 */
record FreightService(Path directory, Terminal terminal, String port) {

    /** The properties with which the datasource takes its login from the store. */
    static final String PROVIDER = """
            quarkus.datasource.credentials-provider=db
            quarkus.datasource.credentials-provider-name=raft-config
            """;

    private static final String DEPENDENCIES = """
            <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-rest-client</artifactId></dependency>
            <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-agroal</artifactId></dependency>
            <dependency><groupId>io.quarkus</groupId><artifactId>quarkus-jdbc-h2</artifactId></dependency>""";

    private static final String PROPERTIES = """
            tax.percent=19
            freight.api-keys.baltic=of-the-jar
            freight.ports[0]=Kiel
            freight.ports[1]=Riga
            freight.ports[2]=Oslo
            freight.label=Plain
            quarkus.rest-client.headers.Tenant=acme
            quarkus.rest-client.scales.uri=http://127.0.0.1:${quarkus.http.port}/scales/old
            quarkus.datasource.jdbc.url=jdbc:h2:./database
            quarkus.datasource.username=locked
            quarkus.datasource.password=locked
            """;

    private static final String MAPPING = """
            package freight;
            @io.smallrye.config.ConfigMapping(prefix = "freight")
            public interface Freight {
                java.util.Map<String, String> apiKeys();
                java.util.List<String> ports();
                String label();
                java.util.Optional<java.util.List<Stop>> stops();

                interface Stop {
                    String port();
                }
            }
            """;

    private static final String CLIENT = """
            package freight;
            @org.eclipse.microprofile.rest.client.inject.RegisterRestClient(configKey = "scales")
            public interface Scales {
                @jakarta.ws.rs.GET
                @jakarta.ws.rs.Path("weight")
                String weigh();
            }
            """;

    private static final String RESOURCE = """
            package freight;
            import jakarta.inject.Inject;
            import jakarta.ws.rs.*;
            @Path("/")
            public class ValuesResource {
                @Inject Freight freight;
                @Inject org.eclipse.microprofile.config.Config config;
                @Inject javax.sql.DataSource database;
                @Inject @org.eclipse.microprofile.rest.client.inject.RestClient Scales scales;

                @GET
                @Path("values")
                public String values() throws Exception {
                    try (var connection = database.getConnection()) {
                        return String.join("\\n", new java.util.TreeMap<>(freight.apiKeys()).toString(),
                                freight.ports().toString(), freight.label(), lookUp("tax", "percent"),
                                lookUp("freight", "surcharge"), lookUp("site", "name"), scales.weigh(),
                                connection.getMetaData().getUserName(), "");
                    }
                }

                private String lookUp(String prefix, String name) {
                    return config.getOptionalValue(prefix + "." + name, String.class).orElse("none");
                }

                @GET
                @Path("scales/{which}/weight")
                public String weight(@PathParam("which") String which, @HeaderParam("Tenant") String tenant,
                        @HeaderParam("Unit") String unit) {
                    return which + " scales of " + tenant + " in " + unit;
                }
            }
            """;

    void write(String moreProperties) throws IOException {
        NewProject.write(directory.resolve("src/main/resources/application.properties"), PROPERTIES + moreProperties);
        NewProject.write(directory.resolve("src/main/java/freight/Freight.java"), MAPPING);
        NewProject.write(directory.resolve("src/main/java/freight/Scales.java"), CLIENT);
        NewProject.write(directory.resolve("src/main/java/freight/ValuesResource.java"), RESOURCE);
        NewProject.write(directory.resolve("site.properties"), "site.name=Hamburg\n");
    }

    /** @param extension the dependency on it; empty for none */
    void build(String extension) throws IOException {
        NewProject.writeBuild(directory, "freight", extension + DEPENDENCIES);
        terminal.run("rm -rf target && ./mvnw -q package").success();
    }

    /** @param variables as a shell takes them before a command */
    void start(String variables) throws IOException {
        String output = terminal.start(variables + " java -Xmx128m -jar target/quarkus-app/quarkus-run.jar",
                it -> it.contains("Listening on"));
        assertThat(output).contains("Listening on");
    }

    /** One on each line. The first request creates the database, which then accepts only that login. */
    String values() throws IOException {
        return terminal.run("curl -sS 127.0.0.1:" + port + "/values").success();
    }
}
