package io.quarkiverse.raftconfig.it.quarkus4;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

import io.quarkiverse.raftconfig.compat.QuarkusCompat;

/**
 * The classes of the extension were compiled for Quarkus 3. On this class path are the jars of Quarkus 4 that can be resolved.
 */
class ReferencesTest {
    private static final String EXTENSION = "io.quarkiverse.raftconfig";
    /** They are only loaded on Quarkus 3. */
    private static final Set<String> FOR_QUARKUS_3 = Set.of(EXTENSION + ".compat.Quarkus3Compat",
            EXTENSION + ".compat.DedicatedVertx4", EXTENSION + ".compat.DedicatedVertx4$1");
    /** Why no application can be built with Quarkus 4: see docs/design/packaging.md. */
    private static final List<String> KNOWN_DIFFERENCES = List.of("io.quarkus.deployment.builditem.ConfigClassBuildItem",
            "io.quarkus.deployment.builditem.ConfigMappingBuildItem",
            "io.quarkus.deployment.builditem.ConfigPropertiesBuildItem",
            "io.quarkus.arc.deployment.ConfigBuildStep",
            "io.smallrye.config.validator.BeanValidationConfigValidator.validateProperty");

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS).importPackages(EXTENSION);
    private static final Set<String> PACKAGES = packagesOfClassPath();
    /** A class counts as missing only if its package is there. Other packages belong to jars that could not be resolved. */
    private static final DescribedPredicate<JavaClass> LIBRARIES = DescribedPredicate.describe("of a library that is there",
            type -> !type.getName().startsWith(EXTENSION) && !type.getName().startsWith("java.") && !type.isPrimitive()
                    && !type.isArray() && PACKAGES.contains(type.getPackageName()));

    @Test
    void allClassesAndMembersThatTheExtensionUsesExistExceptForTheKnownOnes() {
        List<String> differences = differences();

        assertThat(differences).filteredOn(it -> KNOWN_DIFFERENCES.stream().noneMatch(it::startsWith)).isEmpty();
        assertThat(KNOWN_DIFFERENCES).allMatch(known -> differences.stream().anyMatch(it -> it.startsWith(known)));
    }

    @Test
    void theDescriptorAllowsQuarkus4OnlyIfNothingDiffers() throws IOException {
        Properties descriptor = new Properties();
        try (Reader text = Files
                .newBufferedReader(Path.of("../../../runtime/target/classes/META-INF/quarkus-extension.properties"))) {
            descriptor.load(text);
        }

        assertThat(descriptor.getProperty("requires-quarkus-version")).as("with %s", differences())
                .endsWith(differences().isEmpty() ? ",5)" : ",4)");
    }

    private static List<String> differences() {
        return CLASSES.stream().filter(type -> !FOR_QUARKUS_3.contains(type.getName()))
                .flatMap(type -> Stream.concat(missing(type), lostOverrides(type))).sorted().distinct().toList();
    }

    /** The methods that have the name of a method of a library's supertype, but the parameters of none of them. */
    private static Stream<String> lostOverrides(JavaClass type) {
        List<JavaMethod> inherited = Stream.concat(type.getAllRawSuperclasses().stream(), type.getAllRawInterfaces().stream())
                .filter(LIBRARIES).flatMap(it -> it.getMethods().stream())
                .filter(it -> isAccessible(it) && !it.getModifiers().contains(JavaModifier.STATIC)).toList();
        // An override with other generic types has a bridge method of the same name, so one match for each name is enough.
        Set<String> overridden = type.getMethods().stream().filter(own -> inherited.stream().anyMatch(it -> overrides(own, it)))
                .map(JavaMethod::getName).collect(Collectors.toSet());
        return inherited.stream()
                .filter(it -> !overridden.contains(it.getName())
                        && type.getMethods().stream().anyMatch(own -> isAccessible(own) && own.getName().equals(it.getName())))
                .map(it -> it.getFullName() + " is not overridden by " + type.getName());
    }

    private static boolean overrides(JavaMethod own, JavaMethod inherited) {
        return own.getName().equals(inherited.getName()) && own.getDescriptor().equals(inherited.getDescriptor());
    }

    private static Set<String> packagesOfClassPath() {
        Set<String> packages = new HashSet<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (entry.endsWith(".jar")) {
                try (JarFile jar = new JarFile(entry)) {
                    jar.stream().map(JarEntry::getName).filter(it -> it.endsWith(".class") && it.contains("/"))
                            .forEach(it -> packages.add(it.substring(0, it.lastIndexOf('/')).replace('/', '.')));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
        return packages;
    }

    /** Otherwise an empty list of differences would prove nothing. */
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
    void theCreatorOfPropertiesCanBeCreated() {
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
        // The compiler names the interface in a call of a method that only Object declares, and ArchUnit does not resolve that.
        return target.resolveMember().filter(ReferencesTest::isAccessible).isPresent()
                || Stream.of(".toString()", ".hashCode()", ".equals(java.lang.Object)")
                        .anyMatch(target.getFullName()::endsWith);
    }

    private static boolean isAccessible(JavaMember member) {
        return Stream.of(JavaModifier.PUBLIC, JavaModifier.PROTECTED).anyMatch(member.getModifiers()::contains);
    }
}
