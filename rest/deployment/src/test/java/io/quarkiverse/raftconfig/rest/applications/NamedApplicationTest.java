package io.quarkiverse.raftconfig.rest.applications;

import static io.quarkiverse.raftconfig.rest.imports.Imports.IMPORT;
import static io.restassured.RestAssured.given;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.ApplicationView;
import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigChanged;
import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.OnPrefix;
import io.quarkiverse.raftconfig.OnProperty;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.rest.access.Logins;
import io.quarkiverse.raftconfig.rest.imports.Imports;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** The application {@code orders} has its own properties, and a file with them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class NamedApplicationTest {
    private static final String API = "/raft-config/v1/";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = Logins.required(new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Imports.class, Logins.class))
            .overrideConfigKey("quarkus.raft-config.application", "orders")
            // So the tests can write a shared property behind an own one.
            .overrideConfigKey("quarkus.raft-config.embedded", "false")
            .overrideConfigKey("quarkus.raft-config.list-other-applications", "false")
            .overrideConfigKey("quarkus.raft-config.live", "safe")
            .overrideConfigKey("quarkus.raft-config.names.approval", "limit")
            .overrideConfigKey("quarkus.raft-config.names.trial", "tried")
            .overrideConfigKey("quarkus.raft-config.rights.prefixes.\"%orders.\".write", "orders")
            .overrideConfigKey("quarkus.raft-config.rights.prefixes.\"%orders.\".read", "orders")
            .overrideConfigKey("quarkus.rest-client.bank.url", "http://127.0.0.1:1")
            .overrideConfigKey("quarkus.http.auth.permission.closed.paths", "${closed:/closed}")
            .overrideConfigKey("quarkus.http.auth.permission.closed.policy", "deny")
            .overrideConfigKey("quarkus.raft-config.rights.prefixes.\"%billing.\".read", "billing")
            .overrideConfigKey("staff[0]", "ann").overrideConfigKey("staff[1]", "bob").overrideConfigKey("staff[2]", "eve")
            .overrideConfigKey("%test.banner", "file"),
            Map.of("ann", "raft-config-admin", "bob", "raft-config-admin", "team", "orders", "other", "billing"))
            .setForcedDependencies(List.of(
                    Dependency.of("io.quarkus", "quarkus-elytron-security-properties-file", Version.getVersion()),
                    Dependency.of("io.quarkus", "quarkus-rest-client-jackson", Version.getVersion())));

    @Inject
    ConfigStore store;
    @Inject
    LiveComponentRegistry components;
    @Inject
    Config config;
    @Inject
    Depot depot;

    @Inject
    Doorman doorman;

    @Inject
    ApplicationView view;
    @Inject
    Sign sign;
    @Inject
    @RestClient
    Bank bank;
    @Inject
    @ConfigProperty(name = "banner")
    LiveValue<String> banner;
    @Inject
    @ConfigProperty(name = "tried", defaultValue = "old")
    LiveValue<String> tried;

    @AfterEach
    void deployedValues() {
        store.rollback(0, "", WriteOptions.DEFAULTS);
        catchUp();
    }

    /** The first test, because only a new cluster can be restored. */
    @Test
    @Order(1)
    void aBackupHasOwnPropertiesUnderTheirStoredNames() {
        ConfigState state = new ConfigState();
        state.apply(1, CommandCodec.encode(new Transaction(new Transaction.Stamp(1_000, 10, Long.MAX_VALUE), "ann", null, null,
                List.of(new Transaction.Change("banner", "shared", Expectation.none()),
                        new Transaction.Change("%orders.banner", "own", Expectation.none())))));
        state.publish();

        by("ann").contentType("application/octet-stream").body(Backup.of(state.published(), "cafe", "a", 2_000).toBytes())
                .post(API + "restore").then().statusCode(200);

        await().atMost(ofMinutes(1)).until(() -> banner.get().equals("own"));
        assertThat(Backup.read(by("ann").get(API + "backup").asByteArray()).state().properties()).containsOnlyKeys("banner",
                "%orders.banner");
    }

    @Test
    void anOwnPropertyWinsAndTheResponsesSaySo() {
        // when it is written, then it is for this application
        put("%orders.banner", "own").statusCode(201).body("effect", equalTo("live")).body("inactiveProfile", nullValue())
                .body("shadowedBy", nullValue());
        put("%billing.banner", "other").statusCode(201).body("inactiveProfile", equalTo(true));

        // and it overrides shared ones, also in a dry run
        for (String shared : List.of("banner", "%test.banner")) {
            put(shared, "shared", "?dryRun=true").body("shadowedBy.name", equalTo("%orders.banner"));
            put(shared, "shared").statusCode(201).body("shadowedBy.name", equalTo("%orders.banner"));
        }
        assertThat(banner.get()).isEqualTo("own");
        assertThat(sign.text()).isEqualTo("own []");
        effective().body("properties.findAll { it.effective }.name", contains("%orders.banner"));

        // until it is removed
        store.delete("%orders.banner");
        catchUp();
        assertThat(banner.get()).isEqualTo("shared");
        assertThat(sign.text()).isEqualTo("shared []");
    }

    @Test
    void aTeamSeesOnlyItsApplicationAndItsOwnProperties() {
        write(Map.of("banner", "shared", "%orders.banner", "own", "%orders.depot.mode", "new", "%billing.banner", "other"));

        by("team").get(API + "applications").then().body("applications.name", contains("orders"))
                .body("applications[0].builds[0].restartPending.names", hasItem("depot.mode"));
        by("other").get(API + "applications").then().body("applications", empty());
        by("other").get(API + "applications/orders/schema").then().statusCode(403);
        by("other").get(API + "applications/orders/effective").then().statusCode(403);
        by("other").get(API + "applications/orders/standalone").then().statusCode(403);
        by("other").get(API + "applications/billing/schema").then().statusCode(404);
        by("team").get(API + "applications/orders/schema").then().body("declarations",
                equalTo(by("ann").get(API + "schema").path("declarations")));
        by("team").get(API + "applications/orders/effective?prefix=banner").then().body("properties.name",
                contains("%orders.banner"));

        String next = by("ann").get(API + "applications/orders/effective?limit=2").then()
                .body("properties.effective", contains(true, true)).extract().path("next");
        by("ann").get(API + "applications/orders/effective?after=" + next).then().body("properties.effective", contains(false))
                .body("properties.shadowedBy.name", contains("%orders.banner"));
    }

    @Test
    void theNamesOfOtherApplicationsAreNotListedButCanBeLookedUp() {
        write(Map.of("shared", "1", "%test.profiled", "2", "%orders.own", "3", "%billing.other", "4"));

        // Not through Config: the build would find that call, and no name of this application would count as unused.
        assertThat(config.getConfigSources()).filteredOn(it -> it.getName().equals("raft-config")).singleElement()
                .satisfies(it -> assertThat(it.getPropertyNames()).containsOnly("shared", "%test.profiled", "%orders.own"));
        assertThat(config.getValue("%billing.other", String.class)).isEqualTo("4");
        by("ann").get(API + "properties").then().body("properties.name", hasItem("%billing.other"));
    }

    @Test
    void theElementsOfAListOfAnotherApplicationAreOnlyFoundOneByOne() {
        write(Map.of("%billing.steps[0]", "a", "%orders.stages[0]", "b"));

        assertThat(config.getOptionalValues("stages", String.class)).contains(List.of("b"));
        assertThat(config.getOptionalValues("%billing.steps", String.class)).isEmpty();
        assertThat(config.getValue("%billing.steps[0]", String.class)).isEqualTo("a");
    }

    @Test
    void theStatusHasTheNameAsTheStrongestProfile() {
        by("ann").get(API + "status").then().body("application.name", equalTo("orders")).body("application.profiles",
                contains("orders", "test"));
    }

    @Test
    void beansAndMappingsFollowOwnListsAndKeys() {
        write(Map.of("tags[0]", "a", "tags[1]", "b", "depot.fees.a", "1"));
        assertThat(sign.text()).isEqualTo("file [a, b]");
        assertThat(depot.fees()).isEqualTo(Map.of("a", 1));

        write(Map.of("%orders.tags[0]", "x", "%orders.depot.fees.b", "2"));
        assertThat(sign.text()).isEqualTo("file [x]");
        assertThat(depot.fees()).isEqualTo(Map.of("a", 1, "b", 2));

        write(Map.of("%orders.tags", "y,z"));
        assertThat(sign.text()).isEqualTo("file [y, z]");
    }

    @Test
    void anOwnValueOfAHeldNameWaitsForARestart() {
        put("%orders.depot.mode", "new").body("effect", equalTo("restart")).body("keptBy", not(empty()));
        put("%orders.depot.fees.a", "1").body("effect", equalTo("live"));

        assertThat(depot.mode()).isEqualTo("old");
        assertThat(depot.fees()).containsOnlyKeys("a");
        effective().body("restartPending.name", contains("depot.mode"));
    }

    @Test
    void anOwnLogLevelWinsWhateverItsQuotes() {
        put("quarkus.log.category.\"picking\".level", "ERROR").statusCode(201);
        put("%orders.quarkus.log.category.picking.level", "DEBUG").statusCode(201);
        put("%orders.quarkus.log.category.\"org.packing\".level", "DEBUG").statusCode(201);

        assertThat(Logger.getLogger("picking").getLevel().intValue()).isEqualTo(Level.FINE.intValue());
        assertThat(Logger.getLogger("org.packing").getLevel().intValue()).isEqualTo(Level.FINE.intValue());
    }

    @Test
    void anOwnAddressWinsAgainstASharedOneWithAnotherName() {
        String server = "http://localhost:" + RestAssured.port + "/banks/";
        put("quarkus.rest-client.bank.uri", server + "shared").statusCode(201);
        assertThat(bank.name()).isEqualTo("shared");

        put("%orders.quarkus.rest-client.bank.url", server + "own").statusCode(201).body("effect", equalTo("live"));

        assertThat(bank.name()).isEqualTo("own");
        effective().body("properties.findAll { it.effective }.name", contains("%orders.quarkus.rest-client.bank.url"));
    }

    @Test
    void ownPropertiesMustNotPreventTheNextStart() {
        put("%orders.depot.fees.a", "banana").statusCode(422);
        put("%orders.depot.mdoe", "new").statusCode(422);
        put("%orders.depot.servers[0].port", "1").statusCode(422);

        // A first element replaces the shared list, so it does not get the shared host.
        write(Map.of("depot.servers[0].host", "a", "depot.servers[1].host", "b"));
        put("%orders.depot.servers[0].port", "1").statusCode(422);
        put("%orders.depot.servers[1].port", "1").statusCode(201);
    }

    @Test
    void anOwnListMustNotHideWhatAnotherElementNeeds() {
        write(Map.of("depot.servers[0].host", "a", "depot.servers[1].host", "b", "%orders.depot.servers[1].port", "1"));

        put("%orders.depot.servers[0].host", "x").statusCode(422).body("detail", containsString("servers[1].host"));
    }

    @Test
    void theRemovalOfAnOwnListMustNotRevealHalfAnElement() {
        write(Map.of("%orders.depot.servers[0].host", "x"));
        write(Map.of("depot.servers[0].host", "a", "depot.servers[1].port", "1"));

        by("ann").delete(API + "properties/{name}", "%orders.depot.servers[0].host").then().statusCode(422).body("detail",
                containsString("servers[1].host"));
    }

    @Test
    void ownPropertiesDoNotReachSecuritySettings() {
        put("%orders.quarkus.http.auth.permission.closed.policy", "permit").statusCode(422);
        put("%orders.closed", "/nothing").statusCode(422);
        put("%orders.quarkus.raft-config.application", "billing").statusCode(422);
    }

    @Test
    void anOwnValueCanBeTemporary() {
        write(Map.of("banner", "shared"));

        put("%orders.banner", "own", "?until=1h").statusCode(201);
        assertThat(banner.get()).isEqualTo("own");
        assertThat(export("").extract().asString()).doesNotContain("banner");

        store.put("%orders.banner", "later", WriteOptions.DEFAULTS);
        store.put("%orders.tags", "x", WriteOptions.DEFAULTS.withAt(Instant.now().plusSeconds(3600)));
        catchUp();
        assertThat(sign.text()).isEqualTo("later []");
    }

    /** The trial takes ten seconds. */
    @Test
    @Tag("applications")
    void theFileOfAnApplicationIsTried() {
        send("team", "tried=new", "").statusCode(422);

        var response = CompletableFuture.supplyAsync(() -> send("team", "tried=new", "&trial=10s&unjudged=accept"));

        await().atMost(ofMinutes(1)).until(() -> tried.get().equals("new"));
        response.join().statusCode(200).body("trial.fine", equalTo(1));
        assertThat(Imports.values(store)).isEqualTo(Map.of("%orders.tried", "new"));
    }

    @Test
    void theFileOfAnApplicationIsApproved() {
        int proposal = send("team", "limit=5", "").statusCode(202).extract().path("proposal.revision");
        assertThat(config.getOptionalValue("limit", String.class)).isEmpty();

        by("bob").contentType("application/json").post(API + "proposals/" + proposal + "/approval").then().statusCode(200);

        assertThat(config.getValue("limit", String.class)).isEqualTo("5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "&profile=prod    | {%orders.a=prod, %orders.b=all, %orders.d=own}",
            "&profile=test    | {%orders.a=all, %orders.b=two, %orders.c=two, %orders.d=own}",
            "&profile=prod,eu | {%orders.a=eu, %orders.b=all, %orders.d=own}",
            "&profile=eu,prod | {%orders.a=prod, %orders.b=all, %orders.d=own}",
    })
    void anImportTakesTheValuesOfOneProfile(String query, String stored) {
        send("team", """
                a=all
                %prod.a=prod
                %eu.a=eu
                b=all
                %dev,test.b=two
                %dev,test.c=two
                %dev.quarkus.http.port=${PORT}
                %prod.d=prod
                %orders.d=own
                """, query).statusCode(200);

        assertThat(Imports.values(store)).hasToString(stored);
    }

    @Test
    void anImportNeedsTheProfileIfTheApplicationReadsOtherValues() {
        for (String text : List.of("a=all\n%prod.a=prod", "a=all\n%test.a=test")) {
            send("team", text, "").statusCode(400).body("detail", containsString("Add profile=test"));
        }
        assertThat(Imports.values(store)).isEmpty();

        // Values that are not imported anyway don't count.
        send("team", "a=all\n%prod.a=all\n%prod.quarkus.http.port=1", "&skip=refused").statusCode(200);
        send("team", "a=all\n%postgres.a=pg", "&profile=prod,postgres").statusCode(200);
        assertThat(Imports.values(store)).isEqualTo(Map.of("%orders.a", "pg"));

        // A profile has the values of its parent.
        send("team", "a=all\n%prod.a=prod\n%k8s.quarkus.config.profile.parent=prod", "&profile=k8s&skip=refused")
                .statusCode(200);
        assertThat(Imports.values(store)).isEqualTo(Map.of("%orders.a", "prod"));
    }

    @Test
    void aProfileOfAllApplicationsIsNotAnApplication() {
        write(Map.of("%prod.a", "1"));

        file("ann", "b=1").post(IMPORT + "?mode=replace&application=prod").then().statusCode(400).body("violations.field",
                contains("application"));
        assertThat(Imports.values(store)).containsOnlyKeys("%prod.a");
    }

    @Test
    void theReportNamesDeployedElementsThatRemain() {
        send("team", "staff[0]=ann\nstaff[1]=bob\nstaff[2]=eve", "").body("changes.remaining", everyItem(nullValue()));

        String report = file("team", "staff[0]=ann\nstaff[1]=bob").accept("text/plain").post(IMPORT + "?application=orders")
                .asString();
        catchUp();

        assertThat(report).contains("! staff[2]", "one value with commas", "the deployed element stays");
        assertThat(config.getValues("staff", String.class)).containsExactly("ann", "bob", "eve");

        // The advice works.
        send("team", "staff=ann,bob", "").body("changes.remaining", everyItem(nullValue()));
        catchUp();
        assertThat(config.getValues("staff", String.class)).containsExactly("ann", "bob");
    }

    @Test
    void aHiddenValueIsShownOnlyToThoseWhoMayReadIt() {
        write(Map.of("currency", "CHF"));

        assertThat(file("ann", "currency=EUR").accept("text/plain").post(IMPORT + "?application=orders&dryRun=true").asString())
                .contains("hides currency: \"CHF\"");
        send("team", "currency=EUR", "").body("changes[0].hides[0].name", equalTo("currency")).body(not(containsString("CHF")));
    }

    @Test
    void anObserverHearsOfWhatItsApplicationReads() {
        write(Map.of("door.sign", "shared"));
        write(Map.of("%orders.door.sign", "own"));
        write(Map.of("door.sign", "hidden"));
        write(Map.of("%billing.door.sign", "other"));
        store.delete("%orders.door.sign");

        await().atMost(ofMinutes(1)).untilAsserted(() -> {
            assertThat(doorman.read()).containsExactly("door.sign shared", "%orders.door.sign own", "%orders.door.sign hidden");
            assertThat(doorman.stored()).containsExactly("NEW", "REMOVE");
        });
    }

    @Test
    void theViewOfASnapshotHasWhatTheApplicationReads() {
        write(Map.of("a", "shared", "%orders.a", "own", "%test.b", "test", "%billing.c", "other", "tags[1]", "b",
                "%orders.tags[0]", "x"));

        assertThat(view.of(store.snapshot()).properties().values()).extracting(it -> it.name() + "=" + it.value())
                .containsExactly("a=own", "b=test", "tags[0]=x");
        assertThat(store.snapshot().properties()).containsKeys("%orders.a", "%billing.c");
    }

    @Test
    void aMistypedProfileImportsNothing() {
        for (String profiles : List.of("prd", "prod,ue")) {
            send("team", "a=all\n%prod.a=prod\n%eu.a=eu", "&profile=" + profiles).statusCode(400).body("violations.field",
                    contains("profile"));
        }
        assertThat(Imports.values(store)).isEmpty();

        // A file without profiles fits each, and the default needs no values in the file.
        send("team", "a=all\n%orders.b=own", "&profile=staging").statusCode(200);
        send("team", "a=all\n%dev.a=dev", "").statusCode(200);
    }

    @Test
    void aValueForAllDoesNotTakeThePlaceOfOneThatIsLeftOut() {
        send("team", "a=1\nurl=local\n%prod.url=${URL}\ntoken=local\n%prod.token=", "&skip=refused&profile=prod")
                .statusCode(200)
                .body("skipped.name", contains("%orders.url")).body("missingSecrets", contains("%orders.token"));
        Imports.file("json", "{\"token\": \"local\", \"%prod.token\": null}").auth().preemptive().basic("team", "team")
                .post(IMPORT + "?application=orders&dryRun=true&profile=prod").then().statusCode(200)
                .body(not(containsString("NEW")));

        assertThat(Imports.values(store)).containsOnlyKeys("%orders.a");
    }

    @Test
    void aReplaceChangesOnlyTheOwnPropertiesAndNeedsOnlyTheirRights() {
        write(Map.of("a", "1", "%billing.a", "1", "%orders-eu.a", "1", "%orders.a", "1", "%orders.shop.a", "1"));

        send("team", "shop.b=2", "&mode=replace&prefix=shop.").statusCode(200).body("changes.name",
                contains("%orders.shop.b", "%orders.shop.a"));
        send("team", "banner=2", "&mode=replace&unused=reject").statusCode(200);
        send("team", "baner=2", "&mode=replace&unused=reject").statusCode(422).body("detail",
                containsString("Did you mean %orders.banner?"));

        assertThat(Imports.values(store)).containsOnlyKeys("a", "%billing.a", "%orders-eu.a", "%orders.banner");
        file("team", "a=2").post(IMPORT + "?application=billing").then().statusCode(403);
        by("team").get(API + "export?application=billing").then().statusCode(403);
    }

    @ParameterizedTest
    @ValueSource(strings = { "properties", "yaml", "json" })
    void anExportHasNoProfileAndNoSecretAndIsImportedWithoutAChange(String format) {
        write(Map.of("shared", "1", "%orders.a.b", "1", "%orders.tags[0]", "x", "%orders.db.password", "canary"));

        String text = export("&format=" + format).statusCode(200).extract().asString();

        assertThat(text).contains("tags", "password").doesNotContain("orders", "shared", "canary");
        Imports.file(format, text).auth().preemptive().basic("team", "team").post(IMPORT + "?application=orders&mode=replace")
                .then().statusCode(200).body("changes", empty());
        assertThat(config.getValue("db.password", String.class)).isEqualTo("canary");
        assertThat(export("&prefix=a.&format=" + format).extract().asString()).contains("1").doesNotContain("tags");
    }

    @Test
    void anExportOfAllHasTheSharedListThatThisApplicationDoesNotSee() {
        write(Map.of("tags[0]", "a", "tags[1]", "b", "%orders.tags", "x"));

        by("ann").get(API + "export").then().body(containsString("tags[1]=b"));
    }

    @Test
    void driftIsFoundAmongTheOwnProperties() {
        send("team", "a=1", "&mode=replace&source=orders&drift=overwrite").statusCode(200);
        write(Map.of("a", "9", "%orders.a", "9"));

        send("team", "a=1", "&mode=replace&source=orders").statusCode(409).body("drift.name", contains("%orders.a"));
    }

    @Test
    void aWrongFileOrParameterRemovesNothing() {
        write(Map.of("%orders.a", "1"));

        send("team", "%dev.a=2", "&mode=replace").statusCode(400).body("detail", containsString("other profiles than prod"));
        send("team", "b=1\n%prod.%orders.a=2", "&mode=replace").body("violations.field", hasItem("%orders.%prod.%orders.a"));
        Imports.file("json", "{\"message\": \"Not Found\", \"status\": \"404\"}").auth().preemptive().basic("team", "team")
                .post(IMPORT + "?application=orders&mode=replace").then().statusCode(400);
        for (String query : List.of("application=", "application=a.b", "profile=prod", "application=orders&profile=",
                "application=orders&profile=a.b")) {
            file("ann", "b=1").post(IMPORT + "?mode=replace&" + query).then().statusCode(400);
        }
        by("ann").get(API + "export?application=a.b").then().statusCode(400);

        assertThat(Imports.values(store)).containsOnlyKeys("%orders.a");
    }

    @Test
    void aSpringClientGetsTheOwnPropertiesAsItsLastProfile() {
        write(Map.of("%prod.banner", "shared", "%orders.banner", "own"));

        by("ann").get(API + "spring/orders/prod,orders").then().body("propertySources[0].source.banner", equalTo("own"))
                .body("propertySources[1].source.banner", equalTo("shared"));
    }

    private void write(Map<String, String> values) {
        store.apply(Changes.put(values));
        catchUp();
    }

    private void catchUp() {
        components.catchUp().join();
    }

    private ValidatableResponse put(String name, String value) {
        return put(name, value, "");
    }

    private ValidatableResponse put(String name, String value, String query) {
        ValidatableResponse response = by("ann").contentType("text/plain").body(value)
                .put(API + "properties/{name}" + query, name).then();
        catchUp();
        return response;
    }

    private static ValidatableResponse effective() {
        return by("ann").get(API + "nodes/{id}/effective", by("ann").get(API + "status").<String> path("nodeId")).then();
    }

    private static ValidatableResponse export(String query) {
        return by("team").get(API + "export?application=orders" + query).then();
    }

    private static ValidatableResponse send(String user, String text, String query) {
        return file(user, text).post(IMPORT + "?application=orders" + query).then();
    }

    private static RequestSpecification file(String user, String text) {
        return Imports.file("properties", text).auth().preemptive().basic(user, user);
    }

    private static RequestSpecification by(String user) {
        return given().auth().preemptive().basic(user, user);
    }

    @ConfigMapping(prefix = "depot")
    interface Depot {
        /** The start reads it. */
        @WithDefault("old")
        String mode();

        /** By country. */
        Map<String, Integer> fees();

        /** Each needs a host. */
        Optional<List<Server>> servers();

        interface Server {
            /** Required. */
            String host();

            /** Optional. */
            @WithDefault("80")
            int port();
        }
    }

    @ApplicationScoped
    static class Start {
        void start(@Observes StartupEvent event, Depot depot) {
            assertThat(depot.mode()).isEqualTo("old");
        }
    }

    @ConfigScoped
    static class Sign {
        @ConfigProperty(name = "banner")
        String banner;
        @ConfigProperty(name = "tags")
        Optional<List<String>> tags;

        String text() {
            return banner + " " + tags.orElse(List.of());
        }
    }

    @ApplicationScoped
    static class Doorman {
        private final List<String> read = new CopyOnWriteArrayList<>();
        private final List<String> stored = new CopyOnWriteArrayList<>();

        void ofApplication(@Observes @OnProperty("door.sign") ConfigChanged event, ApplicationView view) {
            view.of(event).change("door.sign").map(PropertyChange::after)
                    .ifPresent(now -> read.add(event.revision().changes().getFirst().name() + " " + now.value()));
        }

        void ofStore(@Observes @OnPrefix("%orders.door.") ConfigChanged event) {
            stored.add(event.revision().changes().getFirst().type().name());
        }

        List<String> read() {
            return read;
        }

        List<String> stored() {
            return stored;
        }
    }

    @RegisterRestClient(configKey = "bank")
    public interface Bank {
        @GET
        String name();
    }

    @Path("banks/{name}")
    public static class Banks {
        @GET
        public String name(String name) {
            return name;
        }
    }
}
