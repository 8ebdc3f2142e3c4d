package io.quarkiverse.raftconfig.rest.openapi;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.fasterxml.jackson.databind.ObjectMapper;

import io.quarkiverse.raftconfig.api.CallerView;
import io.quarkiverse.raftconfig.api.Page;
import io.quarkiverse.raftconfig.api.RemovedView;
import io.quarkiverse.raftconfig.api.applications.ApplicationProperties;
import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.api.applications.CreatedToken;
import io.quarkiverse.raftconfig.api.applications.EffectivePage;
import io.quarkiverse.raftconfig.api.applications.InstancesView;
import io.quarkiverse.raftconfig.api.applications.RestartRequest;
import io.quarkiverse.raftconfig.api.applications.RestartView;
import io.quarkiverse.raftconfig.api.applications.SchemaView;
import io.quarkiverse.raftconfig.api.applications.StandaloneFileView;
import io.quarkiverse.raftconfig.api.applications.TokenList;
import io.quarkiverse.raftconfig.api.applications.TokenRequest;
import io.quarkiverse.raftconfig.api.cluster.ClusterRequests;
import io.quarkiverse.raftconfig.api.cluster.ClusterResults;
import io.quarkiverse.raftconfig.api.cluster.MembersView;
import io.quarkiverse.raftconfig.api.cluster.StatusView;
import io.quarkiverse.raftconfig.api.json.JsonRecords;
import io.quarkiverse.raftconfig.api.problems.ProblemView;
import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.DiffView;
import io.quarkiverse.raftconfig.api.properties.PlanList;
import io.quarkiverse.raftconfig.api.properties.PropertyHistory;
import io.quarkiverse.raftconfig.api.properties.PropertyPage;
import io.quarkiverse.raftconfig.api.properties.ProposalList;
import io.quarkiverse.raftconfig.api.properties.RevisionPage;
import io.quarkiverse.raftconfig.api.webhooks.WebhookRequest;
import io.quarkiverse.raftconfig.api.webhooks.WebhookResults;
import io.quarkiverse.raftconfig.api.writes.CancelledPlan;
import io.quarkiverse.raftconfig.api.writes.RemovedProposal;
import io.quarkiverse.raftconfig.api.writes.ResultView;
import io.quarkiverse.raftconfig.api.writes.WriteRequests;
import io.quarkiverse.raftconfig.api.writes.WriteResults;
import io.quarkiverse.raftconfig.api.writes.WriteView;
import io.quarkiverse.raftconfig.rest.ApiOperations;
import io.quarkiverse.raftconfig.rest.GreetingResource;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;

/** On request, the OpenAPI document of an application includes this API at its configured path, next to its own. */
@Tag("applications")
class OpenApiTest {
    private static final Set<String> VERBS = Set.of("get", "put", "post", "patch", "delete", "head", "options", "trace");
    /** The client begins each path with the root path of the application. */
    private static final String ROOT = "/shop";
    private static final String API = "/rest/config/v1";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-smallrye-openapi", Version.getVersion())))
            .withApplicationRoot(jar -> jar.addClasses(GreetingResource.class, ApiOperations.class, Documented.class,
                    DocumentedRecords.class))
            .overrideConfigKey("quarkus.raft-config.rest.openapi", "true")
            .overrideConfigKey("quarkus.http.root-path", ROOT)
            .overrideConfigKey("quarkus.rest.path", "/rest")
            .overrideConfigKey("quarkus.raft-config.rest.path", "/config/")
            .overrideConfigKey("greeting", "Hello");

    @Test
    void hasAllOperationsOfTheApiAndTheApplication() {
        // given an application with its own API, and configured paths for both
        when().get("/rest/greeting").then().statusCode(200);
        when().get(API + "/status").then().statusCode(200);

        // when its document is read
        JsonPath document = document();

        // then it has both APIs
        Map<String, Map<String, Object>> paths = document.getMap("paths");
        SortedSet<String> documented = new TreeSet<>();
        paths.forEach((path, item) -> item.keySet().stream().filter(VERBS::contains)
                .forEach(verb -> documented.add(verb.toUpperCase(Locale.ROOT) + " " + path)));
        SortedSet<String> answered = ApiOperations.all(ROOT + API);
        answered.add("GET " + ROOT + "/rest/greeting");
        assertThat(documented).isEqualTo(answered);
    }

    @Test
    void documentsTheHeadersOfAllResponses() {
        JsonPath document = document();
        for (String answer : List.of("paths.'" + ROOT + API + "/properties/{name}'.put.responses.'201'",
                "components.responses.RaftConfigNoLeader")) {
            assertThat(document.getMap(answer + ".headers")).as(answer)
                    .containsKeys("Raft-Config-Revision", "Raft-Config-Node", "Raft-Config-Leader");
        }
    }

    @Test
    void matchesTheResponses() throws IOException {
        // given the document
        ObjectMapper json = new ObjectMapper();
        Documented documented = new Documented(json.readTree(document().prettify()));

        // when the API gets valid and invalid requests
        String self = given().get(API + "/status").header("Raft-Config-Node");
        Map<String, Response> answers = new LinkedHashMap<>();
        answers.put("put /properties/{name}", text("1").put(API + "/properties/a.b"));
        answers.put("get /properties/{name}", given().get(API + "/properties/a.b"));
        answers.put("get /properties", given().queryParam("limit", 1).get(API + "/properties"));
        answers.put("patch /properties", given().contentType("application/merge-patch+json")
                .body("{\"a.secret\": \"1\", \"a.c\": null}").patch(API + "/properties"));
        answers.put("get /properties/{name}/history", given().get(API + "/properties/a.b/history"));
        answers.put("get /revisions", given().get(API + "/revisions"));
        answers.put("get /revisions/{revision}", given().get(API + "/revisions/1"));
        answers.put("get /diff", given().queryParam("from", 0).get(API + "/diff"));
        answers.put("post /transactions", json("{\"compare\": [{\"name\": \"a.b\", \"absent\": true}], \"failure\": "
                + "[{\"name\": \"a.d\", \"value\": \"1\"}]}").post(API + "/transactions"));
        answers.put("post /rollbacks", json("{\"toRevision\": 1, \"prefix\": \"a.d\"}").post(API + "/rollbacks"));
        answers.put("post /undos", json("{\"revision\": " + text("1").put(API + "/properties/a.u").path("revision") + "}")
                .post(API + "/undos"));
        answers.put("get /export", given().queryParam("format", "json").get(API + "/export"));
        answers.put("post /import", json("{\"a.e\": \"1\"}").header("If-Match", "*").post(API + "/import"));
        answers.put("delete /properties/{name}", given().delete(API + "/properties/a.b"));
        for (String address : List.of("/spring", "/spring-strict", "/spring-current")) {
            answers.put("get " + address + "/{application}/{profiles}", given().get(API + address + "/orders/prod"));
            answers.put("get " + address + "/{application}/{profiles}/{label}",
                    given().get(API + address + "/orders/default/a."));
        }
        answers.put("get /status", given().get(API + "/status"));
        answers.put("get /nodes/{id}/status", given().get(API + "/nodes/" + self + "/status"));
        answers.put("get /caller", given().get(API + "/caller"));
        answers.put("get /schema", given().get(API + "/schema"));
        answers.put("get /nodes/{id}/effective", given().get(API + "/nodes/" + self + "/effective"));
        answers.put("post /restarts", json("{}").post(API + "/restarts"));
        answers.put("get /members", given().get(API + "/members"));
        answers.put("put /members", json("{\"members\": [{\"id\": \"" + self + "\"}]}").header("If-Match",
                given().get(API + "/members").header("ETag")).put(API + "/members"));
        answers.put("post /members", json("{\"id\": \"b\"}").post(API + "/members"));
        answers.put("delete /members/{id}", given().header("If-Match", "\"0\"").delete(API + "/members/" + self));
        answers.put("post /leader/transfer", json("{\"to\": \"" + self + "\"}").post(API + "/leader/transfer"));
        answers.put("post /snapshots", json("{\"nodeId\": \"" + self + "\"}").post(API + "/snapshots"));
        answers.put("get /backup", given().queryParam("x", 1).get(API + "/backup"));
        answers.put("post /restore", given().contentType("application/octet-stream").body(given().get(API + "/backup")
                .asByteArray()).post(API + "/restore"));

        // then each response matches the document
        for (Map.Entry<String, Response> answer : answers.entrySet()) {
            String[] operation = answer.getKey().split(" ", 2);
            Response given = answer.getValue();
            documented.assertKnows(ROOT + API + operation[1], operation[0], given.statusCode(),
                    given.contentType().replaceAll(";.*", ""), json.readTree(given.asByteArray()));
        }
    }

    @Test
    void matchesTheRecords() throws IOException {
        // given the document
        DocumentedRecords records = new DocumentedRecords(new ObjectMapper().readTree(document().prettify()));

        // when each schema is compared with its records
        compareProperties(records);
        compareWrites(records);
        compareApplications(records);
        compareCluster(records);

        // then both have the same fields, except in places where a shared record or schema never has them
        assertThat(records.differences()).containsExactlyInAnyOrder(
                // Only the change of a proposal has a plan.
                "in no record: PropertyRevision.planned",
                // An entry of usedBy uses the name.
                "not documented: UsageView.didYouMean", "not documented: UsageView.inactiveProfile",
                // The response to a write never has the value that overrides it.
                "not documented: ValueView.value", "not documented: ValueView.masked",
                // A deployed value is not stored, and a stored one that overrides another has its name beside it.
                "not documented: Found.storedAs", "not documented: Shadow.storedAs");
        assertThat(records.otherSchemas()).as("formats of others").containsExactlyInAnyOrder("RaftConfigPropertySources",
                "RaftConfigValueType", "RaftConfigConstraint");
        assertThat(allRecords()).filteredOn(it -> !records.hasCompared(it)).as("events, and what members send to each other")
                .allMatch(it -> it.matches(".*\\.(WatchEvents.*|TrialResult|EventView|EventData.*|WebhookResults\\$OfLeader)"));
    }

    private static void compareProperties(DocumentedRecords records) {
        records.compare("PropertyList", PropertyPage.class);
        records.compare("PropertyHistory", PropertyHistory.class);
        records.compare("Revisions", RevisionPage.class);
        records.compare("Diff", DiffView.class);
        records.compare("Plans", PlanList.class);
        records.compare("Proposals", ProposalList.class);
        records.compare("Problem", ProblemView.class);
        records.compare("Caller", CallerView.class);
    }

    private static void compareWrites(DocumentedRecords records) {
        records.compare("Put", WriteRequests.Put.class);
        records.compare("Transaction", WriteRequests.Transaction.class);
        records.compare("Rollback", WriteRequests.Rollback.class);
        records.compare("Undo", WriteRequests.Undo.class);
        records.compare("Planned", CancelledPlan.class);
        records.compare("Proposed", RemovedProposal.class);
        // They share one record for the outcome, of which each kind of write has a part.
        records.compare("Property Removal UndoneChange Patched Transacted Undone RolledBack Imported Proposed Retired Restored",
                WriteView.class, ResultView.class, WriteResults.Transacted.class, WriteResults.Approved.class,
                WriteResults.Undone.class,
                WriteResults.RolledBack.class, WriteResults.Imported.class, WriteResults.Proposed.class,
                WriteResults.Retired.class,
                WriteResults.Restored.class);
        // The command reads both as a ResultView.
        assertThat(JsonRecords.fieldNames(ResultView.class)).containsAll(JsonRecords.fieldNames(ChangeView.class));
    }

    private static void compareApplications(DocumentedRecords records) {
        records.compare("Applications", ApplicationsView.class);
        records.compare("Instances", InstancesView.class);
        records.compare("Schema", SchemaView.class);
        records.compare("ApplicationProperties", ApplicationProperties.class);
        records.compare("EffectiveList", EffectivePage.class);
        records.compare("Standalone", StandaloneFileView.class);
        records.compare(request("post", "/restarts"), RestartRequest.class);
        records.compare("RestartStep", RestartView.class);
        records.compare(request("post", "/applications/{application}/tokens"), TokenRequest.class);
        records.compare("Token", CreatedToken.class);
        records.compare("Tokens", TokenList.class);
        records.compare(response("delete", "/applications/{application}/tokens/{id}"), RemovedView.class);
        records.compare(request("post", "/webhooks"), WebhookRequest.class);
        records.compare(response("get", "/webhooks"), WebhookResults.Listed.class);
        records.compare(response("delete", "/webhooks/{id}"), RemovedView.class);
        records.compare(response("post", "/webhooks/{id}/test"), WebhookResults.Tested.class);
        records.compare(response("post", "/webhooks/resume"), WebhookResults.Resumed.class);
    }

    private static void compareCluster(DocumentedRecords records) {
        records.compare("Status", StatusView.class);
        records.compare("MembersProgress", MembersView.class);
        records.compare("MembersWanted", ClusterRequests.Members.class);
        records.compare("MembersSet", ClusterResults.MembersChanged.class);
        records.compare(request("post", "/leader/transfer") + " " + response("post", "/leader/transfer"),
                ClusterRequests.Transfer.class);
        records.compare(request("post", "/snapshots"), ClusterRequests.Snapshot.class);
        records.compare(response("post", "/snapshots"), ClusterResults.SnapshotTaken.class);
        records.compare(request("put", "/feature-level"), ClusterRequests.FeatureLevel.class);
        records.compare(response("put", "/feature-level"), ClusterResults.FeatureLevelRaised.class);
        records.compare(response("post", "/secrets/encrypt"), ClusterResults.SecretsEncrypted.class);
    }

    private static String request(String method, String path) {
        return operation(method, path) + "/requestBody/content/application~1json/schema";
    }

    private static String response(String method, String path) {
        return operation(method, path) + "/responses/200/content/application~1json/schema";
    }

    private static String operation(String method, String path) {
        return "/paths/" + (ROOT + API + path).replace("/", "~1") + "/" + method;
    }

    /** {@code NativeImageTest} checks that this list is complete. */
    private static List<String> allRecords() throws IOException {
        try (var list = Page.class.getResourceAsStream(
                "/META-INF/native-image/io.quarkiverse.raftconfig/quarkus-raft-config-api/reflect-config.json")) {
            return new ObjectMapper().readTree(list).findValuesAsText("name");
        }
    }

    private static RequestSpecification text(String body) {
        return given().contentType("text/plain").body(body);
    }

    private static RequestSpecification json(String body) {
        return given().contentType("application/json").body(body);
    }

    private static JsonPath document() {
        return given().queryParam("format", "json").get("/q/openapi").then().statusCode(200).extract().jsonPath();
    }
}
