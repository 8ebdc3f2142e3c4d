package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a plain copy of the store would lose when a {@link FreightService} leaves it. Each case has a service of its own,
 * because one that does not start, or does not load the file, would hide the others.
 */
enum WayOut {
    A_VALUE_THAT_WAS_NOT_READ_YET("tax.percent 7", "", "7"),
    A_SECRET_IN_A_MAP("freight.api-keys.north-sea " + WayOut.SECRET, "", "{baltic=of-the-jar, north-sea=s3cret}"),
    A_URL_THAT_REPLACES_A_URI("quarkus.rest-client.scales.url http://127.0.0.1:$QUARKUS_HTTP_PORT/scales/new", "",
            "new scales of acme in null"),
    A_DEPLOYMENT_WITH_LOCATIONS("freight.label Stored", "QUARKUS_CONFIG_LOCATIONS=site.properties", "Stored"),
    A_DEPLOYMENT_WITH_ANOTHER_PROFILE("freight.label Stored", "QUARKUS_PROFILE=staging", "Stored"),
    A_CREDENTIALS_PROVIDER_THAT_IS_REMOVED(FreightService.PROVIDER, ""),
    A_CREDENTIALS_PROVIDER_THAT_IS_FORGOTTEN(FreightService.PROVIDER, FreightService.PROVIDER);

    /** The value of each stored secret. */
    private static final String SECRET = "s3cret";
    private static final Pattern ADVISED_VARIABLE = Pattern.compile("^! \\S+: ([A-Z_]+)$", Pattern.MULTILINE);

    private final String stored;
    private final String deployment;
    private final String expected;
    private final String propertiesWithStore;
    private final String propertiesWithoutStore;

    /**
     * @param stored the arguments of {@code raft-config set}
     * @param deployment its variables, with and without the store
     * @param expected the line of {@link FreightService#values} that shows the stored value
     */
    WayOut(String stored, String deployment, String expected) {
        this(stored, deployment, expected, "", "");
    }

    WayOut(String propertiesWithStore, String propertiesWithoutStore) {
        this("db.user orders_b --and db.password=" + SECRET, "", "ORDERS_B", propertiesWithStore, propertiesWithoutStore);
    }

    WayOut(String stored, String deployment, String expected, String propertiesWithStore, String propertiesWithoutStore) {
        this.stored = stored;
        this.deployment = deployment;
        this.expected = expected;
        this.propertiesWithStore = propertiesWithStore;
        this.propertiesWithoutStore = propertiesWithoutStore;
    }

    void assertSameValuesAfterLeaving(FreightService freight) throws IOException {
        Terminal terminal = freight.terminal();

        // given a service that has started with the stored value
        freight.write(propertiesWithStore);
        freight.build(Tutorial.read("README.md").excerpts().getFirst());
        freight.start(deployment);
        soon().until(() -> terminal.run("raft-config set " + stored + " --accept unknown"), it -> it.exitCode() == 0);
        terminal.interrupt();
        freight.start(deployment);

        // when it is exported before its first request, and gets the variables that the command advises
        String export = Tutorial.read("docs/how-to/leave.md", "Export the values").steps().getFirst().commands();
        String printed = soon().until(() -> terminal.run(export), it -> it.exitCode() == 0).output();
        String secrets = ADVISED_VARIABLE.matcher(printed).results().map(it -> " " + it.group(1) + "=" + SECRET)
                .collect(Collectors.joining());
        String values = freight.values();
        assertThat(values.lines()).contains(expected);
        terminal.interrupt();
        freight.write(propertiesWithoutStore);
        freight.build("");
        freight.start(deployment + secrets);

        // then it has the same values without the extension
        assertThat(freight.values()).isEqualTo(values);
    }
}
