package io.quarkiverse.raftconfig.it.cluster.commands;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.Ports;
import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Requests;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * The commands of {@code docs/how-to/change-values.md}, {@code files.md}, {@code store.md} and {@code operations.md}. Staging
 * is
 * a store of three members, which the shop follows as {@code orders}. Production has one member, and no service.
 */
@Tag("processes")
class CommandLineIT {
    private static final Path DIRECTORY = ThreeReplicas.directory(CommandLineIT.class);
    private static final Cluster STAGING = StoreMembers.of(DIRECTORY.resolve("staging"), 3);
    private static final Cluster PRODUCTION = StoreMembers.of(DIRECTORY.resolve("production"), 1);
    private static final Replica ORDERS = new Replica("orders", Ports.free(), DIRECTORY.resolve("orders"), ThreeReplicas.app(),
            LongLimits.JVM, Map.of("quarkus.raft-config.follow", StoreMembers.followed(STAGING)));
    private static final Path HOME = DIRECTORY.resolve("home");
    private static final Shell SHELL = new Shell(HOME);
    private static final String AS_ADMIN = "export RAFT_CONFIG_STAGING_USER=admin RAFT_CONFIG_STAGING_PASSWORD=of-admin\n";
    /** It has the password of the store, and saves a Secret as a file. */
    private static final String KUBECTL = """
            kubectl() {
              case "$*" in
                *'get secret raft-config-env'*) echo of-admin ;;
                *'create secret'*) cat > "$6" ;;
              esac
            }
            """;

    @BeforeAll
    static void start() throws IOException {
        Cluster.delete(HOME);
        Cluster.delete(DIRECTORY.resolve("orders"));
        PRODUCTION.replicas().forEach(Replica::start);
        STAGING.start();
        PRODUCTION.start();
        Files.writeString(Files.createDirectories(HOME.resolve(".config/raft-config")).resolve("stores.properties"),
                block("how-to/change-values.md", "Set up the command", 1)
                        .replaceFirst("https://a.*", StoreMembers.urls(STAGING.replicas()))
                        .replace("https://config.example.com", StoreMembers.urls(PRODUCTION.replicas())));
        SHELL.set("RAFT_CONFIG_STAGING_PASSWORD", "of-ann");
        SHELL.set("RAFT_CONFIG_USER", "admin");
        SHELL.set("RAFT_CONFIG_PASSWORD", "of-admin");

        SHELL.run(onKubernetes("Connect a service on Kubernetes", 1)).success();
        ORDERS.set("QUARKUS_RAFT_CONFIG_FOLLOW_TOKEN", Files.readString(HOME.resolve("raft-config-follow-token-orders")));
        ORDERS.start();
        ORDERS.awaitReady(Cluster.START_TIMEOUT);
    }

    @AfterAll
    static void stop() {
        ORDERS.close();
        STAGING.close();
        PRODUCTION.close();
    }

    @BeforeEach
    void startAllMembers() {
        STAGING.start();
    }

    @Test
    void readsAndWritesAsOnThePages() throws IOException {
        Files.writeString(HOME.resolve("key.txt"), "canary\n");

        String page = "how-to/change-values.md";

        List<String> printed = Stream.of(
                block(page, "Set a value", 0),
                block(page, "See what is stored", 0),
                block("how-to/safe-changes.md", "Let a value end by itself", 0),
                block(page, "Store a secret", 0),
                block(page, "Remove a value", 0).strip() + " --dry-run",
                block(page, "See what is stored", 2),
                block(page, "Read the history", 0),
                block(page, "See what a service uses", 0))
                .map(it -> SHELL.runChecked(StorePage.forApplication(it, "orders")).success()).toList();

        assertThat(printed.get(0)).contains("~ shop.banner: ", "\"Sale\" (live");
        assertThat(printed.get(1)).isEqualTo("Sale\n");
        assertThat(printed.get(2)).contains("\"20\" (live, ", ", until 20");
        assertThat(printed.get(4)).startsWith("Dry run: - shop.banner: \"Sale\"");
        assertThat(printed.get(5)).containsPattern("\nbank.key +\\(secret\\) +\\d+ +ann").contains("ends at 20");
        assertThat(printed.get(6)).containsPattern("ann +. shop.banner: (.* -> )?Sale +Winter sale");
        assertThat(printed.get(7)).containsPattern("\nshop.banner +Sale +text +(partly )?live +its own stored value");
        assertThat(printed).noneMatch(it -> it.contains("canary"));
        soon().until(() -> Requests.injectedBanner(ORDERS), "Sale"::equals);

        // and the secret can be replaced, but neither read nor overwritten by an argument
        SHELL.run("echo other | raft-config set bank.key --app orders --secret").success();
        assertThat(SHELL.run("raft-config get bank.key --app orders").failure(1)).contains("is a secret");
        assertThat(SHELL.run("raft-config set bank.key x --app orders").failure(1)).contains("--secret or --stdin");
    }

    @Test
    void triesAValueAndShowsWhyTheApplicationRejectsAnother() {
        // when a value is tried under requests, then the steps are shown
        String trial = AS_ADMIN + "raft-config set shop.banner https://bank.example.com --app orders --trial 10s";
        CompletableFuture<Shell.Run> run = CompletableFuture.supplyAsync(() -> SHELL.runChecked(trial));
        soon().atMost(Cluster.START_TIMEOUT).until(() -> !Requests.injectedBanner(ORDERS).isEmpty() && run.isDone());
        assertThat(run.join().success()).contains("Trying on one instance", "Tried on:\n= orders on ", "HTTP requests");
        assertThat(SHELL.run("raft-config get shop.banner --app orders").success()).isEqualTo("https://bank.example.com\n");

        // and a value that it can't use is rejected with its reason
        assertThat(SHELL.runChecked(AS_ADMIN + "raft-config set shop.discount-percent banana --app orders").failure(1))
                .contains("can't be used by the application orders: it must be a whole number");
    }

    @Test
    void createsListsAndWithdrawsAToken() {
        String listed = SHELL.run(onKubernetes("Replace a token", 0)).success();
        String newest = listed.strip().replaceFirst("(?s).*\n(\\w+) .*", "$1");

        assertThat(SHELL.run(onKubernetes("Replace a token", 2).replace("3fa9c1d2e07b55aa", newest)).success())
                .contains(newest + " is withdrawn");

        soon().untilAsserted(() -> assertThat(SHELL.run(AS_ADMIN + "raft-config token list --app orders").success())
                .containsPattern("\\w{16} +1 +prod +admin").doesNotContain(newest));
        assertThat(SHELL.run("raft-config token list --app orders").failure(1)).contains("Missing right");
    }

    @Test
    void promotesValuesButNoSecretsAndKeepsWhatProductionHasChanged() {
        // given staging with values, a secret and a log level of an application that does not run
        assertThat(SHELL.run("raft-config set size 1 --app billing").failure(1)).contains("billing", "add --accept=unchecked");
        SHELL.run(AS_ADMIN + """
                raft-config set size 1 --app billing --accept unchecked
                raft-config set 'urls."a.b"' '$$1 \\ x' --app billing --accept unchecked
                raft-config set quarkus.log.level DEBUG --app billing --accept unchecked
                echo canary | raft-config set bank.key --app billing --secret
                echo canary | raft-config set mail.key --app billing --secret
                echo own | raft-config set mail.key --app billing --secret --store production""").success();
        String diff = StorePage.forApplication(block("how-to/files.md", "Compare and promote", 0), "billing").strip();
        String promote = StorePage.forApplication(block("how-to/files.md", "Compare and promote", 2), "billing").strip()
                + " --accept unchecked";
        assertThat(SHELL.run(diff + " --exit-code").failure(6))
                .contains("4 differences", "+ bank.key: (secret)", "+ size: \"1\"")
                .doesNotContain("mail.key");

        // when they are promoted, then production lacks only the secret and the log level
        assertThat(SHELL.run("echo y | " + promote).success()).contains("Make these changes in production?",
                "Secrets that the store lacks:\n! bank.key\n");
        assertThat(SHELL.run(diff + " --json").json().path("changes").findValuesAsText("name"))
                .containsExactly("%billing.bank.key", "%billing.quarkus.log.level");

        // when production has a value of its own, then it stops the next promotion, or is kept
        SHELL.run("""
                raft-config set size 9 --app billing --accept unchecked --store production
                raft-config set color red --app billing --accept unchecked""").success();
        assertThat(SHELL.run(promote + " --yes").failure(1)).contains("--drift=keep", "! size was written by admin");
        SHELL.run(promote + " --yes --drift keep").success();
        assertThat(SHELL.run("raft-config list --app billing --store production").success()).containsPattern("color +red")
                .containsPattern("size +9").containsPattern("mail.key +\\(secret\\)");

        // and a value that has become a secret in staging alone is not removed
        SHELL.run("echo blue | raft-config set color --app billing --secret").success();
        assertThat(SHELL.run(promote + " --yes --drift keep").failure(1)).contains("would be removed: %billing.color");

        // and a store without these properties removes nothing
        assertThat(SHELL.run("raft-config promote staging production --app biling --yes").failure(5)).contains("no properties");
    }

    @Test
    void appliesAndExportsAFlagdFile() throws IOException {
        Files.writeString(HOME.resolve("flags.json"), """
                {"flags": {"sale": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "on"}}}""");
        String apply = "raft-config apply --app mail --accept unchecked,unused --yes ";
        assertThat(SHELL.run(apply + "flags.json").failure(1)).contains("--format=flagd");

        assertThat(SHELL.run(apply + "flags.json --format flagd").success()).contains("+ flags.sale: ");
        SHELL.run("raft-config export flags.yaml --format flagd --app mail").success();

        assertThat(HOME.resolve("flags.yaml")).content().contains("flags:", "sale:");
        assertThat(SHELL.run(apply + "flags.yaml --format flagd --dry-run --exit-code").success()).contains("no changes");
    }

    @Test
    void suggestsTheSameOptionsIfEveryMessageIsReworded() throws IOException {
        // given a secret, an applied file of which one value was changed by hand, and other files
        SHELL.run("""
                export RAFT_CONFIG_STORE=production
                echo canary | raft-config set key --app words --secret
                printf 'a=1\\nb=1\\n' > words.properties
                raft-config apply words.properties --app words --source git --accept unchecked,unused --yes
                raft-config set a 2 --app words --accept unchecked
                echo c=1 > other.properties
                printf 'c=1\\nquarkus.http.port=1\\n' > protected.properties
                printf 'c=1\\na..b=1\\n' > invalid.properties
                echo '{"flags": {"f": {"state": "ENABLED", "variants": {"on": true}, "defaultVariant": "on"}}}' > words.json
                """).success();
        String apply = "apply --app words --yes --accept unchecked,unused ";

        // when the command is rejected, then the wording of the store changes neither its exit code nor its options
        try (RewordingProxy proxy = new RewordingProxy(PRODUCTION.replicas().getFirst().uri())) {
            assertRejected(proxy, "set c 1 --app words", 1, "--accept=unchecked");
            assertRejected(proxy, "set key 1 --app words --accept unchecked", 1, "--secret", "--stdin", "--and-file");
            assertRejected(proxy, "set c 1 --app words --accept unchecked,unjudged", 1, "--accept=unjudged", "--trial");
            assertRejected(proxy, "set limits.c 1 --approval none", 1, "--comment");
            assertRejected(proxy, "get c --app words", 5, "--effective");
            assertRejected(proxy, "apply other.properties --mode merge --yes", 1, "--accept=unused");
            assertRejected(proxy, apply + "words.properties --source git", 1, "--drift=keep", "--drift=overwrite");
            assertRejected(proxy, apply + "other.properties --drift overwrite --max-removals 1", 1, "--max-removals",
                    "--max-removals=2");
            assertRejected(proxy, apply + "protected.properties --mode merge", 1, "--accept=unknown");
            assertRejected(proxy, apply + "invalid.properties --mode merge", 1, "--skip=refused");
            assertRejected(proxy, apply + "words.json", 1, "--format=flagd");
        }
    }

    /** Runs {@code command} in production, directly and through the proxy. */
    private static void assertRejected(RewordingProxy proxy, String command, int exitCode, String... options) {
        String original = SHELL.run("raft-config " + command + " --store production").failure(exitCode);
        String reworded = SHELL.run("raft-config " + command + " --store " + proxy.url()).failure(exitCode);

        assertThat(optionsIn(original)).as(original).containsExactly(options);
        assertThat(optionsIn(reworded)).as(reworded).containsExactly(options);
        assertThat(reworded).contains(RewordingProxy.TEXT);
        assertThat(original).as("a parameter, a header or a method")
                .doesNotContainPattern("\\s[a-zA-Z]+=|If-Match|WriteOptions|curl");
    }

    private static List<String> optionsIn(String output) {
        return Pattern.compile("--[a-z-]+(=\\w+)?").matcher(output).results().map(MatchResult::group).toList();
    }

    @Test
    void aSecondPersonApprovesOrRejectsAProposal() {
        String ben = "export RAFT_CONFIG_STAGING_USER=ben RAFT_CONFIG_STAGING_PASSWORD=of-ben\n";
        String first = SHELL.runChecked("raft-config set limits.a 1 -m Why --json").json().at("/proposal/revision").asText();
        String second = SHELL.runChecked("raft-config set limits.b 2").success().replaceFirst("(?s).*approve (\\d+).*", "$1");
        assertThat(SHELL.run("raft-config proposals").success()).contains("2 proposals", "Proposal " + first + " by ann");
        assertThat(SHELL.run("raft-config approve --yes " + first).failure(1)).contains("somebody other than its author");

        assertThat(SHELL.runChecked(ben + "echo y | raft-config approve " + first).success()).contains("+ limits.a: \"1\"\n");
        SHELL.run(ben + "raft-config reject -m No " + second).success();

        assertThat(SHELL.run("raft-config get limits.a").success()).isEqualTo("1\n");
        SHELL.run("raft-config get limits.b").failure(5);
    }

    @Test
    void aWatchAndWritesOutlastTheFirstMember() throws IOException {
        // given a watch at the first address
        Path output = HOME.resolve("watch.txt");
        long first = SHELL.run("raft-config set n first --app audit --accept unchecked --json").json().path("revision")
                .asLong();
        Process watch = SHELL.start("exec raft-config watch --app audit", output);
        try {
            soon().untilAsserted(() -> assertThat(output).content().contains("first"));

            // when that member is killed, and a value is written and rolled back
            STAGING.replicas().getFirst().kill();
            SHELL.run("raft-config set n second --app audit --accept unchecked").success();
            assertThat(SHELL.run("echo y | raft-config rollback --app audit --accept unchecked " + first).success())
                    .contains("~ n: \"second\" -> \"first\"");

            // then the watch and the history have each change once, and the status names the member
            soon().untilAsserted(() -> assertThat(output).content().containsOnlyOnce("\"first\" -> \"second\"")
                    .containsOnlyOnce("\"second\" -> \"first\"").containsOnlyOnce("NAME"));
            assertThat(SHELL.run("raft-config history n --app audit --json").json().path("revisions").findValuesAsText("value"))
                    .containsExactly("first", "second", "first");
            soon().untilAsserted(() -> assertThat(SHELL.run(block("how-to/operations.md", "Health", 0)).success())
                    .containsPattern("\na +unreachable").containsPattern("\n[bc] +leader").containsPattern("\norders +1 "));
        } finally {
            watch.destroyForcibly().onExit().join();
        }
    }

    @Test
    void theStatusNamesEachMemberWithAMistypedSetting() {
        try (Cluster store = StoreMembers.of(DIRECTORY.resolve("mistyped"), 3)) {
            // given two members that restart with a mistyped setting
            store.start();
            for (Replica member : store.replicas().subList(1, 3)) {
                member.set("quarkus.raft-config.names.aproval", "limits.*");
                member.kill();
            }
            store.start();

            // then the status of the other member has the line of the page for each of the two
            String line = block("troubleshooting.md", "A member ignores a setting", 0).strip();
            String status = "raft-config status --store " + store.replicas().getFirst().uri();
            soon().untilAsserted(() -> assertThat(SHELL.run(status).success().lines())
                    .filteredOn(it -> it.contains("unknown setting"))
                    .containsExactly(line.replace("member c", "member b"), line));
        }
    }

    @Test
    void restoresABackupIntoANewStore() throws IOException {
        try (Cluster empty = StoreMembers.of(DIRECTORY.resolve("new"), 1)) {
            empty.start();
            SHELL.set("RAFT_CONFIG_NEW_URL", StoreMembers.urls(empty.replicas()));
            SHELL.run("raft-config set kept yes --app archive --accept unchecked").success();
            String page = block("how-to/operations.md", "Take a backup", 0)
                    + block("how-to/operations.md", "Restore a backup", 1);

            assertThat(SHELL.run(AS_ADMIN + page).success()).contains("Saved revision", "Restored revision", " of orders");

            assertThat(SHELL.run("raft-config diff staging new --exit-code").success()).contains("no differences");
            assertThat(Files.getPosixFilePermissions(HOME.resolve("shop.backup")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));

            // and neither the file nor the store is overwritten by a second run
            assertThat(SHELL.run(AS_ADMIN + page).failure(2)).contains("it exists");
            SHELL.run("raft-config restore shop.backup --store new").failure(1);
        }
    }

    /** A block of the manual, after the lines that set up its terminal. */
    private static String onKubernetes(String heading, int index) {
        return KUBECTL
                + StorePage.blocks("Reach its API").get(1).replace("http://127.0.0.1:8090",
                        StoreMembers.urls(STAGING.replicas()))
                + StorePage.blocks(heading).get(index);
    }

    private static String block(String page, String heading, int index) {
        return StorePage.blocks(page, heading).get(index);
    }
}
