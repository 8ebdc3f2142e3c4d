package io.quarkiverse.raftconfig;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;

import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.smallrye.mutiny.Uni;

/** Dependencies between packages. Each package names what it may import; what is not named is forbidden. */
class ArchitectureTest {
    private static final String ROOT = "io.quarkiverse.raftconfig";

    /** The JDK, the null annotations, the messages and reasons, and the time limits unless their group comes later. */
    private static final List<String> EVERYWHERE = List.of("java..", "org.jspecify..", ROOT + ".messages", ROOT + ".rejection",
            ROOT + ".cluster");

    /** Each group uses only those before it. */
    private static final List<String> GROUPS = List.of("raft", "properties", "cluster", "fleet", "writes", "runtime");

    /** Beside the groups. Users name classes of {@code health} and {@code tool}, so these can't move into one. */
    private static final List<String> OTHERS = List.of("", "compat", "messages", "rejection", "health", "tool", "rest",
            "api");

    private static final String MICROPROFILE_CONFIG = "org.eclipse.microprofile.config..";
    private static final String SMALLRYE_CONFIG = "io.smallrye.config..";
    private static final String MUTINY = "io.smallrye.mutiny..";
    private static final String VALIDATION = "jakarta.validation..";

    /** What Quarkus 3 and 4 need different code for. */
    private static final String[] COMPAT = { ours("compat"), ours("rest.compat") };

    /** By package, what it may import besides itself and {@link #EVERYWHERE}. */
    private static final Map<String, List<String>> ARROWS = arrows();

    private static Map<String, List<String>> arrows() {
        Map<String, List<String>> arrows = new TreeMap<>();
        arrows.put("", List.of(MICROPROFILE_CONFIG, MUTINY, "jakarta.inject..", "jakarta.enterprise.."));
        arrows.put(".rejection", List.of(ROOT));
        arrows.put(".raft", List.of());
        arrows.put(".raft.codec", List.of(ours("raft")));
        arrows.put(".properties", List.of());
        arrows.put(".cluster", List.of(ROOT, ours("raft.codec")));
        arrows.put(".properties.bytes", List.of());
        arrows.put(".properties.command", List.of(ROOT, ours("properties.name"), ours("properties.bytes")));
        arrows.put(".properties.state",
                and(List.of(ROOT, "org.pcollections.."), "properties.name", "properties.bytes", "properties.command"));
        arrows.put(".properties.name", List.of());
        arrows.put(".fleet.checks.model", List.of(ROOT, ours("properties.name"), ours("raft"), ours("raft.codec"),
                ours("properties.state")));
        arrows.put(".fleet.restarts", List.of(ours("raft.codec"), ours("properties.name"), ours("fleet.checks.model")));
        List<String> followers = and(List.of(ROOT), "properties.name", "raft", "raft.codec", "properties.state",
                "fleet.checks.model", "fleet.restarts");
        arrows.put(".fleet.followers", followers);
        arrows.put(".fleet.followers.codec", and(followers, "fleet.followers"));
        arrows.put(".fleet.followers.serving", and(followers, "fleet.followers"));
        arrows.put(".fleet.followers.following", and(followers, "fleet.followers", "fleet.followers.serving"));
        arrows.put(".fleet.followers.ports", and(List.of(), "raft", "cluster.ports", "properties.state"));
        arrows.put(".fleet.trials", List.of(ours("raft"), ours("fleet.followers"), ours("fleet.checks.model")));
        arrows.put(".cluster.ports", List.of(ours("properties.name"), ours("raft"), ours("properties.state"), ROOT));
        List<String> node = List.of(ours("raft"), ours("cluster.ports"), ours("properties.state"), ROOT, "org.jboss.logging..");
        arrows.put(".cluster.node.host", node);
        arrows.put(".cluster.node.snapshot", and(node, "cluster.node.host"));
        arrows.put(".cluster.node.membership", and(node, "cluster.node.host"));
        arrows.put(".cluster.node.request", and(node, "cluster.node.host", "cluster.node.membership"));
        arrows.put(".fleet.checks",
                and(node, "properties.name", "fleet.followers", "fleet.followers.codec", "fleet.trials", "fleet.checks.model",
                        "fleet.restarts"));
        arrows.put(".fleet.restarts.host",
                and(List.of(ROOT), "raft", "cluster.ports", "cluster.node", "properties.name", "properties.state",
                        "fleet.followers",
                        "fleet.checks", "fleet.checks.model", "fleet.restarts"));
        arrows.put(".fleet.trials.host",
                and(node, "properties.name", "fleet.followers", "fleet.followers.codec", "fleet.trials", "fleet.checks",
                        "fleet.checks.model"));
        arrows.put(".fleet.followers.host",
                and(node, "cluster.node", "cluster.node.host", "fleet.trials.host", "fleet.followers", "raft.codec",
                        "fleet.followers.codec", "fleet.followers.serving", "fleet.followers.following",
                        "fleet.followers.ports", "fleet",
                        "fleet.checks", "fleet.checks.model", "fleet.restarts", "fleet.restarts.host"));
        arrows.put(".cluster.node",
                and(node, "cluster.node.host", "cluster.node.snapshot", "cluster.node.membership", "cluster.node.request"));
        arrows.put(".fleet",
                and(node, "cluster.node", "fleet.trials.host", "fleet.followers", "fleet.followers.codec", "fleet.checks",
                        "fleet.checks.model",
                        "fleet.restarts.host"));
        List<String> disk = and(List.of("org.jboss.logging.."), "raft", "raft.codec", "cluster.ports");
        arrows.put(".cluster.disk", disk);
        arrows.put(".cluster.disk.mapdb", with(and(disk, "cluster.disk"), "org.mapdb..", "kotlin.."));
        arrows.put(".compat", List.of("io.vertx..", "io.netty..", SMALLRYE_CONFIG, "io.smallrye.common.expression..",
                "io.quarkus.arc", "io.quarkus.arc.runtime", "io.quarkus.runtime", "io.quarkus.runtime.configuration",
                MICROPROFILE_CONFIG));
        arrows.put(".cluster.wire.tls",
                List.of(ours("raft"), ours("raft.codec"), ours("cluster.ports"), ours("properties.state"),
                        ours("properties.secrets"), "io.vertx.core..", "io.netty..",
                        "javax.net.ssl..", "javax.security.auth..", "javax.crypto..", "io.quarkus.tls.runtime.config",
                        "org.jboss.logging.."));
        List<String> wire = and(
                List.of("io.vertx..", "io.netty..", "javax.net.ssl..", "javax.crypto..", "org.jboss.logging.."),
                "cluster.wire.tls", "raft", "raft.codec", "cluster.ports", "compat");
        arrows.put(".cluster.wire", wire);
        arrows.put(".cluster.wire.http2", and(wire, "cluster.wire", "properties.state"));
        arrows.put(".fleet.followers.wire", and(wire, "cluster.wire", "fleet.followers.ports"));
        arrows.put(".properties.secrets",
                List.of(ROOT, ours("properties.name"), ours("raft.codec"), ours("properties.state"), "javax.crypto..",
                        "org.jboss.logging..", "org.pcollections.."));
        arrows.put(".writes.call",
                and(node, "cluster.node", "fleet", "fleet.followers.host", "fleet.trials.host", "fleet.followers",
                        "fleet.checks",
                        "fleet.checks.model"));
        List<String> writes = and(node, "properties.name", "cluster.node", "writes.call", "fleet", "fleet.followers.host",
                "fleet.trials.host", "properties.secrets", "fleet.followers", "fleet.trials", "fleet.checks",
                "fleet.checks.model");
        arrows.put(".writes.model", writes);
        arrows.put(".writes.rules", and(writes, "writes.model"));
        arrows.put(".writes.kinds", and(writes, "writes.model"));
        arrows.put(".writes.steps", and(writes, "writes.model", "writes.rules", "writes.kinds"));
        arrows.put(".writes", and(writes, "writes.model", "writes.rules", "writes.kinds", "writes.steps"));
        arrows.put(".writes.client",
                with(and(node, "cluster.node", "writes.call", "fleet", "properties.secrets", "writes", "writes.model",
                        "writes.rules", "writes.kinds", "writes.steps"), MUTINY));
        arrows.put(".runtime.source",
                List.of(ROOT, ours("properties.name"), ours("properties.state"), ours("cluster.ports"), ours("writes.client"),
                        ours("compat"), SMALLRYE_CONFIG, "io.quarkus.runtime", "io.quarkus.bootstrap.logging",
                        MICROPROFILE_CONFIG, "jakarta.annotation..", "org.pcollections..", "org.jboss.logmanager.."));
        arrows.put(".runtime.schema",
                List.of(ROOT, ours("properties.name"), ours("runtime.source"), ours("properties.state"),
                        ours("fleet.checks.model"),
                        ours("compat"), SMALLRYE_CONFIG,
                        MICROPROFILE_CONFIG, VALIDATION,
                        "io.smallrye.common.net..", "org.pcollections..", "io.smallrye.common.expression..",
                        "io.quarkus.arc.impl..", "io.quarkus.runtime",
                        // To give the validator the constraints that it can't read by itself.
                        "org.hibernate.validator", "org.hibernate.validator.cfg..", "io.quarkus.hibernate.validator",
                        "io.quarkus.arc", "jakarta.inject", "jakarta.enterprise.inject", "jakarta.enterprise.util"));
        arrows.put(".runtime.usage",
                and(List.of(ROOT, SMALLRYE_CONFIG), "properties.name", "properties.state", "fleet.checks.model",
                        "runtime.source", "runtime.schema"));
        arrows.put(".runtime.live",
                List.of(ROOT, ours("runtime.usage"), ours("cluster.ports"), ours("writes.rules"), "io.quarkus.runtime",
                        ours("properties.name"),
                        ours("runtime.schema"), ours("runtime.source"), ours("properties.state"),
                        ours("fleet.trials"), SMALLRYE_CONFIG,
                        MICROPROFILE_CONFIG,
                        MUTINY, "io.quarkus.arc..", "jakarta.."));
        arrows.put(".runtime.checks",
                and(List.of(ROOT, "io.quarkus.arc", "jakarta.enterprise.."), "properties.name", "properties.state",
                        "properties.secrets",
                        "cluster.ports", "fleet.followers", "fleet.trials", "fleet.checks", "fleet.checks.model",
                        "cluster.node", "fleet.restarts",
                        "writes.rules",
                        "runtime.source", "runtime.schema", "runtime.usage"));
        arrows.put(".runtime.extensions",
                List.of(ROOT, ours("properties.name"), ours("runtime.schema"), ours("runtime.source"), ours("runtime.live"),
                        ours("runtime.settings"), ours("cluster.ports"), ours("properties.state"), ours("writes.rules"),
                        ours("fleet.trials"), "javax.sql", MUTINY, "io.quarkus.cache..",
                        SMALLRYE_CONFIG, MICROPROFILE_CONFIG,
                        "org.eclipse.microprofile.rest.client..", "org.eclipse.microprofile.faulttolerance..", "io.quarkus.arc",
                        ours("compat"), "jakarta..", "io.quarkus.scheduler..",
                        "com.cronutils..", "io.quarkus.runtime",
                        "io.quarkus.smallrye.faulttolerance..", "io.smallrye.faulttolerance..", "io.quarkus.agroal..",
                        "io.agroal..", "io.quarkus.credentials", "io.vertx.sqlclient", "org.apache.kafka..",
                        "com.mongodb",
                        "io.smallrye.stork.utils"));
        arrows.put(".runtime.settings",
                and(List.of(ROOT, SMALLRYE_CONFIG, MICROPROFILE_CONFIG, "io.quarkus.runtime..",
                        "io.quarkus.tls.runtime.config"),
                        "raft", "raft.codec", "properties.name", "properties.state", "cluster.ports", "properties.secrets",
                        "writes.rules", "fleet.followers", "runtime.source", "cluster.wire", "fleet.followers.wire",
                        "cluster.wire.tls"));
        arrows.put(".rest.compat", List.of("io.vertx.core..", "io.vertx.ext.web..", "io.netty.channel..",
                "org.jboss.resteasy.reactive.server.."));
        List<String> http = List.of(ROOT, ours("properties.name"), ours("writes.."), ours("raft"),
                ours("properties.state"), MUTINY,
                "jakarta.ws.rs..",
                "io.vertx.core..",
                "io.vertx.ext.web..", "com.fasterxml.jackson..", ours("api.."));
        // The command uses these too, so they know nothing else of this project.
        for (String part : List.of("", ".json", ".problems", ".properties", ".writes", ".applications", ".cluster",
                ".webhooks")) {
            arrows.put(".api" + part, List.of(ours("api.."), "com.fasterxml.jackson.core"));
        }
        arrows.put(".rest.http",
                with(and(http, "cluster.node", "cluster.ports", "properties.secrets", "runtime.source", "rest.compat",
                        "compat"),
                        "jakarta.inject..", "io.netty.handler.codec.http", "org.apache.commons.io.."));
        arrows.put(".rest.access", with(and(http, "rest.http"), MICROPROFILE_CONFIG, "jakarta.inject..",
                "jakarta.annotation",
                // Who calls: only Quarkus knows.
                "io.quarkus.security..", "io.quarkus.vertx.http.runtime.security.."));
        arrows.put(".rest.files", with(and(http, "rest.http"), "org.yaml.snakeyaml.."));
        arrows.put(".rest.stream", and(http, "rest.http", "rest.access", "rest.compat", "properties.secrets"));
        arrows.put(".rest.spring", and(http, "rest.http", "rest.access", "properties.secrets", "runtime.source"));
        arrows.put(".rest.cluster",
                and(http, "rest.http", "rest.access", "cluster.node", "fleet.trials.host", "cluster.ports", "fleet.followers",
                        "fleet", "fleet.followers.ports", "fleet.checks", "fleet.checks.model", "runtime.source",
                        "runtime.schema", "runtime.usage",
                        "properties.secrets"));
        List<String> properties = and(http, "rest.http", "rest.access", "cluster.node", "fleet.trials.host", "cluster.ports",
                "fleet", "fleet.followers", "fleet.trials", "fleet.checks", "fleet.checks.model", "runtime.source",
                "runtime.schema",
                "runtime.usage",
                "properties.secrets");
        arrows.put(".rest.properties", properties);
        arrows.put(".rest.imports", and(properties, "rest.properties", "rest.files"));
        arrows.put(".rest.applications",
                and(properties, "rest.properties", "rest.cluster", "fleet.restarts", "fleet.restarts.host", "compat"));
        arrows.put(".rest.webhooks", with(and(properties, "rest.properties", "rest.cluster", "writes.call"),
                "javax.crypto..", "javax.net.ssl"));
        arrows.put(".rest",
                with(and(properties, "rest.properties", "rest.imports", "rest.applications", "rest.files", "rest.stream",
                        "rest.spring", "rest.cluster", "rest.webhooks", "rest.compat"),
                        MICROPROFILE_CONFIG, "jakarta.inject..", "jakarta.annotation..",
                        "org.jboss.resteasy.reactive.server.spi"));
        arrows.put(".health", and(List.of("org.eclipse.microprofile.health..", "io.smallrye.health..", MUTINY,
                "jakarta.inject..", "jakarta.enterprise..", "jakarta.json"), "cluster.node", "cluster.ports", "raft",
                "runtime.settings",
                "fleet.followers.ports"));
        arrows.put(".runtime.trial",
                and(List.of("org.eclipse.microprofile.health..", "io.vertx.core..", "io.vertx.ext.web",
                        "io.smallrye.common.vertx", "org.jboss.resteasy.reactive..", "io.grpc", "io.quarkus.grpc", "graphql..",
                        "io.smallrye.graphql.api", "io.smallrye.graphql.spi", "org.eclipse.microprofile.graphql",
                        "io.quarkus.security", "io.quarkus.runtime", "io.smallrye.health..", MUTINY,
                        "io.quarkus.arc..", "jakarta.."), "cluster.ports", "fleet.trials", "health"));
        arrows.put(".tool",
                List.of(ours("raft"), ours("raft.codec"), ours("properties.state"), ours("cluster.disk.."),
                        ours("cluster.ports"),
                        ours("cluster.wire.tls"), ours("properties.secrets"), ours("properties.name"), ours("runtime.schema"),
                        "io.quarkus.runtime.configuration", ROOT));
        arrows.put(".messages", List.of("org.jboss.logging.."));
        // The wiring knows the parts and Quarkus, but no bytes, no library of a part, and not the insides of a node.
        List<String> wiring = and(
                List.of(ROOT, SMALLRYE_CONFIG, MICROPROFILE_CONFIG, MUTINY, "io.quarkus..", "jakarta..", "io.vertx.core",
                        "io.micrometer..", "io.opentelemetry..", "org.jboss.logging.."),
                "runtime.settings", "properties.name", "raft", "properties.state", "fleet..", "cluster.ports", "cluster.node",
                "cluster.disk..", "cluster.wire..", "properties.secrets", "writes..",
                "writes.call", "runtime.source", "runtime.schema", "runtime.usage", "runtime.live",
                "runtime.checks", "health", "tool");
        arrows.put(".runtime.boot", with(and(wiring, "compat"), "org.jboss.logmanager.."));
        arrows.put(".runtime.telemetry", and(wiring, "runtime.boot"));
        arrows.put(".runtime", and(wiring, "runtime.boot", "runtime.telemetry", "runtime.trial"));
        arrows.put(".fleet.previous",
                and(followers, "fleet.followers", "fleet.followers.codec", "cluster.ports", "cluster.node"));
        for (String user : List.of(".fleet", ".fleet.followers.host", ".writes")) {
            arrows.computeIfPresent(user, (_, imports) -> and(imports, "fleet.previous"));
        }
        // Everything that uses the state may use its commands, and catch the exception for wrong bytes.
        arrows.replaceAll((name, imports) -> imports.contains(ours("properties.state"))
                ? and(imports, "properties.command", "properties.bytes")
                : imports);
        return arrows;
    }

    private static List<String> and(List<String> imports, String... ours) {
        return Stream.concat(imports.stream(), Stream.of(ours).map(ArchitectureTest::ours)).toList();
    }

    private static List<String> with(List<String> imports, String... others) {
        return Stream.concat(imports.stream(), Stream.of(others)).toList();
    }

    private static String ours(String name) {
        return ROOT + "." + name;
    }

    private static final JavaClasses MAIN = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(ROOT);

    /** An interrupt closes a file of the store for good: a thread may only note its own, for its caller to see. */
    @Test
    void nobodyInterruptsAnother() {
        // given those that wait for a stage on the caller's thread, or for a fold, and set its flag again
        Set<String> noteTheirOwn = Set.of(ROOT + ".runtime.boot.EmbeddedNode", ROOT + ".runtime.boot.StartWait",
                ROOT + ".cluster.wire.VertxLoop", ROOT + ".runtime.boot.StopDeadline",
                ROOT + ".writes.client.BlockingConfigStore", ROOT + ".writes.client.BlockingWatch",
                ROOT + ".cluster.disk.mapdb.JournaledVolume",
                ROOT + ".runtime.live.ConfigScopeContext",
                // Each interrupts a thread of its own, which runs a constructor of the application.
                ROOT + ".runtime.live.ReloadCycle", ROOT + ".runtime.source.RehearsalThread");

        // then nobody else interrupts a thread, and nobody all threads of a pool
        List<String> calls = new ArrayList<>();
        for (JavaClass type : MAIN) {
            for (JavaMethodCall call : type.getMethodCallsFromSelf()) {
                boolean interrupts = call.getTargetOwner().isEquivalentTo(Thread.class) && call.getName().equals("interrupt")
                        && !noteTheirOwn.contains(type.getName());
                if (interrupts || call.getName().equals("shutdownNow")) {
                    calls.add(call.getDescription());
                }
            }
        }
        assertThat(calls).isEmpty();
    }

    @Test
    void eachGroupUsesOnlyThoseBeforeIt() {
        for (int i = 0; i < GROUPS.size() - 1; i++) {
            String[] later = Stream.concat(GROUPS.stream().skip(i + 1), Stream.of("health", "tool", "rest"))
                    .map(it -> ours(it + "..")).toArray(String[]::new);
            noClasses().that().resideInAPackage(ours(GROUPS.get(i) + "..")).should().dependOnClassesThat()
                    .resideInAnyPackage(later).check(MAIN);
        }
    }

    @Test
    void everyOtherPackageIsInAGroup() {
        assertThat(MAIN.stream().map(it -> it.getPackageName().substring(ROOT.length()).replaceFirst("\\.(\\w+).*", "$1"))
                .distinct().filter(it -> !OTHERS.contains(it))).containsExactlyInAnyOrderElementsOf(GROUPS);
    }

    @Test
    void eachPackageImportsOnlyWhatItNames() {
        assertThat(ARROWS.keySet()).allSatisfy(name -> arrow(ROOT + name, ARROWS.getOrDefault(name, List.of())).check(MAIN));
    }

    @Test
    void everyPackageIsInTheTable() {
        TreeSet<String> packages = new TreeSet<>();
        MAIN.forEach(type -> packages.add(type.getPackageName().substring(ROOT.length())));
        packages.remove(".rest.runtime");
        assertThat(ARROWS.keySet()).containsAll(packages);
    }

    /** So the package can be deleted together with a few lines of these classes. */
    @Test
    void fewClassesUseWhatOnlyThePreviousReleaseNeeds() {
        noClasses().that().resideOutsideOfPackage(ours("fleet.previous"))
                .and().haveNameNotMatching(".*\\.(MemberFleet|FeedServer|SourceConnections|FollowerCauses)")
                .should().dependOnClassesThat().resideInAPackage(ours("fleet.previous")).check(MAIN);
    }

    @Test
    void theWiringIsUsedByNobody() {
        String[] wiring = { ours("runtime"), ours("runtime.boot"), ours("runtime.telemetry"), ours("rest.runtime") };
        noClasses().that().resideOutsideOfPackages(wiring).should().dependOnClassesThat().resideInAnyPackage(wiring)
                .check(MAIN);
    }

    @Test
    void theAlgorithmsKnowNoTimeThreadOrFile() {
        pure(ours("raft")).check(MAIN);
        pure(ours("fleet.followers")).check(MAIN);
        pure(ours("fleet.followers.codec")).check(MAIN);
        pure(ours("fleet.followers.serving")).check(MAIN);
        pure(ours("fleet.followers.following")).check(MAIN);
        pure(ours("fleet.checks.model")).check(MAIN);
        pure(ours("fleet.trials")).check(MAIN);
        pure(ours("fleet.restarts")).check(MAIN);
    }

    /** All nodes must compute the same state, whatever their settings are. */
    @Test
    void theStateKnowsNoRulesForNames() {
        noClasses().that().resideInAnyPackage(ours("properties.state"), ours("properties.command")).should()
                .dependOnClassesThat()
                .areAssignableTo(NameRules.class)
                .check(MAIN);
    }

    /** They get a {@link ClientVisibleState} or a {@link StateWithTrial}, which have no names of plans and proposals. */
    @Test
    void nothingThatFacesClientsOrTheApplicationReadsTheStoredState() {
        Set<String> withoutNames = Set.of("visible", "revision", "repairs", "sizeBytes");
        noClasses().that()
                .resideInAnyPackage(ours("rest.."), ours("writes.client"), ours("runtime.source"), ours("runtime.schema"),
                        ours("runtime.usage"),
                        ours("health"))
                .should().accessTargetWhere(DescribedPredicate.describe("internal names",
                        (JavaAccess<?> access) -> access.getTargetOwner().isEquivalentTo(RecordKind.class)
                                || (access.getTargetOwner().isEquivalentTo(PublishedState.class)
                                        && !withoutNames.contains(access.getName()))
                                || (access.getTargetOwner().isEquivalentTo(Proposal.class)
                                        && Set.of("changes", "stored", "removal").contains(access.getName()))))
                .check(MAIN);
    }

    /** Other code asks {@link RecordKind}. The class files are searched, because ArchUnit does not see constants. */
    @Test
    void onlyTheKindsOfRecordsHaveThePrefixesOfInternalNames() throws IOException {
        Pattern prefix = Pattern.compile("%(at|until|proposal)\\b|%[a-z]{3,}\\+");
        Set<String> found = new TreeSet<>();
        for (JavaClass type : MAIN) {
            try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
                if (prefix.matcher(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)).find()) {
                    found.add(type.getEnclosingClass().orElse(type).getSimpleName());
                }
            }
        }
        Set<String> kinds = Stream.of(RecordKind.class.getPermittedSubclasses()).map(it -> it.getNestHost().getSimpleName())
                .collect(Collectors.toSet());

        assertThat(found).isNotEmpty().isSubsetOf(kinds);
    }

    @Test
    void theHttpApiHasNoSecretsInClearText() {
        noClasses().that().resideInAPackage(ours("rest..")).should().dependOnClassesThat()
                .belongToAnyOf(DecryptedState.class, StateWithTrial.class).check(MAIN);
    }

    /** All its threads may be blocked, and then people need the extension most. */
    @Test
    void onlyObserversOfTheApplicationRunOnItsPool() {
        assertThat(usersOfTheApplicationsPool(MAIN)).containsExactly("ConfigEvents");
        assertThat(usersOfTheApplicationsPool(new ClassFileImporter().importClasses(Delayed.class))).hasSize(1);
        noClasses().should().implement("org.eclipse.microprofile.health.HealthCheck").check(MAIN);
    }

    /** The timers of Mutiny use that pool too, and so do its asynchronous steps that have no executor. */
    private static Stream<String> usersOfTheApplicationsPool(JavaClasses classes) {
        Pattern pool = Pattern.compile("getExecutorService|ExecutorRecorder|ManagedExecutor|executeBlocking|blockingHandler"
                + "|fireAsync|Infrastructure\\.getDefault|mutiny\\..*\\.(ifNoItem|delayIt|ticks|withBackOff|every)\\("
                + "|ForkJoinPool|parallelStream");
        Predicate<JavaMethodCall> lacksExecutor = call -> call.getTargetOwner().isAssignableTo(CompletionStage.class)
                && call.getName().matches(".*Async|delayedExecutor")
                && !call.getTarget().getFullName().endsWith("Executor)");
        return classes.stream()
                .filter(type -> type.getMethodCallsFromSelf().stream()
                        .anyMatch(lacksExecutor.or(call -> pool.matcher(call.getTarget().getFullName()).find())))
                .map(JavaClass::getSimpleName);
    }

    private static final class Delayed {
        @SuppressWarnings("unused")
        Uni<Void> later() {
            return Uni.createFrom().voidItem().onItem().delayIt().by(Duration.ofSeconds(1));
        }
    }

    @Test
    void thereAreNoCycles() {
        acyclic(ROOT).check(MAIN);
    }

    /** So no part can look up another one in the class that builds them. */
    @Test
    void theStartHasNoCycleOfClasses() {
        withoutCycleOfClasses(ours("runtime.boot")).check(MAIN);
    }

    @Test
    void onlyTheDiskKnowsMapDb() {
        noClasses().that().resideOutsideOfPackage(ours("cluster.disk.mapdb"))
                .should().dependOnClassesThat().resideInAPackage("org.mapdb..").check(MAIN);
    }

    /** They differ between Quarkus 3 and 4. */
    @Test
    void onlyTheGenerationsKnowTheInsidesOfVertx() {
        noClasses().that().resideOutsideOfPackages(COMPAT)
                .should().dependOnClassesThat(insidesOfVertx()).check(MAIN);
    }

    private static DescribedPredicate<JavaClass> insidesOfVertx() {
        return resideInAnyPackage("io.vertx..impl..", "io.vertx..internal..");
    }

    /** So a name in a stack trace, an import or a review means one thing. */
    @Test
    void noTwoTypesHaveTheSameName() {
        Map<String, List<String>> byName = MAIN.stream()
                .filter(type -> type.isTopLevelClass() && !type.getSimpleName().equals("package-info"))
                .collect(Collectors.groupingBy(JavaClass::getSimpleName,
                        Collectors.mapping(JavaClass::getName, Collectors.toList())));
        assertThat(byName.values()).isNotEmpty().allSatisfy(types -> assertThat(types).hasSize(1));
    }

    /** A native executable runs static initializers during its build, and all its processes get their results. */
    @Test
    void noStaticFieldHasSomethingOfTheMachine() {
        assertThat(staticUsesOfTheMachine(MAIN)).isEmpty();
        assertThat(staticUsesOfTheMachine(new ClassFileImporter().importClasses(Seeded.class))).hasSize(1);
    }

    private static List<String> staticUsesOfTheMachine(JavaClasses classes) {
        Pattern machine = Pattern.compile("Random|UUID|Thread\\.|Executor|Clock\\.|\\.now\\(|InetAddress|KeyPair|KeyGenerator"
                + "|java\\.lang\\.(System|Runtime|Process\\w*)\\.|java\\.nio\\.file\\.Files|io\\.netty|io\\.vertx\\.core\\.buffer");
        return classes.stream().flatMap(it -> it.getStaticInitializer().stream()).flatMap(it -> it.getCallsFromSelf().stream())
                .filter(it -> !it.isDeclaredInLambda() && machine.matcher(it.getTarget().getFullName()).find())
                .map(JavaAccess::getDescription).toList();
    }

    /** For a new one, register what it finds in {@code NativeImageProcessor}, or let a static initializer find it. */
    @Test
    void onlyKnownClassesFindSomethingByItsName() {
        Pattern byName = Pattern.compile("java\\.lang\\.Class(Loader)?\\."
                + "(forName|loadClass|getResource\\w*|get(Declared)?(Method|Field|Constructor)s?)\\(|ServiceLoader");

        assertThat(MAIN.stream().filter(type -> type.getMethodCallsFromSelf().stream()
                .anyMatch(it -> byName.matcher(it.getTarget().getFullName()).find()))
                .map(type -> type.getEnclosingClass().orElse(type).getSimpleName()).distinct())
                .containsExactlyInAnyOrder("AllowedValues", "SideEffectFreeConverters", "ConstraintChecker", "ValueConversion",
                        "MappingGroup",
                        "ValueType",
                        // Only on a JVM.
                        "ExtensionConfigValidator",
                        // At static init, and with constant names.
                        "RestatedConstraints", "InterceptedStatics", "BlankInstances",
                        // Quarkus registers the interfaces of REST clients.
                        "CallsInProgress",
                        // Their build steps register these resources.
                        "Schema", "ConsoleHandler", "NonReloadableBeans",
                        // The jar of the records lists them, and its NativeImageTest checks that.
                        "JsonRecords",
                        // LiveBeansProcessor registers these fields.
                        "ObjectSnapshot",
                        // LiveJobsProcessor registers these members.
                        "SchedulerInternals",
                        // In static initializers.
                        "QuarkusCompat", "HttpInternals", "MapDbAvailability", "Quarkus3Compat", "QuarkusLifecycle", "Route",
                        "StartReadiness",
                        // The class that SmallRye Config has generated for a mapping, and one with a constant name.
                        "Quarkus4Compat");
    }

    @Test
    void nothingIsSerializedByJava() {
        noJavaSerialization().check(MAIN);
    }

    /** A rule that can't fail guards nothing: each of them is held against a class that breaks it. */
    @Test
    void theRulesCanFail() {
        JavaClasses broken = new ClassFileImporter().importClasses(Clocked.class, Deserializing.class);
        String here = ArchitectureTest.class.getPackageName();

        assertThatThrownBy(() -> pure(here).check(broken)).hasMessageContaining("java.time.Instant");
        assertThatThrownBy(() -> arrow(here, List.of()).check(broken)).hasMessageContaining("com.tngtech.archunit");
        assertThatThrownBy(() -> noJavaSerialization().check(broken)).hasMessageContaining("ObjectInputStream");
        // String knows Locale, and Locale knows String.
        JavaClasses cyclic = new ClassFileImporter().importClasses(String.class, Locale.class);
        assertThatThrownBy(() -> acyclic("java").check(cyclic)).hasMessageContaining("Cycle");
        // String knows StringBuilder, and StringBuilder knows String.
        JavaClasses ofOnePackage = new ClassFileImporter().importClasses(String.class, StringBuilder.class);
        assertThatThrownBy(() -> withoutCycleOfClasses("java.lang").check(ofOnePackage)).hasMessageContaining("Cycle");
    }

    private static ArchRule arrow(String name, List<String> allowed) {
        List<String> all = new ArrayList<>(EVERYWHERE);
        all.addAll(allowed);
        all.add(name);
        return classes().that().resideInAPackage(name)
                .should().onlyDependOnClassesThat(resideInAnyPackage(all.toArray(String[]::new)).or(primitiveOrArrayOfSuch()))
                .allowEmptyShould(true);
    }

    private static ArchRule pure(String name) {
        return noClasses().that().resideInAPackage(name)
                .should().dependOnClassesThat(resideInAnyPackage("java.time..", "java.util.concurrent..", "java.io..",
                        "java.nio..", "java.net..", "java.util.logging..", "java.lang.invoke.VarHandle", "java.security..")
                        .or(resideInAPackage("java.lang").and(isOneOf("Thread", "ThreadLocal", "Runtime", "Process"))))
                .orShould().callMethod(System.class, "currentTimeMillis")
                .orShould().callMethod(System.class, "nanoTime")
                .orShould().callMethod(Math.class, "random")
                .orShould().dependOnClassesThat().haveFullyQualifiedName("java.util.HashMap")
                .orShould().dependOnClassesThat().haveFullyQualifiedName("java.util.HashSet")
                .because("a cluster is replayed from a seed: no time, thread, file or hash order may be reachable");
    }

    private static DescribedPredicate<JavaClass> isOneOf(String... names) {
        return DescribedPredicate.describe("one of " + List.of(names),
                type -> Stream.of(names).anyMatch(name -> name.equals(type.getSimpleName())));
    }

    private static ArchRule acyclic(String root) {
        return slices().matching(root + ".(**)").should().beFreeOfCycles();
    }

    /** A nested class counts as the class around it. */
    private static ArchRule withoutCycleOfClasses(String packageName) {
        return slices().assignedFrom(new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return type.getPackageName().equals(packageName) ? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""))
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "the classes of " + packageName;
            }
        }).should().beFreeOfCycles();
    }

    private static ArchRule noJavaSerialization() {
        return noClasses().should().dependOnClassesThat().areAssignableTo(ObjectInputStream.class)
                .orShould().dependOnClassesThat().areAssignableTo(ObjectOutputStream.class);
    }

    private static DescribedPredicate<JavaClass> primitiveOrArrayOfSuch() {
        return DescribedPredicate.describe("a primitive", type -> type.getBaseComponentType().isPrimitive());
    }

    /** Breaks the purity of a core, and an arrow. */
    static final class Clocked {
        final java.time.Instant now = java.time.Instant.EPOCH;
        final DescribedPredicate<JavaClass> foreign = DescribedPredicate.alwaysTrue();
    }

    /** Would have the same seed in each process of an executable. */
    static final class Seeded {
        static final long SEED = System.nanoTime();
    }

    /** Reads what it is given. */
    static final class Deserializing {
        Object read(ObjectInputStream in) throws java.io.IOException, ClassNotFoundException {
            return in.readObject();
        }
    }
}
