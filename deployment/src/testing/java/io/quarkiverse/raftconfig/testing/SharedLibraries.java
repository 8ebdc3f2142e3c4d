package io.quarkiverse.raftconfig.testing;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;

import io.quarkus.maven.dependency.ArtifactKey;
import io.quarkus.test.QuarkusUnitTest;

/**
 * Lets the applications of all test classes share some libraries, as {@code quarkus.class-loading.parent-first-artifacts}
 * would. Otherwise each application loads, initializes and compiles them again, which takes longer than its tests.
 * <p>
 * A library can be listed if Quarkus does not transform it, and if all libraries whose types it exposes are listed too. The
 * extension itself is never shared. JUnit finds this class in {@code META-INF/services}.
 */
public final class SharedLibraries implements BeforeAllCallback {
    private static final List<ArtifactKey> LIBRARIES = Stream.of(
            // Of the tests.
            group("io.rest-assured", "rest-assured", "rest-assured-common", "json-path", "xml-path"),
            group("org.apache.groovy", "groovy", "groovy-json", "groovy-xml"),
            group("org.apache.httpcomponents", "httpclient", "httpcore", "httpmime"),
            group("org.hamcrest", "hamcrest"),
            group("org.assertj", "assertj-core"),
            // Of the build.
            group("io.smallrye", "jandex", "jandex-gizmo2"),
            group("io.quarkus.gizmo", "gizmo", "gizmo2"),
            group("io.smallrye.classfile", "jdk-classfile-backport"),
            group("org.ow2.asm", "asm", "asm-analysis", "asm-commons", "asm-tree", "asm-util"),
            // Of the application.
            group("com.fasterxml.jackson.core", "jackson-annotations", "jackson-core", "jackson-databind"),
            group("org.yaml", "snakeyaml"),
            group("org.mapdb", "mapdb", "elsa"),
            group("org.eclipse.collections", "eclipse-collections", "eclipse-collections-api", "eclipse-collections-forkjoin"),
            group("org.jetbrains.kotlin", "kotlin-stdlib"))
            .flatMap(List::stream).toList();

    @Override
    public void beforeAll(ExtensionContext context) {
        AnnotationSupport
                .findAnnotatedFieldValues(context.getRequiredTestClass(), RegisterExtension.class, QuarkusUnitTest.class)
                .forEach(SharedLibraries::addTo);
    }

    static void addTo(QuarkusUnitTest application) {
        application.addBootstrapCustomizer(bootstrap -> LIBRARIES.forEach(bootstrap::addParentFirstArtifact));
    }

    private static List<ArtifactKey> group(String group, String... artifacts) {
        return Stream.of(artifacts).map(it -> ArtifactKey.of(group, it, "", "jar")).toList();
    }
}
