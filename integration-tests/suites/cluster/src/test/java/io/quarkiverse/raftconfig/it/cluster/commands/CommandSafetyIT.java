package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * The command with what people really give it: a terminal, pipes, the files of other tools, and proxies. The service
 * {@code orders} follows staging. Needs {@code git}, {@code nginx} and the {@code script} of Linux.
 */
@Tag("processes")
@EnabledOnOs(OS.LINUX)
class CommandSafetyIT {
    private static final Path DIRECTORY = ThreeReplicas.directory(CommandSafetyIT.class);
    private static final Cluster STAGING = StoreMembers.of(DIRECTORY.resolve("staging"), 1);
    private static final Cluster PRODUCTION = StoreMembers.of(DIRECTORY.resolve("production"), 1);
    private static final Replica ORDERS = new Replica("orders", Ports.free(), DIRECTORY.resolve("orders"),
            Path.of(ThreeReplicas.required("cluster.orders")), LongLimits.JVM,
            Map.of("quarkus.raft-config.follow", StoreMembers.followed(STAGING), "bank.timeout", "7s"));

    private final Path home;
    private final Shell shell;

    CommandSafetyIT(@TempDir Path home) {
        this.home = home;
        this.shell = shellIn(home);
    }

    private static Shell shellIn(Path home) {
        Shell shell = new Shell(home);
        Map.of("RAFT_CONFIG_STORE", "staging", "RAFT_CONFIG_USER", "admin", "RAFT_CONFIG_PASSWORD", "of-admin",
                "RAFT_CONFIG_STAGING_URL", StoreMembers.urls(STAGING.replicas()), "RAFT_CONFIG_PRODUCTION_URL",
                StoreMembers.urls(PRODUCTION.replicas())).forEach(shell::set);
        return shell;
    }

    @BeforeAll
    static void start() {
        Cluster.delete(DIRECTORY.resolve("orders"));
        Replica staging = STAGING.replicas().getFirst();
        staging.set("quarkus.raft-config.rights.applications.own", "team-{application}");
        staging.set("quarkus.security.users.embedded.users.olga", "of-olga");
        staging.set("quarkus.security.users.embedded.roles.olga", "team-mail");
        PRODUCTION.replicas().getFirst().set("quarkus.raft-config.store-name", "Frankfurt");
        PRODUCTION.replicas().forEach(Replica::start);
        STAGING.start();
        PRODUCTION.start();
        ORDERS.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN",
                shellIn(DIRECTORY).run("raft-config token create --app orders").success().strip());
        ORDERS.start();
        ORDERS.awaitReady(Cluster.START_TIMEOUT);
    }

    @AfterAll
    static void stop() {
        ORDERS.close();
        STAGING.close();
        PRODUCTION.close();
    }

    @Test
    void aPromotionLeavesAloneWhatOneLoginCannotRead() {
        // given a team that reads only mail and the shared values in staging
        shell.run("""
                raft-config set limit 1 --app mail --accept unchecked
                raft-config set old 1 --app mail --accept unchecked --store production
                raft-config set limit 5 --app billing --accept unchecked --store production""").success();
        String asTeam = "export RAFT_CONFIG_STAGING_USER=olga RAFT_CONFIG_STAGING_PASSWORD=of-olga\n";
        assertThat(shell.run(asTeam + "raft-config diff staging production").success()).contains("- %mail.old")
                .doesNotContain("billing");

        // when it promotes everything, with an administrator's login in production
        String printed = shell
                .run(asTeam + "echo y | raft-config promote staging production --accept unchecked --drift overwrite")
                .success();

        // then billing keeps its value, the question names the store, and the changes are listed once
        assertThat(printed).contains("in Frankfurt (production)?").containsOnlyOnce("- %mail.old");
        assertThat(shell.run("raft-config list % --store production").success()).contains("%billing.limit", "%mail.limit")
                .doesNotContain("%mail.old");
        assertThat(shell.run("raft-config status --store production").success()).containsPattern("\nbilling +none");
        assertThat(shell.run("raft-config promote staging $RAFT_CONFIG_STAGING_URL").failure(2)).contains("the same store");
    }

    @Test
    void aKeyThatIsPastedAtThePromptChangesNothingAndDoesNotReachTheShell() throws IOException {
        assertThat(atPrompt("one line\r")).contains("Revision ", "rest: end").doesNotContain("one line");

        assertThat(atPrompt("first\rsecond\rthird")).contains("only one line", "rest: end").doesNotContain("second");

        assertThat(shell.run("raft-config get pasted --app keys --json").json().path("version").asInt()).isOne();
    }

    /** Pastes the text in a real terminal. After the command, a line is read as a shell would read it. */
    private String atPrompt(String text) throws IOException {
        Path screen = home.resolve("screen.txt");
        Process terminal = shell.startWithInput("SHELL=/bin/sh exec script -qc 'raft-config set pasted --app keys --secret; "
                + "echo Next:; read -r line; echo rest: $line' /dev/null", screen);
        try (Writer keys = terminal.outputWriter()) {
            soon().until(() -> Files.readString(screen).contains("Value (hidden):"));
            keys.append(text).flush();
            soon().until(() -> Files.readString(screen).contains("Next:"));
            keys.append("end\r").flush();
            soon().until(() -> !terminal.isAlive());
            return Files.readString(screen);
        } finally {
            terminal.destroyForcibly();
        }
    }

    @Test
    void valuesAndFilesPassThroughStandardInputAndOutput() {
        assertThat(shell.run("""
                printf 'a\\r\\nb\\r\\n' > cert
                raft-config set cert - --app pipes --accept unchecked < cert
                raft-config get cert --app pipes | cmp - cert
                printf '\\xff\\xfeh\\0i\\0\\r\\0\\n\\0' | raft-config set word - --app pipes --accept unchecked
                raft-config set dash - --app pipes --accept unchecked < /dev/null
                raft-config export - --app pipes | raft-config apply - --app copy --accept unchecked,unused --yes
                test ! -e -""").success()).contains("+ word: \"hi\"", "+ dash: \"-\"", "3 changes");

        assertThat(shell.run("raft-config list --json > /dev/full").failure(2)).contains("The output is incomplete");
        assertThat(shell.run("raft-config set closed --secret <&-").failure(2)).containsIgnoringCase("standard input");
        assertThat(shell.run("raft-config backup - <&- >&-").failure(2)).contains("The output is incomplete");
        assertThat(shell.run("raft-config export cert --app oders").failure(5)).contains("Did you mean orders?");
        assertThat(shell.run("raft-config diff staging production --app oders").failure(5)).contains("Did you mean orders?");
        assertThat(home.resolve("cert")).hasSize(6);
    }

    @Test
    void variablesGetTheNamesThatTheServiceDeclares() throws IOException {
        Files.writeString(home.resolve(".env"), """
                \uFEFFexport SHOP_BANNER="Sale now"

                SHOP_DISCOUNT_PERCENT=9
                QUARKUS_LOG_LEVEL=WARN
                STALL_SEATS=9
                """.replace("\n", "\r\n"), StandardCharsets.UTF_16LE);
        String apply = "raft-config apply --app orders --mode merge --drift overwrite --dry-run ";
        assertThat(shell.runChecked(apply + ".env").failure(1))
                .contains("! STALL_SEATS is a variable that sets no declared property").doesNotContain("--accept");
        assertThat(shell.runChecked(apply + ".env --accept unused").success()).contains("own names:\n! STALL_SEATS\n")
                .containsPattern(" shop.banner: .*\"Sale now\"").containsPattern(" shop.discount-percent: .*\"9\"")
                .containsPattern(" quarkus.log.level: .*\"WARN\"");
        assertThat(shell.run(apply + "- < .env").failure(1)).contains("--format=env");

        // and so do those of a ConfigMap, in a manifest with other objects
        Files.writeString(home.resolve("all.yaml"), """
                {apiVersion: v1, kind: Service, metadata: {name: orders}}
                ---
                {apiVersion: v1, kind: ConfigMap, metadata: {name: orders}, data: {SHOP_BANNER: Mapped}}
                """);
        assertThat(shell.run(apply + "all.yaml").failure(1)).contains("all.yaml has the Service orders in document 1",
                "--skip=refused");
        assertThat(shell.runChecked(apply + "all.yaml --skip refused").success()).containsPattern(" shop.banner: .*\"Mapped\"")
                .contains("Left out:\n! The file has the Service orders");
    }

    @Test
    void importNeitherChangesNorRemovesAStoredValue() {
        // given an imported file
        String command = " | raft-config import - --app added --accept unchecked --yes";
        shell.run("printf 'a=1\\nh[0]=1\\nh[1]=1'" + command).success();

        // when it is imported again with another value, a shorter list and a new property
        String printed = shell.run("printf 'a=2\\nb=2\\nh[0]=1'" + command).success();

        // then only the new property is stored, and the other value must stay in the file
        assertThat(printed).containsSubsequence("+ b: \"2\"", "Keep these in the file:", "!   a\n");
        assertThat(shell.run("raft-config export --app added").success()).contains("a=1\n", "b=2\n", "h[1]=1\n");
    }

    @Test
    void applySaysThatItKeepsAStoredSecret() {
        String apply = " | raft-config apply - --app kept --accept unchecked,unused --yes";
        assertThat(shell.run("echo db.password=old" + apply).success()).doesNotContain("keep their stored value");

        assertThat(shell.run("echo db.password=new" + apply).success().lines().findFirst()).get().asString()
                .endsWith("db.password was not applied. To write it, use set db.password --secret --app kept.");
    }

    @Test
    void showsWhatTheServiceUsesAndWhyItNeedsARestart() {
        assertThat(ORDERS.get("/orders").isSuccess()).as("a request, which creates the bean").isTrue();
        shell.runChecked("raft-config set shop.discount-percent 77").success();
        assertThat(shell.run("raft-config get shop.discount-percent --app orders").failure(5)).contains("add --effective");
        assertThat(shell.runChecked("raft-config set orders.title New --app orders").success()).contains("(after a restart",
                "OrdersResource", "It was built without quarkus.raft-config.live");

        soon().untilAsserted(() -> assertThat(shell.run("raft-config list --app orders --effective").output())
                .containsPattern("shop.discount-percent +77 +integer +\\w+ +a shared value\n")
                .containsPattern("shop.banner +Welcome +text +\\w+ +a default\n")
                .containsPattern("orders.title +New +text +restart +its own stored value \\(an instance keeps an older value")
                .containsPattern("bank.timeout +\\(hidden\\) +duration +\\w+ +(a system property|an environment variable)"));
        assertThat(shell.run("raft-config get shop.discount-percent --app orders --effective 2> /dev/null").success())
                .isEqualTo("77\n");
        shell.runChecked("raft-config unset shop.discount-percent").success();
        assertThat(shell.run("raft-config get limit --app nobody --effective").failure(5)).contains("nobody does not run");
    }

    @Test
    void undoesOneRevisionAndCancelsAPlan() {
        String first = shell
                .run("""
                        raft-config set a 1 --app undo --accept unchecked > /dev/null
                        printf 'a=2\\nb=2\\nc=2\\nh[0]=2' | raft-config apply - --app undo --accept unchecked,unused --drift overwrite --yes --json""")
                .json().path("revision").asText();
        assertThat(shell.run("raft-config set b 3 --app undo --accept unchecked --for 8h").success())
                .containsPattern("^Revision \\d+: ~ b: \"2\" -> \"3\" \\(.*until ");

        shell.run("raft-config set 'h[1]' 3 --app undo --accept unchecked").success();

        assertThat(shell.run("raft-config undo --app undo --accept unchecked --yes " + first).failure(1))
                .contains("Nothing was undone", "%undo.b, %undo.h[1]", "add --prefix");
        assertThat(shell.run("raft-config undo --app undo --prefix a --accept unchecked --yes " + first).success())
                .contains("~ a: \"2\" -> \"1\"");

        assertThat(shell.run("raft-config history --app undo").success())
                .containsPattern("undo of revision " + first + " +Undo of revision " + first + "\n +~ a: 2 -> 1");
        assertThat(
                shell.run("raft-config set d 4 --app undo --accept unchecked --at 8h && raft-config list --app undo").success())
                .containsPattern("\nb +3 .* ends at .*, back to 2\nc +2 .*\nd +becomes 4 at ");
        String replacing = shell.run("""
                raft-config set e 1 --app undo --accept unchecked --for 8h > /dev/null
                raft-config set e 2 --app undo --accept unchecked --json""").json().path("revision").asText();
        assertThat(shell.run("raft-config undo --app undo --accept unchecked --yes " + replacing).success())
                .contains("~ e: \"2\" -> \"1\"", "Plans:");
        assertThat(shell.run("raft-config cancel b --app undo && raft-config plans --app undo").success())
                .contains("The present value stays.", "\nd ").doesNotContain("\nb ");
    }

    @Test
    void theUndoOfANameThatNeedsApprovalIsAProposal() {
        String where = " --store production --app audit --accept unchecked";
        String revision = shell.run("raft-config set limits.a 1 --approval none -m Now --json" + where).json()
                .path("revision").asText();

        assertThat(shell.run("raft-config undo --yes " + revision + where).success()).startsWith("Proposal ")
                .contains("- limits.a");
    }

    @Test
    void saysWhenATokenStopsWorking() {
        try (Cluster other = StoreMembers.of(DIRECTORY.resolve("other"), 1)) {
            other.replicas().getFirst().set("quarkus.raft-config.peer.secret", Cluster.secret());
            other.start();
            shell.set("RAFT_CONFIG_OTHER_URL", StoreMembers.urls(other.replicas()));

            assertThat(shell.run("raft-config backup - | raft-config restore - --store other").success())
                    .contains("No service will start", "another peer secret", " of orders");
            assertThat(shell.run("raft-config status --store other").success()).contains("! orders: no instance can start");
            assertThat(shell.run("raft-config status").success()).doesNotContain("no instance can start");
        }

        // and so does the withdrawal of a token that is in use
        String token = shell.run("raft-config token create --app leaving").success().strip();
        try (Replica leaving = new Replica("leaving", Ports.free(), home.resolve("leaving"), ORDERS.app(), LongLimits.JVM,
                Map.of("quarkus.raft-config.follow", StoreMembers.followed(STAGING), "quarkus.config.profile.parent", "",
                        "QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN", token))) {
            leaving.start();
            leaving.awaitReady(Cluster.START_TIMEOUT);
            JsonNode listed = soon().until(
                    () -> shell.run("raft-config token list --app leaving --json").json().at("/tokens/0"),
                    it -> it.path("inUse").asBoolean());

            assertThat(shell.run("raft-config token withdraw --app leaving " + listed.path("id").asText()).success())
                    .contains("It was in use by 1 instance.");
        }
    }

    @Test
    void applyNeedsGitOrASourceInARepository() {
        // Git then refuses the directory, as if it were that of another user.
        String apply = "git init -q . && mkdir -p config && echo a=1 > config/a.properties\n"
                + "GIT_TEST_ASSUME_DIFFERENT_OWNER=1 raft-config apply config/a.properties --app git --accept unchecked,unused --dry-run";

        assertThat(shell.run(apply).failure(2)).contains("Git is missing, or refuses", "--source config/a.properties");
        shell.run(apply + " --source config/a.properties").success();
    }

    @Test
    void startsWithoutALocaleAndWithAnotherGarbageCollector() {
        assertThat(shell.run("""
                unset LANG LC_ALL LC_CTYPE
                export JAVA_TOOL_OPTIONS=-XX:+UseG1GC
                directory=$(printf 'b\\303\\274cher')
                mkdir "$directory" && echo a=1 > "$directory/a.properties"
                raft-config apply "$directory/a.properties" --app books --accept unchecked,unused --dry-run""").success())
                .contains("+ a: \"1\"");
    }

    @Test
    void worksThroughNginxOrNamesIt() throws IOException {
        // given the page's proxy with a prefix, one that decodes the path, and one for http_proxy
        int port = Ports.free();
        String store = STAGING.replicas().getFirst().uri().getAuthority();
        String temporary = Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .map(it -> it + "_temp_path " + it + ";\n").collect(Collectors.joining());
        Files.writeString(home.resolve("nginx.conf"),
                """
                        pid nginx.pid; daemon off; master_process off; events {}
                        http { access_log off; TEMPORARY server { listen 127.0.0.1:PORT; PAGE
                          location /decoding/ { proxy_pass http://STORE/; }
                          location / { proxy_pass http://STORE; } } }
                        """.replace("TEMPORARY", temporary).replace("PORT", String.valueOf(port)).replace("STORE", store)
                        .replace("PAGE",
                                StorePage.blocks("reference/command-rules.md", "Behind a proxy with a path prefix").stream()
                                        .filter(it -> it.contains("proxy_pass"))
                                        .findFirst().orElseThrow().replace("10.0.0.11:8080", store)));
        Process nginx = shell.start("PATH=$PATH:/usr/sbin exec nginx -p . -e error.log -c nginx.conf",
                home.resolve("nginx.txt"));
        try {
            String proxy = " --app nginx --store http://127.0.0.1:" + port;
            soon().until(() -> shell.run("raft-config list" + proxy).exitCode() == 0);

            for (String name : List.of("'hosts[0]'", "bank/mp-rest/scope")) {
                shell.run("raft-config set " + name + " 1 --accept unchecked" + proxy + "/config/raft-config").success();
                assertThat(shell.run("raft-config get " + name + proxy + "/decoding/raft-config").failure(3))
                        .contains("a proxy has changed or rejected the name");
            }

            // Only the proxy knows this name.
            String get = "RAFT_CONFIG_INSECURE=true raft-config get 'hosts[0]' --app nginx --store http://store.invalid";
            assertThat(shell.run("http_proxy=127.0.0.1:" + port + " no_proxy= " + get).success()).isEqualTo("1\n");
        } finally {
            nginx.destroy();
        }
    }
}
