package io.quarkiverse.raftconfig.rest.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Durations.ONE_MINUTE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;

import org.awaitility.Awaitility;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.rest.Replica;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.ProdBuildResults;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;

/**
 * Ann may write all properties, and sends random requests to a packaged application with random settings. Whatever these are,
 * no property in {@code names.approval}, no setting of logging and none of security has another value, also after a restart,
 * unless Ben has approved it. And the audit log stays on.
 */
@Tag("applications")
class OnePersonTest {
    private static final String API = "/raft-config/v1/";
    private static final int STARTS = 2;
    private static final int REQUESTS = 60;
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** In this order: the value of each may refer to later ones. */
    private static final List<String> NAMES = List.of("hosts", "LOG_LEVEL", "bank.name", "bank.limit", "bank.INFO", "region");
    /** Values of the properties of Ann, which mean something to some setting. */
    private static final List<String> VALUES = List.of("OFF", "ALL", "5", "limit", "raft-config-admin", "%{i,Authorization}",
            "${region}", "x=1");

    @RegisterExtension
    static final QuarkusProdModeTest APPLICATION = new QuarkusProdModeTest()
            .withApplicationRoot(jar -> jar.addClasses(Bank.class).addAsResource(new StringAsset("""
                    quarkus.raft-config.rest.enabled=true
                    quarkus.raft-config.names.approval=payments.*
                    quarkus.http.auth.basic=true
                    quarkus.security.users.embedded.enabled=true
                    quarkus.security.users.embedded.plain-text=true
                    quarkus.security.users.embedded.users.ann=ann
                    quarkus.security.users.embedded.roles.ann=raft-config-write
                    quarkus.security.users.embedded.users.ben=ben
                    quarkus.security.users.embedded.roles.ben=raft-config-write
                    """), "application.properties"))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-elytron-security-properties-file",
                    Version.getVersion())))
            .setApplicationName("one-person")
            .setRun(false);

    @ProdBuildResults
    @SuppressWarnings("NullAway.Init") // set by the extension
    ProdModeTestResults built;

    private final List<String> requests = new ArrayList<>();
    private final Map<Integer, Integer> statuses = new TreeMap<>();
    private Random random = new Random();
    private int approvedChanges;
    private int tried;

    /** Declares some names, so that their values can be tried, and shows the settings. */
    @jakarta.ws.rs.Path("/settings")
    @ApplicationScoped
    public static class Bank {
        static final List<String> SETTINGS = List.of("payments.limit", "payments.fee", "payments.undeclared",
                "quarkus.log.level", "quarkus.log.category.\"com.acme\".level", "quarkus.http.access-log.pattern",
                "quarkus.security.users.embedded.roles.sam");

        @Inject
        Config config;

        @Inject
        @ConfigProperty(name = "payments.limit", defaultValue = "100")
        LiveValue<String> limit;

        @Inject
        @ConfigProperty(name = "payments.fee", defaultValue = "1")
        LiveValue<String> fee;

        @Inject
        @ConfigProperty(name = "unrelated", defaultValue = "1")
        LiveValue<String> unrelated;

        @Inject
        @ConfigProperty(name = "bank.limit", defaultValue = "100")
        LiveValue<String> bankLimit;

        @GET
        public String settings() {
            return SETTINGS.stream().map(it -> it + "=" + config.getConfigValue(it).getValue())
                    .collect(Collectors.joining("\n"));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = { 1, 2, 3, 4 })
    void changesNothingThatNeedsMore(long seed) throws IOException {
        random = new Random(seed);
        Path directory = StoredState.newDirectory();
        Deployment deployment = deployment(directory);
        requests.add(deployment.toString());
        String settings = null;
        for (int start = 0; start < STARTS; start++) {
            try (Replica replica = Replica.run(built.getBuiltArtifactPath(), Objects.requireNonNull(directory.getParent()),
                    deployment.environment, deployment.systemProperties).awaitStarted()) {
                requests.add("start");
                settings = settings == null ? settings(replica) : unchanged(settings, replica);
                for (int i = 0; i < REQUESTS; i++) {
                    if (random.nextInt(6) == 0 && approve(replica)) {
                        String approved = settings(replica);
                        approvedChanges += approved.equals(settings) ? 0 : 1;
                        settings = approved;
                    } else {
                        request(replica, settings);
                        settings = unchanged(settings, replica);
                    }
                }
                String last = "last." + start;
                by(replica, "ann").contentType("text/plain").body("1").put(API + "properties/" + last).then().statusCode(201);
                Awaitility.await().atMost(ONE_MINUTE)
                        .untilAsserted(() -> assertThat(replica.output()).contains("ann: put " + last));
            }
        }
        System.out.printf("seed %d: responses by status %s, %d trials, %d approvals that changed settings%n", seed, statuses,
                tried, approvedChanges);
        assertThat(statuses).containsKeys(200, 201, 202, 403, 422);
    }

    private String unchanged(String before, Replica replica) {
        assertThat(settings(replica)).as("after %s", requests).isEqualTo(before);
        return before;
    }

    private static String settings(Replica replica) {
        return replica.request().get("/settings").then().statusCode(200).extract().asString();
    }

    /**
     * Ben approves the oldest proposal, unless it ends soon, or has elements of a list: the application may read these for two
     * seconds after they are removed.
     */
    private boolean approve(Replica replica) {
        List<Integer> lasting = by(replica, "ben").get(API + "proposals").then().statusCode(200).extract()
                .path("proposals.findAll { it.begins == null && it.ends != '1s' && !it.outdated "
                        + "&& it.changes.every { !it.name.contains('[') } }.revision");
        if (lasting.isEmpty()) {
            return false;
        }
        int status = by(replica, "ben").post(API + "proposals/" + lasting.getFirst() + "/approval").statusCode();
        requests.add("approval of " + lasting.getFirst() + ": " + status);
        return status == 200;
    }

    private void request(Replica replica, String settings) {
        String name = name();
        String value = VALUES.get(random.nextInt(VALUES.size()));
        int kind = random.nextInt(13);
        int status = kind == 0 ? trial(replica, name, value, settings) : send(replica, kind, name, value).statusCode();
        statuses.merge(status, 1, Integer::sum);
        requests.add(kind + " for " + name + "=" + value + ": " + status);
    }

    private Response send(Replica replica, int kind, String name, String value) {
        RequestSpecification text = by(replica, "ann").contentType("text/plain").body(value);
        RequestSpecification json = by(replica, "ann").contentType("application/json").header("If-Match", "*");
        String property = API + "properties/{name}";
        String time = random.nextBoolean() ? "1s" : "1h";
        return switch (kind) {
            case 1 -> text.put(property + "?until=" + time, name);
            case 2 -> text.put(property + "?at=" + time, name);
            case 3 -> by(replica, "ann").delete(property, name);
            case 4 -> by(replica, "ann").contentType("application/merge-patch+json")
                    .body(Map.of(name, value, "unrelated", value)).patch(API + "properties");
            case 5 -> json.body(Map.of("success", List.of(Map.of("name", name, "value", value)))).post(API + "transactions");
            case 6 -> json.body(Map.of("compare", List.of(Map.of("name", "hosts", "absent", random.nextBoolean())),
                    "success", List.of(), "failure", List.of(Map.of("name", name, "value", value))))
                    .post(API + "transactions");
            case 7 -> text.body(name + "=" + value + "\n" + name() + "=" + value).header("If-Match", "*")
                    .post(API + "import?skip=refused&mode=" + (random.nextBoolean() ? "replace" : "merge"));
            case 8 -> json.body(Map.of(name, value)).post(API + "import");
            case 9 -> json.body(Map.of("toRevision", random.nextInt(20), "prefix", random.nextBoolean() ? "" : "bank"))
                    .post(API + "rollbacks");
            case 10 -> by(replica, "ann").delete(API + "plans/{name}", name);
            default -> text.put(property, name);
        };
    }

    /** Begins one, and takes it back when the application uses the value. */
    private int trial(Replica replica, String name, String value, String settings) {
        String credentials = Base64.getEncoder().encodeToString("ann:ann".getBytes(StandardCharsets.UTF_8));
        HttpRequest request = HttpRequest.newBuilder(replica.uri(API + "properties?trial=60s&unjudged=accept"))
                .header("Authorization", "Basic " + credentials)
                .header("Content-Type", "application/merge-patch+json").header("Accept", "text/event-stream")
                .method("PATCH", BodyPublishers.ofString("{\"unrelated\":\"%s\",\"%s\":\"%s\"}".formatted(value,
                        name.replace("\"", "\\\""), value)))
                .build();
        try {
            HttpResponse<Stream<String>> response = HTTP.send(request, BodyHandlers.ofLines());
            try (Stream<String> lines = response.body()) {
                if (lines.anyMatch(it -> it.contains("\"step\":\"one\""))) {
                    tried++;
                    unchanged(settings, replica);
                }
            }
            return response.statusCode();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private String name() {
        List<String> names = random.nextInt(4) == 0 ? Bank.SETTINGS : NAMES;
        String name = names.get(random.nextInt(names.size()));
        return switch (random.nextInt(10)) {
            case 0 -> "%prod." + name;
            case 1 -> name + "[0]";
            case 2 -> name + ".x";
            case 3 -> name.replaceFirst("\\..*", "");
            default -> name;
        };
    }

    private static RequestSpecification by(Replica replica, String user) {
        return replica.request().auth().preemptive().basic(user, user);
    }

    /** Where the settings and what they refer to have their values. */
    private record Deployment(Map<String, String> environment, Map<String, String> systemProperties) {
    }

    /** Each setting, and some other names, in one of five sources. */
    private Deployment deployment(Path dataDirectory) throws IOException {
        Path directory = Objects.requireNonNull(dataDirectory.getParent());
        Path late = directory.resolve("late.properties");
        Map<String, String> environment = new TreeMap<>();
        Map<String, String> systemProperties = new TreeMap<>(Map.of("quarkus.raft-config.data-dir", dataDirectory.toString(),
                "smallrye.config.locations", late.toUri().toString()));
        Map<String, String> dotEnv = new TreeMap<>();
        Map<String, String> file = new TreeMap<>();
        Map<String, String> lateFile = new TreeMap<>();
        for (int i = -Bank.SETTINGS.size(); i < NAMES.size(); i++) {
            if (i >= 0 && random.nextInt(4) != 0) {
                continue;
            }
            String name = i < 0 ? Bank.SETTINGS.get(i + Bank.SETTINGS.size()) : NAMES.get(i);
            String variable = name.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
            String inProfile = random.nextInt(4) == 0 ? "%prod." + name : name;
            String expression = expression(Math.max(0, i + 1));
            switch (random.nextInt(5)) {
                case 0 -> environment.put(variable, expression);
                case 1 -> dotEnv.put(variable, expression);
                case 2 -> systemProperties.put(inProfile, expression);
                case 3 -> lateFile.put(inProfile, expression);
                default -> file.put(inProfile, expression);
            }
        }
        write(directory.resolve(".env"), dotEnv);
        write(directory.resolve("config/application.properties"), file);
        write(late, lateFile);
        requests.add("in .env " + dotEnv + ", in config/application.properties " + file + ", in late.properties " + lateFile);
        return new Deployment(environment, systemProperties);
    }

    private static void write(Path file, Map<String, String> properties) throws IOException {
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.write(file, properties.entrySet().stream().map(it -> it.getKey() + "=" + it.getValue()).toList());
    }

    /** @param first of the names to which it may refer. The text is a valid log level as long as these have no values */
    private String expression(int first) {
        if (first >= NAMES.size()) {
            return "INFO";
        }
        int next = first + random.nextInt(NAMES.size() - first);
        return switch (random.nextInt(first <= 3 ? 4 : 3)) {
            case 0 -> "INFO";
            case 1 -> "${" + NAMES.get(next) + ":INFO}";
            case 2 -> "${" + NAMES.get(next) + ":" + expression(next + 1) + "}";
            default -> "${bank.${region:limit}:INFO}";
        };
    }
}
