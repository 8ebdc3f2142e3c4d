package io.quarkiverse.raftconfig.it.quarkus4;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

import io.quarkiverse.raftconfig.compat.QuarkusCompat;

/** The classes of the extension were compiled for Quarkus 3. On this class path are libraries of Quarkus 4. */
class ReferencesTest {
    private static final String EXTENSION = "io.quarkiverse.raftconfig";

    /** The packages of {@code quarkus-core}, ArC, SmallRye Config, Vert.x and Netty, whose jars are on the class path. */
    private static final DescribedPredicate<JavaClass> LIBRARIES = resideInAnyPackage("io.vertx.core..", "io.vertx.ext.web..",
            "io.netty..", "io.smallrye.config", "io.smallrye.config.inject", "io.smallrye.common.expression", "io.quarkus.arc",
            "io.quarkus.arc.runtime..", "io.quarkus.runtime", "io.quarkus.runtime.annotations",
            "io.quarkus.runtime.configuration", "io.quarkus.runtime.shutdown");

    /** They are only loaded on Quarkus 3. */
    private static final Set<String> FOR_QUARKUS_3 = Set.of(EXTENSION + ".compat.Quarkus3Compat",
            EXTENSION + ".compat.DedicatedVertx4", EXTENSION + ".compat.DedicatedVertx4$1");

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS).importPackages(EXTENSION);

    @Test
    void allClassesAndMembersThatTheExtensionUsesExist() {
        assertThat(CLASSES.stream().filter(type -> !FOR_QUARKUS_3.contains(type.getName())).flatMap(ReferencesTest::missing)
                .sorted().distinct().toList()).isEmpty();
    }

    /** Otherwise the other test proves nothing. */
    @Test
    void whatIsOnlyForQuarkus3HasMissingReferences() {
        assertThat(missing(CLASSES.get(EXTENSION + ".compat.DedicatedVertx4")))
                .anyMatch(it -> it.contains("io.vertx.core.impl.VertxBuilder"));
        assertThat(missing(CLASSES.get(EXTENSION + ".compat.Quarkus3Compat")))
                .anyMatch(it -> it.contains("ConfigMappingLoader.getConfigMapping"));
        assertThat(CLASSES.contain(EXTENSION + ".rest.ApiResource")).isTrue();
        assertThat(CLASSES.contain(EXTENSION + ".deployment.RaftConfigProcessor")).isTrue();
    }

    @Test
    void theClassThatIsFoundByItsNameExists() {
        assertThat(QuarkusCompat.CURRENT.propertyCreator()).isNotNull();
    }

    private static Stream<String> missing(JavaClass type) {
        Stream<String> classes = type.getDirectDependenciesFromSelf().stream()
                .map(it -> it.getTargetClass().getBaseComponentType())
                .filter(it -> LIBRARIES.test(it) && !it.isFullyImported()).map(JavaClass::getName);
        Stream<AccessTarget> targets = Stream.of(type.getAccessesFromSelf().stream().map(it -> (AccessTarget) it.getTarget()),
                type.getCodeUnitReferencesFromSelf().stream().map(it -> (AccessTarget) it.getTarget())).flatMap(it -> it);
        Stream<String> members = targets.filter(it -> LIBRARIES.test(it.getOwner()) && it.getOwner().isFullyImported())
                .filter(it -> !exists(it)).map(AccessTarget::getFullName);
        return Stream.concat(classes, members).map(it -> it + " <- " + type.getName());
    }

    private static boolean exists(AccessTarget target) {
        return target.resolveMember().filter(ReferencesTest::isAccessible).isPresent();
    }

    private static boolean isAccessible(JavaMember member) {
        return Stream.of(JavaModifier.PUBLIC, JavaModifier.PROTECTED).anyMatch(member.getModifiers()::contains);
    }
}
