package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.commands.Tutorial.Step;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * Does what the tutorials say in a fresh copy of the project, what the README says in a {@link NewProject}, and what the
 * guides to a release say with a {@link TicketShop}. It compares the output with the pages. There, a
 * line {@code …} stands for any lines. The first tutorial builds what the others need.
 * <p>
 * {@code target/tutorials} has each command with its output. While you edit a page, {@code -Dtutorials.clone=DIRECTORY} keeps
 * the copy and its build for the next run.
 */
@Tag("tutorials")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TutorialsIT {
    /** Where the pages have the reader's clone. */
    private static final String SHOWN_CLONE = "/home/ann/quarkus-raft-config";
    private static final Pattern PORT = Pattern.compile("\\b(?:8080|8090|7431)\\b");
    /** What differs from run to run: times, ids, versions, numbers of requests, and the outcome of elections. */
    private static final Pattern VARYING = Pattern.compile(String.join("|",
            "\\d{4}-\\d\\d-\\d\\d[T ][\\d:.,]+Z?",
            "(?<=started in )[\\d.]+s",
            "\\b[0-9a-f]{12,}\\b",
            "(?<=node-)[0-9a-f]+",
            "(?<=^\\{\"leader\":\")[^\"]+(?=\",\"commitIndex\":\\d+})",
            "\\S+ on JVM \\(powered by Quarkus [\\d.]+\\)",
            "\\d+ HTTP requests on 1 route(?: \\(too few[^)]*\\))?",
            "\\d+ of \\d+ requests fail; before, \\d+ of \\d+",
            "(?<=executor-thread-)\\d+",
            "(?<=\"leader\":\"orders-)[123]",
            "(?<=leader )[abc]\\b|\\b[abc](?= +/q/health)",
            "(?<=\"term\":|\"commitIndex\":) ?\\d+",
            "(?<=term |commitIndex |kill -9 )\\d+"));
    /** These only read, so they can be repeated until a server has started or a change has arrived. */
    private static final Pattern READS = Pattern.compile("(?:(?:curl|grep|health|raft-config (?:list|status))\\b.*\n)+");

    private final Map<String, String> ports = new HashMap<>();
    private Path clone;
    private Path repository;

    @BeforeAll
    void copyTheProject(@TempDir Path temporary) throws IOException {
        Path directory = Path.of(System.getProperty("tutorials.clone", temporary.toString())).toAbsolutePath();
        clone = Files.createDirectories(directory.resolve("quarkus-raft-config")).toRealPath();
        repository = directory.resolve("repository");
        try (Terminal terminal = new Terminal(ROOT, temporary, Map.of())) {
            for (String file : terminal.run("git ls-files -z --cached --others --exclude-standard").success().split("\0", -1)) {
                if (Files.isRegularFile(ROOT.resolve(file))) {
                    Files.createDirectories(clone.resolve(file).getParent());
                    Files.copy(ROOT.resolve(file), clone.resolve(file), StandardCopyOption.COPY_ATTRIBUTES,
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        // On a terminal, curl shows no progress.
        Files.writeString(clone.resolve(".curlrc"), "no-progress-meter\n");
        Stream.of("8080", "8090", "7431").forEach(it -> ports.put(it, String.valueOf(Ports.free())));
    }

    @Test
    @Order(1)
    void yourFirstLiveChange() throws IOException {
        // The page appends the number of a replica to 808 and to 742.
        int http = threeFreePorts();
        int peers = threeFreePorts();
        String members = Stream.of(1, 2, 3).map(it -> "orders-" + it + "=127.0.0.1:" + peers + it)
                .collect(Collectors.joining(","));

        follow("docs/tutorials/first-change.md", Map.of("QUARKUS_RAFT_CONFIG_MEMBERS", members),
                Map.of(":808", ":" + http, "port=808", "port=" + http));
    }

    @Test
    @Order(2)
    void addItToYourService() throws IOException {
        String store = "store/run --no-build";

        follow("docs/tutorials/add-to-your-service.md",
                Map.of("QUARKUS_HTTP_HOST", "127.0.0.1", "QUARKUS_HTTP_PORT", ports.get("8080"),
                        "QUARKUS_HTTP_TEST_PORT", String.valueOf(Ports.free()),
                        "QUARKUS_RAFT_CONFIG_FOLLOW", "127.0.0.1:" + ports.get("7431")),
                Map.of(store, "rm -rf store/local; " + store + " --port 8090 --followers-port 7431"));
    }

    @Test
    @Order(3)
    void aDayOfChanges() throws IOException {
        follow("docs/tutorials/a-day-of-changes.md", portsOfTheSample(), Map.of());
    }

    @Test
    @Order(4)
    void theReadmeInANewProject(@TempDir Path directory) throws IOException {
        Tutorial page = Tutorial.read("README.md");
        // The first command is for the clone, and DemoIT compares its output.
        Tutorial readme = new Tutorial(page.steps().subList(1, page.steps().size()), page.excerpts());
        int http = threeFreePorts();
        String members = readme.excerpts().get(2).replace(":742", ":" + threeFreePorts());

        follow("README", readme, NewProject.write(directory, "quarkus-raft-config-embedded", members), onLoopback(),
                Map.of(":808{", ":" + http + "{", ":8081", ":" + http + "1", ":8082", ":" + http + "2", ":8083",
                        ":" + http + "3",
                        "port=808", "port=" + http));

        assertThat(directory.resolve("target/surefire-reports/shop.PriceTest.txt")).content()
                .contains("Tests run: 1, Failures: 0");
        assertThat(directory.resolve("shop-1.log")).content()
                .contains("powered by Quarkus " + Objects.requireNonNullElse(NewProject.OTHER_QUARKUS, ""));
    }

    @Test
    @Order(5)
    void theClientInANewProject(@TempDir Path directory) throws Exception {
        Path project = NewProject.write(directory.resolve("shop"), "quarkus-raft-config-client", "");
        String port = Objects.requireNonNull(ports.get("8080"));
        String price = "curl -s localhost:" + port + "/price";
        String jar = "java -jar target/quarkus-app/quarkus-run.jar";
        try (Terminal terminal = new Terminal(project, transcript("client"), environment(onLoopback()))) {
            // when a value is changed in dev mode, then the field has it, also after a reload
            terminal.start("./mvnw quarkus:dev", it -> it.contains("Live Coding activated"));
            boolean isOtherQuarkus = NewProject.OTHER_QUARKUS != null;
            if (!isOtherQuarkus) {
                assertThat(DevUi.put(port, "shop.discount-percent", "20")).containsPattern("changed\" ?: ?true");
                assertThat(DevUi.put(port, "shop.discount-percent", "150")).containsPattern("changed\" ?: ?false");
            }
            String amount = isOtherQuarkus ? "200" : "160";
            assertThat(terminal.run(price).success()).isEqualTo(amount + " EUR\n");
            terminal.run("sed -i.old s/EUR/USD/ src/main/java/shop/PriceResource.java").success();
            soon().until(() -> terminal.run(price).output(), (amount + " USD\n")::equals);
            terminal.interrupt();

            // and its test passes, and its package has no MapDB
            terminal.run("sed -i.old s/USD/EUR/ src/main/java/shop/PriceResource.java").success();
            // On another Quarkus, NewProject itself causes a warning about the platform.
            assertThat(terminal.run("./mvnw package").success()).contains("Tests run: 1, Failures: 0")
                    .doesNotContainPattern("\\[WARNING] \\[io.quarkus" + (isOtherQuarkus ? "(?!.*platform BOM imports)" : ""));
            assertThat(project.resolve("target/quarkus-app/lib/main"))
                    .isDirectoryNotContaining("regex:.*(mapdb|eclipse-collections|kotlin|guava|lz4)[^/]*");

            // and it starts without a store only with best-effort
            assertThat(terminal.run(jar).failure(1)).contains("export QUARKUS_RAFT_CONFIG_FOLLOW=");
            assertThat(project.resolve("data")).doesNotExist();
            terminal.start("QUARKUS_RAFT_CONFIG_STARTUP_MODE=best-effort " + jar, it -> it.contains("Listening on"));
            assertThat(terminal.run(price).success()).isEqualTo("200 EUR\n");
            terminal.interrupt();

            // when it follows one, then the field changes, and a wrong value is rejected
            String printed = terminal.start("%s/store/run --no-build --port %s --followers-port %s --directory %s"
                    .formatted(clone, ports.get("8090"), ports.get("7431"), directory.resolve("store")),
                    it -> it.contains("Listening on"));
            terminal.run(printed.lines().filter(it -> it.startsWith("export ")).collect(Collectors.joining("\n"))).success();
            terminal.start(jar, it -> it.contains("Listening on"));
            soon().until(
                    () -> terminal.run("raft-config set shop.discount-percent 30 --app orders --await-all").exitCode() == 0);
            assertThat(terminal.run("raft-config set shop.discount-percent 150 --app orders").failure(1)).contains("100");
            assertThat(terminal.run(price).success()).isEqualTo("140 EUR\n");
        }
    }

    @Test
    @Order(6)
    void aReleaseARestoreAndTheWayOut(@TempDir Path directory) throws IOException {
        String release = "docs/how-to/release.md";
        String leave = "docs/how-to/leave.md";
        String first = "[DE] k-1 fee 250, up to %s, for 600, Sale";
        String second = "[DE] k-1 fee 250, up to 12, for PT10M, DE123456789";
        try (Terminal terminal = terminalWithTheCommand(directory, "release");
                TicketShop shop = new TicketShop(directory, terminal)) {
            // given two builds, and replicas of the first whose values are all stored
            List<String> mappings = Tutorial.read(release).excerpts();
            shop.write(mappings.get(0), "fee: 100\nbanner: Welcome",
                    "\"fee \" + tix.fee() + \", up to \" + tix.maxPerOrder() + \", for \" + tix.hold() + \", \" + tix.banner()");
            shop.build("v1");
            shop.write(mappings.get(1), "fee-cents: 100",
                    "\"fee \" + tix.feeCents() + \", up to \" + tix.maxPerOrder() + \", for \" + tix.hold() + \", \" + tix.vatId()");
            shop.build("v2");
            terminal.run("export TIX_API_KEY=k-1").success();
            shop.startAll("v1");
            follow("docs/how-to/embed.md", "Give the first start its secrets", terminal);
            terminal.run("unset TIX_API_KEY; raft-config set tix.countries DE --and tix.fee=250 --and tix.max-per-order=20 "
                    + "--and tix.hold=600 --and tix.banner=Sale").success();
            shop.rollOut("v1");
            shop.watch();

            // when the release is prepared, but the tighter limit is forgotten
            for (String change : List.of("Check the release", "Add a property", "Rename a property", "Change its type")) {
                follow(release, change, terminal);
            }
            shop.stop(3);
            shop.launch(3, "v2");
            soon().atMost(Cluster.START_TIMEOUT)
                    .until(() -> terminal.run("raft-config status").output().contains("It can't use the stored value"));
            shop.stop(3);

            // then the status names it, and after the correction the release and its rollback keep all values
            follow(release, "If the new version does not start", terminal);
            follow(release, "Tighten a constraint", terminal);
            follow(release, "Check again", terminal);
            shop.rollOut("v2");
            shop.assertAllAnswer(second);
            follow(release, "Roll out", terminal);
            shop.rollOut("v1");
            shop.assertAllAnswer(first.formatted(12));
            follow(release, "Roll the release back", terminal);
            shop.rollOut("v2");
            follow(release, "Remove a property", terminal);

            // when all disks are lost, then the new store has the secret without which no replica starts
            terminal.run("raft-config backup shop.backup").success();
            shop.stopAll();
            terminal.run("rm -r data").success();
            follow("docs/how-to/operations.md", "Restore before the service starts", terminal);
            shop.startAll("v2");
            shop.assertAllAnswer(second);

            // when the service leaves, then it has the same values without the dependency
            follow(leave, "Export the values", terminal);
            List<String> excerpts = Tutorial.read(leave, "Build the service without the store").excerpts();
            shop.useDependencies(excerpts.getFirst());
            shop.build("v3");
            assertThat(directory.resolve("v3/lib/main")).isDirectoryNotContaining("glob:**raft*");
            terminal.run("export STORED_TIX_API_KEY=k-1").success();
            shop.rollOut("v3");
            shop.assertAllAnswer(second);

            // and no replica has ever answered with a value of its file
            assertThat(shop.answers()).containsOnly(first.formatted(20), first.formatted(12), second);
        }
    }

    @Test
    @Order(7)
    void aServiceLeavesItsEmbeddedStore(@TempDir Path directory) throws IOException {
        try (Terminal terminal = terminalWithTheCommand(directory, "leave-embedded")) {
            leaveTheStore(freightWithItsOwnStore(directory, terminal), "quarkus-raft-config-embedded", "");
        }
    }

    @Test
    @Order(8)
    void aServiceLeavesASharedStore(@TempDir Path directory) throws IOException {
        try (Terminal terminal = terminalWithTheCommand(directory, "leave-shared")) {
            String printed = terminal.start("%s/store/run --no-build --port %s --followers-port %s --directory %s"
                    .formatted(clone, ports.get("8090"), ports.get("7431"), directory.resolve("store")),
                    it -> it.contains("Listening on"));
            terminal.run(printed.lines().filter(it -> it.startsWith("export ") && !it.startsWith("export PATH"))
                    .collect(Collectors.joining("\n", "export RAFT_CONFIG_STORE=local\n", ""))
                    .replace("--app orders", "--app freight --profile staging")).success();
            // The own properties of the service replace the shared ones.
            terminal.run("raft-config set tax.percent 16 --and 'freight.ports[2]=Gdansk' --accept unknown").success();
            leaveTheStore(new FreightService(directory, terminal, Objects.requireNonNull(ports.get("8080"))),
                    "quarkus-raft-config-client",
                    " --app freight");
        }
    }

    @ParameterizedTest
    @EnumSource
    @Order(9)
    void theWayOutKeepsTheValues(WayOut wayOut, @TempDir Path directory) throws IOException {
        try (Terminal terminal = terminalWithTheCommand(directory, wayOut.name())) {
            wayOut.assertSameValuesAfterLeaving(freightWithItsOwnStore(directory, terminal));
        }
    }

    private FreightService freightWithItsOwnStore(Path directory, Terminal terminal) throws IOException {
        String port = Objects.requireNonNull(ports.get("8080"));
        terminal.run("""
                export QUARKUS_RAFT_CONFIG_DATA_DIR=data QUARKUS_RAFT_CONFIG_SECRETS_KEY=%s
                export QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD=of-admin RAFT_CONFIG_USER=admin RAFT_CONFIG_PASSWORD=of-admin
                export RAFT_CONFIG_STORE=http://127.0.0.1:%s
                """.formatted(Cluster.secret(), port)).success();
        return new FreightService(directory, terminal, port);
    }

    /** @param app the option that names the service in its store */
    private static void leaveTheStore(FreightService freight, String artifact, String app) throws IOException {
        Terminal terminal = freight.terminal();
        String export = "raft-config export --standalone" + app;
        String deployment = "QUARKUS_PROFILE=staging QUARKUS_CONFIG_LOCATIONS=site.properties";
        String values = """
                {baltic=of-the-jar, north-sea=k$$1}
                [Bergen, Turku]
                5 $$ für \\$
                7
                3
                Hamburg
                new scales of acme in kg
                ORDERS_B
                """;

        // given stored values that the service has not read yet, and a deployment that has its former password
        freight.write(FreightService.PROVIDER);
        freight.build(Tutorial.read("README.md").excerpts().getFirst().replace("quarkus-raft-config-embedded", artifact));
        freight.start(deployment + " QUARKUS_DATASOURCE_PASSWORD=locked");
        String set = """
                raft-config set tax.percent 7 --and freight.surcharge=3 --and freight.ports=Bergen,Turku \\
                    --and 'freight.label=5 $$ für \\$' --and 'freight.api-keys.north-sea=k$$1' \\
                    --and quarkus.rest-client.scales.url=http://127.0.0.1:%s/scales/new \\
                    --and quarkus.rest-client.scales.headers.Unit=kg \\
                    --and 'freight.stops[0].note=Slow' --and db.user=orders_b --and db.password=of-b --accept unknown%s
                """.formatted(freight.port(), app);
        soon().until(() -> terminal.run(set), it -> it.exitCode() == 0);

        // then there is no file, because the variable would win against it, and a stop without a port would fail the start
        assertThat(terminal.run(export).failure(1))
                .contains("! quarkus.datasource.password is set in EnvConfigSource", "! freight.stops[0].note")
                .doesNotContain("locked", "of-b", "surcharge");
        assertThat(freight.directory().resolve("src/main/resources/META-INF")).doesNotExist();

        // when both are removed, and the service is exported
        terminal.run("raft-config unset 'freight.stops[0].note'" + app).success();
        terminal.interrupt();
        freight.start(deployment);
        assertThat(soon().until(() -> terminal.run(export), it -> it.exitCode() == 0).output()).contains(
                "! db.password: STORED_DB_PASSWORD", "! freight.api-keys.north-sea: STORED_FREIGHT_API_KEYS_NORTH_SEA");
        assertThat(terminal.run("cat src/main/resources/META-INF/*").success()).doesNotContain("of-b", "k$", "k\\");
        assertThat(freight.values()).isEqualTo(values);
        terminal.interrupt();

        // then it has the same values without the extension
        freight.build("");
        assertThat(freight.directory().resolve("target/quarkus-app/lib/main")).isDirectoryNotContaining("glob:**raft*");
        freight.start(deployment + " STORED_DB_PASSWORD=of-b STORED_FREIGHT_API_KEYS_NORTH_SEA='k\\$\\$1'");
        assertThat(freight.values()).isEqualTo(values);
    }

    private Terminal terminalWithTheCommand(Path directory, String name) throws IOException {
        Map<String, String> variables = environment(onLoopback());
        variables.merge("PATH", ThreeReplicas.required("cluster.cli"), (others, cli) -> cli + ":" + others);
        return new Terminal(directory, transcript(name), variables);
    }

    private void follow(String page, String heading, Terminal terminal) throws IOException {
        List<Step> steps = Tutorial.read(page, heading).steps();
        assertThat(steps).as(heading).isNotEmpty();
        SoftAssertions softly = new SoftAssertions();
        for (Step step : steps) {
            perform(step, step.commands(), terminal, softly);
        }
        softly.assertAll();
    }

    private Map<String, String> onLoopback() {
        return Map.of("QUARKUS_HTTP_HOST", "127.0.0.1", "QUARKUS_RAFT_CONFIG_PEER_HOST", "127.0.0.1", "QUARKUS_HTTP_PORT",
                ports.get("8080"), "QUARKUS_HTTP_TEST_PORT", String.valueOf(Ports.free()));
    }

    /** Follows a page about the sample, in the clone. */
    private void follow(String page, Map<String, String> variables, Map<String, String> replacements) throws IOException {
        Tutorial tutorial = Tutorial.read(page);
        String sample = withoutIndentation(sourcesOfTheSample());
        assertThat(tutorial.excerpts()).filteredOn(it -> !sample.contains(withoutIndentation(it))).as("not in the sample")
                .isEmpty();
        follow(page.replaceAll(".*/|\\.md", ""), tutorial, clone, variables, replacements);
    }

    private static Path transcript(String name) throws IOException {
        return Files.createTempDirectory(Files.createDirectories(Path.of("target/tutorials").toAbsolutePath()), name);
    }

    /** @param replacements give the commands of the page free ports */
    private void follow(String name, Tutorial tutorial, Path directory, Map<String, String> variables,
            Map<String, String> replacements) throws IOException {
        SoftAssertions softly = new SoftAssertions();
        assertThat(tutorial.steps()).hasSizeGreaterThan(5);

        try (Terminal terminal = new Terminal(directory, transcript(name), environment(variables))) {
            for (Step step : tutorial.steps()) {
                String commands = step.commands().replace(SHOWN_CLONE, clone.toString());
                for (var replacement : replacements.entrySet()) {
                    commands = commands.replace(replacement.getKey(), replacement.getValue());
                }
                perform(step, PORT.matcher(commands).replaceAll(it -> ports.get(it.group())), terminal, softly);
            }
        } finally {
            softly.assertAll();
        }
    }

    private void perform(Step step, String commands, Terminal terminal, SoftAssertions softly) throws IOException {
        if (step.action() == Tutorial.Action.STOP) {
            terminal.interrupt();
        } else if (step.output() == null) {
            terminal.run(commands).success();
        } else if (step.action() == Tutorial.Action.START) {
            // The last line of the page shows that the server is ready. If it is not, the other steps make no sense.
            String lastLine = step.output().lines().filter(it -> !it.equals("…")).reduce("", (earlier, later) -> later);
            String output = terminal.start(commands, it -> matches("…\n" + lastLine + "\n…", it));
            assertThat(matches(step.output(), output)).as(difference(step, output)).isTrue();
        } else {
            Instant deadline = Instant.now().plusSeconds(READS.matcher(commands).matches() ? 80 : 0);
            String output = soon().atMost(Duration.ofMinutes(20)).pollInterval(Duration.ofSeconds(1)).until(
                    () -> terminal.run(commands).output(),
                    it -> matches(Objects.requireNonNull(step.output()), it) || Instant.now().isAfter(deadline));
            softly.assertThat(matches(step.output(), output)).as(difference(step, output)).isTrue();
        }
    }

    private static String difference(Step step, String output) {
        return "%n%sThe page shows:%n%sThe output is:%n%s".formatted(step.commands(), step.output(), output);
    }

    private boolean matches(String shown, String output) {
        String real = output.replace(clone.toString(), SHOWN_CLONE).replaceAll("(?m)^Picked up JAVA_TOOL_OPTIONS.*\n", "")
                .replaceAll("\u001b\\[[\\d;]*m", "");
        for (var port : ports.entrySet()) {
            real = real.replace(":" + port.getValue(), ":" + port.getKey());
        }
        String pattern = masked(shown).lines().map(it -> it.equals("…") ? "(?s:.*\n)?" : Pattern.quote(it + "\n"))
                .collect(Collectors.joining());
        return masked(real).matches(pattern);
    }

    /** The width of a column depends on what varies, so spaces don't count either. */
    private static String masked(String text) {
        return withoutIndentation(VARYING.matcher(text).replaceAll("*")).replaceAll(" +", " ") + "\n";
    }

    private static String withoutIndentation(String text) {
        return text.strip().lines().map(String::strip).collect(Collectors.joining("\n"));
    }

    private Map<String, String> portsOfTheSample() {
        return Map.of("ORDERS_PORT", ports.get("8080"), "STORE_PORT", ports.get("8090"), "FOLLOWERS_PORT", ports.get("7431"));
    }

    private Map<String, String> environment(Map<String, String> variables) throws IOException {
        Map<String, String> environment = new HashMap<>(variables);
        Path java = Path.of(System.getProperty("java.home"));
        environment.put("JAVA_HOME", java.toString());
        environment.put("PATH", java.resolve("bin") + ":" + System.getenv("PATH"));
        environment.put("XDG_CONFIG_HOME", clone.toString());
        environment.put("CURL_HOME", clone.toString());
        environment.put("RAFT_CONFIG_TIMEOUT", "60s");
        environment.put("JAVA_TOOL_OPTIONS",
                "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC " + String.join(" ", LongLimits.PROPERTIES));
        // Maven reads the user's repository, but installs into one of this test.
        String own = System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository");
        // Between releases, the sample names the last one.
        String version = element("<version>", Files.readString(ROOT.resolve("pom.xml")));
        environment.put("MAVEN_ARGS", "-B -Ddebug=false -Dquarkus.analytics.disabled=true -Dmaven.repo.local=" + repository
                + " -Dmaven.repo.local.tail=" + own + " -Draft-config.version=" + version);
        return environment;
    }

    private static String element(String startTag, String xml) {
        int start = xml.indexOf(startTag) + startTag.length();
        return xml.substring(start, xml.indexOf('<', start));
    }

    private static String sourcesOfTheSample() throws IOException {
        String pom = Files.readString(ROOT.resolve("examples/orders/pom.xml"));
        StringBuilder sources = new StringBuilder(pom.replace("${raft-config.version}", element("<raft-config.version>", pom))
                .replace("${raft-config.artifact}", element("<raft-config.artifact>", pom)));
        try (Stream<Path> files = Files.walk(ROOT.resolve("examples/orders/src"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.append(Files.readString(file));
            }
        }
        return sources.toString();
    }

    /** Returns a number that gives a free port with 1, 2 or 3 appended. */
    private static int threeFreePorts() {
        return Stream.generate(() -> Ports.free() / 10)
                .filter(tens -> Stream.of(1, 2, 3).allMatch(it -> Ports.isFree(tens * 10 + it))).findFirst().orElseThrow();
    }
}
