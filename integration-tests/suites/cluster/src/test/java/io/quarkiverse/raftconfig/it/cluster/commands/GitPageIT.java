package io.quarkiverse.raftconfig.it.cluster.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell.Run;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;

/**
 * The commands of {@code docs/how-to/files.md}, with a Git repository. Staging has three members, and production one. Both are
 * embedded in the shop. Needs {@code git}.
 */
@Tag("processes")
class GitPageIT {
    private static final Path PAGE = Path.of("..", "..", "..", "docs", "how-to/files.md");
    private static final String API = "/raft-config/v1";
    private static final List<Cluster> CLUSTERS = Stream.of("staging", "production").map(
            it -> Cluster.of(ThreeReplicas.app(), ThreeReplicas.directory(GitPageIT.class).resolve(it), LongLimits.JVM,
                    it.equals("staging") ? 3 : 1))
            .toList();
    private static final Replica STAGING = CLUSTERS.get(0).replicas().getFirst();
    private static final Replica PRODUCTION = CLUSTERS.get(1).replicas().getFirst();
    private static final int HISTORY = 10;
    private static final String APPLY = "raft-config apply %1$s/%2$s.properties --store %1$s --yes";

    private final Path repository;
    private final Shell shell;

    GitPageIT(@TempDir Path root) throws IOException {
        this.repository = Files.createDirectory(root.resolve(root.getFileName()));
        shell = new Shell(repository);
        Map.of("GIT_CONFIG_NOSYSTEM", "1", "GIT_AUTHOR_NAME", "Ann", "GIT_COMMITTER_NAME", "Ann", "EMAIL", "ann@example.com",
                "RAFT_CONFIG_STAGING_URL", StoreMembers.urls(CLUSTERS.getFirst().replicas()),
                "RAFT_CONFIG_PRODUCTION_URL", PRODUCTION.uri().toString()).forEach(shell::set);
    }

    @BeforeAll
    static void start() {
        PRODUCTION.set("quarkus.raft-config.history.revisions", String.valueOf(HISTORY));
        PRODUCTION.start();
        CLUSTERS.forEach(Cluster::start);
    }

    @AfterAll
    static void stop() {
        CLUSTERS.forEach(Cluster::close);
    }

    /** Staging has one property, which the repository has taken over. Production has none. */
    @BeforeEach
    void setUp() throws Exception {
        for (Replica cluster : List.of(STAGING, PRODUCTION)) {
            values(cluster).keySet().forEach(name -> remove(cluster, name));
        }
        // The first import into production would report these removals while the history has them.
        for (int i = 0; i < HISTORY; i++) {
            PRODUCTION.api().write("filler", "1");
        }
        remove(PRODUCTION, "filler");
        STAGING.api().write("shop.discount-percent", "10");
        // Each test has sources of its own, which are paths in the repository.
        run("git init -q .. && git checkout -q -b main").success();
        assertThat(run(block("Keep the values in Git", "shell", 0)).success()).contains(": no changes.",
                "= shop.discount-percent");
    }

    @Test
    void aPullRequestIsCheckedMergedAndAppliedOnce() throws Exception {
        // when a branch is checked, then the report is that of the page, and nothing changes
        run("git checkout -q -b sale").success();
        commit("staging/shop.properties", "shop.banner=Sale\nshop.discount-percent=15\nshop.token=\n");
        String report = block("Check a pull request", "text", 0);
        assertThat(run(block("Check a pull request", "shell", 0)).success()).isEqualTo(report);
        assertThat(values(STAGING)).isEqualTo(Map.of("shop.discount-percent", "10"));

        // when it is merged and applied, then the history has its commit
        String commit = run("git checkout -q main && git merge -q --no-ff -m Merge sale && git rev-parse --short HEAD")
                .success();
        assertThat(apply().success()).containsPattern("^Revision \\d+: 2 changes\\.");
        assertThat(values(STAGING)).isEqualTo(Map.of("shop.banner", "Sale", "shop.discount-percent", "15"));
        assertThat(STAGING.get(API + "/revisions/" + revision(STAGING)).json().path("comment").asText())
                .endsWith("/staging/shop.properties at " + commit.strip() + " (2 properties)");

        // and a repeated run makes no revision
        long revision = revision(STAGING);
        assertThat(apply().success()).startsWith("Revision " + revision + ": no changes.\n");
        assertThat(revision(STAGING)).isEqualTo(revision);
    }

    @Test
    void aFixByHandStaysUntilItIsInGit() throws Exception {
        // given production, in which somebody has fixed a value
        promote().success();
        String check = block("Find drift", "shell", 0);
        run(check).success();
        PRODUCTION.ask(Cluster.START_TIMEOUT, "PUT",
                API + "/properties/shop.discount-percent?comment=The%20margin%20is%20negative",
                "0");

        // then the nightly check fails as on the page, whose cluster knows the names of its callers
        String shown = block("Find drift", "text", 0).replaceFirst("(?s).*\n\n", "").replace(" by ann", "");
        assertThat(withoutNumbers(run(check).failure(1))).contains(withoutNumbers(shown));

        // and the next merge does not take the fix back
        commit("production/shop.properties", "shop.discount-percent=10\nshop.gift-wrap=true\n");
        String apply = APPLY.formatted("production", "shop");
        assertThat(run(apply).failure(1)).contains("Changed by others");
        run(apply + " --drift keep").success();
        assertThat(values(PRODUCTION)).isEqualTo(Map.of("shop.discount-percent", "0", "shop.gift-wrap", "true"));

        // when the fix is copied to the file, then Git decides again
        commit("production/shop.properties", "shop.discount-percent=0\nshop.gift-wrap=true\n");
        run(apply).success();
        commit("production/shop.properties", "shop.discount-percent=5\nshop.gift-wrap=true\n");
        run(apply).success();
        assertThat(values(PRODUCTION)).containsEntry("shop.discount-percent", "5");
    }

    @Test
    void twoTeamsLeaveEachOtherAlone() throws Exception {
        commit("staging/seller.properties", "seller.name=Mugs\n");
        assertThat(run(APPLY.formatted("staging", "seller") + " --prefix seller.").success()).contains("(after a restart,");
        String applyShop = APPLY.formatted("staging", "shop") + " --prefix shop.";
        run(applyShop).success();
        assertThat(values(STAGING)).isEqualTo(Map.of("seller.name", "Mugs", "shop.discount-percent", "10"));

        commit("staging/shop.properties", "shop.discount-percent=10\nseller.name=Cups\n");
        assertThat(run(applyShop).failure(1)).contains("! seller.name is not below the prefix shop.");
    }

    @Test
    void aTypoFailsThePipeline() throws Exception {
        commit("staging/shop.properties", "shop.discount-precent=15\n");
        assertThat(apply().failure(1)).contains("Did you mean shop.discount-percent?");

        // and so does one in the name of the file
        assertThat(run(APPLY.formatted("staging", "shpo")).failure(2)).contains("no such file");
        assertThat(values(STAGING)).isEqualTo(Map.of("shop.discount-percent", "10"));
    }

    @Test
    void aPromotionNamesTheSecretThatProductionLacks() throws Exception {
        STAGING.api().write("shop.token", "canary");

        assertThat(promote().success()).contains("Secrets that the store lacks:\n! shop.token\n");

        assertThat(values(PRODUCTION)).isEqualTo(Map.of("shop.discount-percent", "10"));
        assertThat(run("git log -p").success()).doesNotContain("canary");
    }

    @Test
    void aTruncatedFileFailsAndAnUncommittedOneIsMarked() throws Exception {
        // given more than five properties, which were applied before their commit
        Files.writeString(repository.resolve("staging/shop.properties"), "shop.discount-percent=10\n"
                + IntStream.range(0, 6).mapToObj(it -> "shop.spare" + it + "=1\n").collect(Collectors.joining()));
        run(APPLY.formatted("staging", "shop") + " --accept unused").success();
        assertThat(run("raft-config history --store staging --limit 1 --json").success()).contains("-dirty (7 properties)");

        // when the file loses them, then they stay
        run("git checkout -q staging").success();
        assertThat(apply().failure(1)).contains("! --max-removals is 5");
        assertThat(values(STAGING)).hasSize(7);
    }

    /** With a function in place of {@code gh}, which prints what it would send. */
    @Test
    void theStepsOfTheWorkflowFailAndCommentOnARejectedFile() throws Exception {
        List<String> steps = Pattern.compile("(?m)^ {8}run: (.+)$").matcher(block("A workflow for GitHub Actions", "yaml", 0))
                .results().map(it -> it.group(1)).toList();
        String job = "set -o pipefail; export RAFT_CONFIG_STORE=staging; FILE=staging/shop.properties NUMBER=7; gh() { cat; }; ";
        Files.createSymbolicLink(repository.resolve("bin"), Path.of(ThreeReplicas.required("cluster.cli")));
        commit("staging/shop.properties", "shop.discount-percent=many\n");

        run(job + steps.get(0)).failure(1);

        assertThat(run(job + steps.get(1)).success()).startsWith("staging/shop.properties\n~~~diff\n")
                .contains("! shop.discount-percent ").endsWith("\n~~~\n");

        // and the nightly run fails until the cluster has the file
        commit("staging/shop.properties", "shop.discount-percent=11\n");
        run(job + steps.get(0)).success();
        run(job + "NIGHTLY=yes; " + steps.get(0)).failure(6);
        run(job + steps.get(2)).success();
        run(job + "NIGHTLY=yes; " + steps.get(0)).success();
    }

    private Run apply() throws Exception {
        return run(block("Apply", "shell", 0));
    }

    /** Returns the check, after which the file is committed and applied. */
    private Run promote() throws Exception {
        Run check = run(block("Promote from staging to production", "shell", 0));
        assertThat(values(PRODUCTION)).isEmpty();
        run("git add production && git commit -q -m Promote && " + APPLY.formatted("production", "shop"))
                .success();
        return check;
    }

    private void commit(String file, String text) throws Exception {
        Files.writeString(repository.resolve(file), text);
        run("git add " + file + " && git commit -q -m Change").success();
    }

    private Run run(String commands) {
        return shell.run(commands);
    }

    /** @param index among the blocks in this language after the heading */
    private static String block(String heading, String language, int index) throws IOException {
        String page = Files.readString(PAGE).replace("/orders.properties", "/shop.properties");
        return Pattern.compile("(?s)```" + language + "\n(.*?)```").matcher(page.substring(page.indexOf("## " + heading)))
                .results().toList().get(index).group(1);
    }

    private static String withoutNumbers(String text) {
        return text.replaceAll("\\d+", "0");
    }

    private static Map<String, String> values(Replica cluster) {
        Map<String, String> values = new TreeMap<>();
        cluster.get(API + "/properties").json().path("properties")
                .forEach(it -> values.put(it.path("name").asText(), it.path("value").asText()));
        return values;
    }

    private static void remove(Replica cluster, String name) {
        assertThat(cluster.ask(Cluster.START_TIMEOUT, "DELETE", API + "/properties/" + name, null).status()).isEqualTo(200);
    }

    private static long revision(Replica cluster) {
        return cluster.get(API + "/properties").json().path("revision").asLong();
    }
}
