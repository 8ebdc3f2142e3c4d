package io.quarkiverse.raftconfig.rest.imports;

import static io.quarkiverse.raftconfig.rest.imports.Imports.IMPORT;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;
import static org.hamcrest.Matchers.startsWith;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.rest.access.Logins;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;

/** What a pipeline needs to import the files of a repository. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("slow")
class PipelineImportsTest {
    private static final String API = "/raft-config/v1/";
    private static final String FROM_GIT = "mode=replace&prefix=shop.&source=acme/config";
    private static final int HISTORY = 12;
    private static final Map<String, String> USERS = Map.of("ann", "raft-config-admin", "ci", "raft-config-admin", "team",
            "shop");

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = application();

    @Inject
    ConfigStore store;

    /** Uses one property at once, and one after a restart. */
    @ApplicationScoped
    @Unremovable
    public static class Bank {
        @ConfigProperty(name = "bank.name", defaultValue = "First")
        String name;

        @Inject
        @ConfigProperty(name = "bank.timeout", defaultValue = "100")
        LiveValue<Integer> timeout;
    }

    private static QuarkusUnitTest application() {
        QuarkusUnitTest application = new QuarkusUnitTest()
                .withApplicationRoot(jar -> jar.addClasses(Bank.class, Imports.class, Logins.class))
                .overrideRuntimeConfigKey("quarkus.raft-config.history.revisions", String.valueOf(HISTORY))
                .overrideRuntimeConfigKey("quarkus.raft-config.names.trial", "bank.*")
                .overrideRuntimeConfigKey("quarkus.raft-config.names.approval", "shop.limit")
                .overrideRuntimeConfigKey("quarkus.raft-config.rights.prefixes.\"shop.\".write", "shop");
        return Logins.required(application, USERS);
    }

    /** No test finds the imports of an earlier one. */
    @BeforeEach
    void reset() {
        store.list("").forEach(it -> store.delete(it.name()));
        cutHistory();
    }

    @Test
    void aReplaceWithAPrefixChangesOnlyItsTeamAndNeedsOnlyItsRights() {
        // given the properties of two teams
        store.apply(Changes.put(Map.of("shop.old", "1", "shopping.x", "2", "%prod.shop.old", "3")));

        // then a team can't replace all, or those of the other team
        send("team", "shop.a=1", "mode=replace").statusCode(403);
        send("team", "shopping.y=1", "mode=replace&prefix=shopping.").statusCode(403);

        // and it does not learn whether it has guessed a value of the other team
        for (String guess : List.of("1", "2")) {
            send("team", "shop.a=1\nshopping.x=" + guess, "mode=replace&prefix=shop.").statusCode(422)
                    .body("violations.field", contains("shopping.x")).body("detail", containsString("below the prefix shop."));
        }

        // when it replaces its own, then the others stay, also with a prefix that has no dot
        send("team", "shop.a=1", "mode=replace&prefix=shop.").statusCode(200)
                .body("changes.name", contains("shop.a", "shop.old"));
        send("ann", "shop.a=1", "mode=replace&prefix=shop").statusCode(200).body("changes", empty());
        assertThat(Imports.values(store)).containsOnlyKeys("shop.a", "shopping.x", "%prod.shop.old");
    }

    @Test
    void theHistoryShowsTheSourceAndARepeatedRunMakesNoRevision() {
        int revision = fromGit("shop.a=1\nshop.b=2", "commit=3f2a1b9&comment=Open").statusCode(200).extract().path("revision");

        by("ann").get(API + "revisions/" + revision).then().body("comment",
                equalTo("imported from acme/config at 3f2a1b9 (2 properties): Open"));
        fromGit("shop.a=1\nshop.b=2", "commit=other").statusCode(200).body("revision", equalTo(revision))
                .body("drift", empty());
    }

    @Test
    void whatSomebodyElseHasChangedIsReportedAndStays() {
        // given an import, and then a change, a removal and an addition by hand
        String file = "shop.a=1\nshop.b=2\nshop.c=3";
        fromGit(file, "").statusCode(200);
        byHand("shop.a", "9");
        by("ann").delete(API + "properties/shop.b?comment=Broken").then().statusCode(200);
        byHand("shop.new", "9");

        // when the next import changes another property, then it is rejected, and so is its dry run
        String next = file.replace("c=3", "c=4");
        for (String dryRun : List.of("dryRun=true", "dryRun=false")) {
            fromGit(next, dryRun).statusCode(409).body("drift.name", contains("shop.a", "shop.b", "shop.new"))
                    .body("drift.kind", contains("WRITTEN", "REMOVED", "WRITTEN"))
                    .body("drift.by", contains("ann", "ann", "ann"))
                    .body("drift.comment", contains("Night", "Broken", "Night"));
        }
        assertThat(Imports.values(store)).isEqualTo(Map.of("shop.a", "9", "shop.c", "3", "shop.new", "9"));

        // when it keeps them, then the rest is imported, and they are still reported afterwards
        fromGit(next, "drift=keep").statusCode(200).body("changes.name", contains("shop.c"));
        fromGit(next, "").statusCode(409).body("drift.kind", contains("WRITTEN", "REMOVED", "WRITTEN"));

        // until an import overwrites them
        fromGit(next, "drift=overwrite").statusCode(200).body("drift.name", contains("shop.a", "shop.b", "shop.new"));
        assertThat(Imports.values(store)).isEqualTo(Map.of("shop.a", "1", "shop.b", "2", "shop.c", "4"));
    }

    @Test
    void aChangeThatWasCopiedToTheFileBelongsToTheSourceAgain() {
        fromGit("shop.a=1\nshop.b=2\nshop.c=3", "").statusCode(200);
        byHand("shop.a", "9");
        store.delete("shop.b");

        fromGit("shop.a=9\nshop.c=3", "").statusCode(200).body("changes", empty()).body("confirmed", contains("shop.a"));

        fromGit("shop.a=10\nshop.b=2\nshop.c=3", "").statusCode(200).body("changes.name", contains("shop.a", "shop.b"));
    }

    @Test
    void aChangeThatWasUndoneIsNoDrift() {
        fromGit("shop.a=1", "").statusCode(200);
        byHand("shop.a", "9");
        byHand("shop.a", "1");
        fromGit("shop.a=2", "").statusCode(200);
    }

    @Test
    void theFirstImportAndOtherSourcesOverwriteNothingEither() {
        byHand("shop.a", "9");
        fromGit("shop.a=1", "").statusCode(409);
        fromGit("shop.a=9", "").statusCode(200);
        send("ci", "shop.a=1", "source=acme/config2").statusCode(409).body("drift[0].comment", containsString("acme/config "));
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void aPropertyThatHasMovedToAnotherSourceIsNotRemovedByTheFormerOne(boolean isChangedAndChangedBack) {
        // given a property that has moved to another file, which is imported first
        fromGit("shop.a=1\nshop.moved=2", "").statusCode(200);
        send("ci", "shop.moved=2", "source=acme/other").statusCode(200).body("confirmed", contains("shop.moved"));
        if (isChangedAndChangedBack) {
            byHand("shop.moved", "9");
            byHand("shop.moved", "2");
        }

        // when the former file is imported, then the property is drift
        fromGit("shop.a=1", "").statusCode(409).body("drift.name", contains("shop.moved"));
        fromGit("shop.a=1", "drift=keep").statusCode(200).body("changes", empty());

        // and it belongs to the other source
        assertThat(Imports.values(store)).containsEntry("shop.moved", "2");
        send("ci", "shop.moved=3", "source=acme/other").statusCode(200);
    }

    @Test
    void aValueThatAnotherSourceHasOverwrittenAndAPersonHasRestoredIsNoDrift() {
        fromGit("shop.a=1", "").statusCode(200);
        send("ci", "shop.a=2", "source=acme/other&drift=overwrite").statusCode(200);
        byHand("shop.a", "1");

        fromGit("shop.a=3", "").statusCode(200);

        assertThat(Imports.values(store)).containsEntry("shop.a", "3");
    }

    @Test
    void readsOfNamesThatAreTooLongToBeStoredHideNoTypo() {
        IntStream.range(0, 1100).forEach(i -> ConfigProvider.getConfig().getConfigValue(i + "x".repeat(3000)));

        send("ci", "bank.nane=x", "unused=reject&dryRun=true").statusCode(422)
                .body("violations[0].message", containsString("Did you mean bank.name?"));
    }

    /** The last test, because the application never forgets these reads. */
    @Test
    @Order(Integer.MAX_VALUE)
    void afterMoreReadsThanAreRecordedAnUnknownNameIsRejectedAsNotChecked() {
        IntStream.range(0, 10_000).forEach(i -> ConfigProvider.getConfig().getConfigValue(i + "x".repeat(240)));

        send("ci", "bank.nane=x", "unused=reject&dryRun=true").statusCode(422)
                .body("violations[0].message", startsWith("can't be checked"))
                .body("violations[0].message", containsString("Did you mean bank.name?"));
        send("ci", "bank.name=x", "unused=reject&dryRun=true").statusCode(200);
    }

    @Test
    void theFirstImportDoesNotTakeBackARemoval() {
        // given a property that somebody has removed after the file was exported
        store.apply(Changes.put(Map.of("shop.a", "1", "shop.b", "2")));
        by("ann").delete(API + "properties/shop.b?comment=Broken").then().statusCode(200);
        String file = "shop.a=1\nshop.b=2\nshop.c=3";

        // then the first import reports it, but not a new property
        fromGit(file, "").statusCode(409).body("drift.name", contains("shop.b")).body("drift.comment", contains("Broken"));

        // and so does the next one, if the first has kept the removal
        fromGit(file, "drift=keep").statusCode(200).body("changes.name", contains("shop.c"));
        fromGit(file, "").statusCode(409).body("drift.name", contains("shop.b"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "reject", "keep" })
    void aRemovalIsStillReportedAfterAnImportThatHasSkippedTheProperty(String drift) {
        // given a removal by hand
        fromGit("shop.a=1\nshop.b=2", "").statusCode(200);
        store.delete("shop.b");

        // when an import leaves that property out
        fromGit("shop.a=2\nshop.b=${B}", "skip=refused&drift=" + drift).statusCode(200)
                .body("changes.name", contains("shop.a")).body("drift.name", contains("shop.b"));

        // then the corrected file does not bring it back, with or without the history
        fromGit("shop.a=2\nshop.b=2", "").statusCode(409).body("drift.kind", contains("REMOVED"));
        cutHistory();
        fromGit("shop.a=2\nshop.b=2", "").statusCode(409).body("drift.kind", contains("UNKNOWN"));
    }

    @Test
    void aSkippedPropertyThatNobodyHasRemovedIsNoDrift() {
        fromGit("shop.a=1\nshop.b=${B}", "skip=refused").statusCode(200);
        cutHistory();
        fromGit("shop.a=1\nshop.b=2", "").statusCode(200).body("changes.name", contains("shop.b"));
    }

    @Test
    void driftDoesNotShowWhoHasChangedAPropertyThatIsOnlyForAdministrators() {
        String level = "quarkus.log.level";
        byHand(level, "INFO");

        send("team", "shop.a=1\n" + level + "=WARN", "source=acme/team&skip=refused&dryRun=true").statusCode(200)
                .body("skipped.name", contains(level)).body("drift.size()", equalTo(0));
    }

    @Test
    void aTemporaryValueIsNotCancelled() {
        fromGit("shop.a=1\nshop.b=2", "").statusCode(200);
        store.put("shop.a", "9", WriteOptions.DEFAULTS.withUntil(Instant.now().plusSeconds(3600)));

        fromGit("shop.a=1\nshop.b=3", "").statusCode(200);
        fromGit("shop.a=2\nshop.b=3", "").statusCode(409).body("drift.kind", contains("PLANNED"));
        assertThat(Imports.values(store)).containsEntry("shop.a", "9");
    }

    @Test
    void aListIsKeptAsAWhole() {
        fromGit("shop.hosts[0]=a\nshop.hosts[1]=b", "").statusCode(200);
        byHand("shop.hosts[1]", "z");
        fromGit("shop.hosts[0]=b\nshop.hosts[1]=c\nshop.a=1", "drift=keep").statusCode(200)
                .body("changes.name", contains("shop.a")).body("skipped.name", contains("shop.hosts[0]"));
    }

    @Test
    void withoutTheHistoryChangesAreStillFoundAndNewPropertiesAreNoDrift() {
        fromGit("shop.a=1\nshop.b=2\nshop.c=3", "").statusCode(200);
        fromGit("shop.a=1\nshop.b=2", "").statusCode(200).body("changes.name", contains("shop.c"));
        cutHistory();
        fromGit("shop.a=1\nshop.b=2\nshop.d=4", "").statusCode(200).body("changes.name", contains("shop.d"));

        byHand("shop.b", "9");
        cutHistory();
        fromGit("shop.a=1\nshop.b=2\nshop.d=4", "").statusCode(409).body("drift.by", contains("ann"))
                .body("drift.comment", contains("Night"));
    }

    @Test
    void withoutTheHistoryARemovalIsStillNotUndone() {
        // given a property that the last import has added, and somebody has removed long ago
        fromGit("shop.a=1", "").statusCode(200);
        fromGit("shop.a=1\nshop.b=2", "").statusCode(200);
        store.delete("shop.b");
        cutHistory();

        // then it does not come back, even after an import that has kept the drift
        fromGit("shop.a=1\nshop.b=2", "").statusCode(409).body("drift.kind", contains("UNKNOWN"));
        fromGit("shop.a=2\nshop.b=2", "drift=keep").statusCode(200).body("changes.name", contains("shop.a"));
        fromGit("shop.a=2\nshop.b=2", "").statusCode(409).body("drift.name", contains("shop.b"));

        // and when the file has lost it too, then new properties are no drift
        fromGit("shop.a=2", "").statusCode(200).body("changes", empty());
        cutHistory();
        fromGit("shop.a=2\nshop.c=3", "").statusCode(200);
    }

    @Test
    void anApprovedImportAndOneWithoutApprovalKeepTheirSource() {
        int proposal = fromGit("shop.limit=1", "").statusCode(202).extract().path("proposal.revision");
        by("ann").contentType("application/json").post(API + "proposals/" + proposal + "/approval").then().statusCode(200);

        fromGit("shop.limit=2", "approval=none").statusCode(400).body("violations.field", contains("comment"));
        fromGit("shop.limit=2", "approval=none&comment=Urgent").statusCode(200);
        fromGit("shop.limit=3", "dryRun=true").statusCode(200).body("needsApproval", equalTo(true));
    }

    @Test
    void invalidParametersAreRejected() {
        for (String query : List.of("commit=abc", "source=https://me:canary@host/repo", "source=a&drift=no",
                "secrets=all", "logLevels=no", "unused=no")) {
            send("ci", "shop.a=1", query).statusCode(400).body(not(containsString("canary")));
        }
    }

    /** The trial takes ten seconds. */
    @Test
    @Tag("applications")
    void oneFileIsOneRevisionAlthoughOnlySomeOfItsValuesCanBeTried() {
        long before = store.snapshot().revision();

        send("ci", "bank.name=Second\nbank.timeout=50", "trial=10s&unjudged=accept").statusCode(200)
                .body("changes.effect", contains("restart", "live")).body("trial.fine", equalTo(1));

        assertThat(store.list("bank.")).hasSize(2).allMatch(it -> it.revision() == before + 1);
    }

    @Test
    void aFileWithNothingToTryIsWrittenAtOnce() {
        store.put("bank.timeout", "50");
        send("ci", "bank.name=Second\nbank.timeout=50", "trial=600s&source=acme/bank").statusCode(200)
                .body("changes.name", contains("bank.name")).body("confirmed", contains("bank.timeout"))
                .body("trial", nullValue());

        // but a single write is still rejected, because its caller expects a trial
        by("ci").contentType("text/plain").body("Third").put(API + "properties/bank.name?trial=10s").then().statusCode(422);
    }

    @Test
    void aNameThatNothingUsesCanFailTheImport() {
        send("ci", "bank.name=Second\nbank.timeuot=5", "unused=reject&dryRun=true").statusCode(422)
                .body("violations.field", contains("bank.timeuot"))
                .body("detail", containsString("Did you mean bank.timeout?"));
        send("ci", "bank.name=Second", "unused=reject").statusCode(200);
    }

    @Test
    void eachFormatOfAnExportShowsWhichSecretsTheTargetLacks() {
        store.apply(Changes.put(Map.of("shop.a", "1", "shop.token", "canary", "shop.password", "canary")));
        Map<String, String> exports = List.of("properties", "yaml", "json").stream()
                .collect(Collectors.toMap(it -> it, it -> by("ci").get(API + "export?format=" + it).asString()));
        store.delete("shop.token");

        exports.forEach((format, export) -> Imports.file(format, export).auth().preemptive().basic("ci", "ci")
                .post(IMPORT).then().statusCode(200).body("missingSecrets", contains("shop.token")));
    }

    @Test
    void onlyMissingSecretsAreWrittenSoThatARepeatedRunMakesNoRevision() {
        store.put("shop.token", "rotated");
        String file = "shop.token=first\nshop.password=first";

        int revision = fromGit(file, "secrets=missing").statusCode(200).body("changes.name", contains("shop.password"))
                .body("missingSecrets", nullValue()).extract().path("revision");

        fromGit(file, "secrets=missing").statusCode(200).body("revision", equalTo(revision));
        assertThat(Imports.values(store)).isEqualTo(Map.of("shop.token", "rotated", "shop.password", "first"));

        // and otherwise it is drift, whether or not the file has guessed the value
        fromGit("shop.token=rotated", "").statusCode(409);
        fromGit("shop.token=other", "").statusCode(409);
    }

    @Test
    void aNewUserIsNotStoredBesideThePasswordThatIsKept() {
        // given
        String login = "shop.db.user=a\nshop.db.password=canary-a";
        fromGit(login, "secrets=missing").statusCode(200);

        // when the file changes the login, then nothing is written, whether or not it has guessed the password
        for (String file : List.of("shop.db.user=b\nshop.db.password=canary-b", "shop.db.user=b\nshop.db.password=canary-a",
                "shop.db.password=canary-b\nshop.banner=Sale", login + "\nshop.db.jdbc.url=jdbc:h2:other")) {
            fromGit(file, "secrets=missing").statusCode(422).body("violations.code", contains("beside-kept-secret"))
                    .body("detail", containsString("shop.db.password")).body(not(containsString("canary")));
        }
        assertThat(Imports.values(store)).isEqualTo(Map.of("shop.db.user", "a", "shop.db.password", "canary-a"));

        // but it may change other properties, and the user if it has no value for the password
        fromGit(login + "\nshop.banner=Sale", "secrets=missing").statusCode(200).body("changes.name", contains("shop.banner"));
        fromGit("shop.db.user=b\nshop.db.password=\nshop.banner=Sale", "secrets=missing").statusCode(200)
                .body("changes.name", contains("shop.db.user"));
    }

    @Test
    void anImportThatOnlyAddsMayDoSoBesideASecret() {
        store.put("shop.db.password", "rotated");

        request("ci", "shop.db.user=a\nshop.db.password=first").header("Prefer", "intent=add")
                .post(path("source=file&drift=keep&skip=refused&secrets=missing")).then().statusCode(200)
                .body("changes.name", contains("shop.db.user"));
    }

    @Test
    void anElementThatMovesTakesItsSecretAlong() {
        send("ci", "u[0].name=a\nu[0].password=of-a\nu[1].name=b\nu[1].password=of-b", "secrets=missing").statusCode(200);
        send("ci", "u[0].name=b\nu[0].password=of-b", "secrets=missing").statusCode(200);
        assertThat(Imports.values(store)).isEqualTo(Map.of("u[0].name", "b", "u[0].password", "of-b"));
    }

    @Test
    void logLevelsCanBeLeftAsTheyAre() {
        store.put("quarkus.log.category.\"org.old\".level", "WARN");
        String levels = "quarkus.log.category.\"org.acme\".level=DEBUG\nquarkus.log.category.org.other.level=DEBUG\n";

        send("ci", levels, "mode=replace&logLevels=keep").statusCode(400);
        send("ci", levels + "shop.a=1", "mode=replace&logLevels=keep").statusCode(200);

        assertThat(Imports.values(store)).containsOnlyKeys("quarkus.log.category.\"org.old\".level", "shop.a");
    }

    @Test
    void aDryRunCanAnswerInPlainText() {
        store.apply(Changes.put(Map.of("bank.timeout", "50", "old", "x", "db.password", "canary")));

        text("bank.timeout=60\nbank.nam=a\\n```\nbank.name=B\nshop.limit=1\ndb.password=canary\ndb.token=\nquarkus.a=1",
                "dryRun=true&mode=replace&skip=refused&trial=none&comment=Test").statusCode(200)
                .contentType(startsWith("text/plain")).body(startsWith("""
                        Dry run: 6 changes. A second person must approve the import.

                        Secrets that the store lacks:
                        ! db.token

                        Changes:
                        + bank.nam: "a\\n```" (unused, did you mean bank.name?, needs a trial)
                        ~ bank.name: "First" -> "B" (after a restart, replaces the value from defaults)
                        ~ bank.timeout: "50" -> "60" (live, needs a trial)
                        ~ db.password: (secret) -> (secret) (unused)
                        + shop.limit: "1" (unused, needs approval)
                        - old: "x" (unused)

                        Left out:
                        ! quarkus.a is protected"""));

        // but a client that accepts JSON too still gets that
        by("ci").contentType("text/plain").accept("text/plain, application/json").header("If-Match", "*").body("a=1")
                .post(IMPORT + "?dryRun=true").then().contentType("application/json");
    }

    @Test
    void rejectionsArePlainTextToo() {
        byHand("shop.a", "9");
        text("shop.a=1", FROM_GIT).statusCode(409).body(
                matchesPattern("(?s).*\n! shop.a was written by ann in revision \\d+ at \\S+Z: \"Night\"\n"));
        text("quarkus.a=1", "").statusCode(422).body(containsString("Rejected:\n! quarkus.a is protected"));
        text("quarkus.a=1\nquarkus.b=2", "").statusCode(422).body(
                matchesPattern("(?s).*\n! Each of the next 2 properties is protected[^\n]*\n!   quarkus.a\n!   quarkus.b\n"));
    }

    @Test
    void aLongTextFitsIntoTheCommentOfAPullRequest() {
        String file = IntStream.range(0, 400).mapToObj(i -> "long" + i + "=" + "x".repeat(300))
                .collect(Collectors.joining("\n"));
        assertThat(text(file, "dryRun=true").statusCode(200).extract().asString()).hasSizeLessThan(65_000)
                .startsWith("Dry run: 400 changes.").contains("more lines");
    }

    private void cutHistory() {
        for (int i = 0; i < HISTORY; i++) {
            store.put("filler", "1");
        }
        store.delete("filler");
    }

    private static void byHand(String name, String value) {
        by("ann").contentType("text/plain").body(value).put(API + "properties/{name}?comment=Night", name).then()
                .body("value", equalTo(value));
    }

    private static ValidatableResponse fromGit(String file, String query) {
        return send("ci", file, query.isEmpty() ? FROM_GIT : FROM_GIT + "&" + query);
    }

    private static ValidatableResponse send(String user, String file, String query) {
        return request(user, file).post(path(query)).then();
    }

    private static ValidatableResponse text(String file, String query) {
        return request("ci", file).accept("text/plain").post(path(query)).then();
    }

    private static String path(String query) {
        return query.isEmpty() ? IMPORT : IMPORT + "?" + query;
    }

    private static RequestSpecification request(String user, String file) {
        return Imports.file("properties", file).auth().preemptive().basic(user, user);
    }

    private static RequestSpecification by(String user) {
        return given().auth().preemptive().basic(user, user);
    }
}
