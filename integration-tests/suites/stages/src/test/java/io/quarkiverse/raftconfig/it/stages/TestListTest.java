package io.quarkiverse.raftconfig.it.stages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import javax.tools.ToolProvider;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test compiles a small module. Classes in this module would be in the real list. */
class TestListTest {
    private final TestList list = new TestList(Set.of("slow", "core", "long"));

    @TempDir
    Path module;

    @Test
    void aTestWithOnlyTheTagOfQuarkusBelongsToVerify() throws IOException {
        add("""
                @Retention(RetentionPolicy.RUNTIME) @Tag("io.quarkus.test.junit.QuarkusTest") @interface QuarkusTest {}
                @QuarkusTest class ShopTest { @Test void sells() {} }""");

        assertThat(lines()).containsExactly("verify ShopTest ShopTest#sells");
        assertThat(list.problems).isEmpty();
    }

    @Test
    void eachTagAddsAPartButAnyOtherReplacesSlow() throws IOException {
        add("""
                @Tag("slow") class FleetIT { @Test void small() {} @Tag("core") @Tag("long") @RepeatedTest(2) void large() {} }""");

        assertThat(lines()).containsExactly("core FleetIT FleetIT#large", "long FleetIT FleetIT#large",
                "slow FleetIT FleetIT#small");
    }

    @Test
    void theTestsOfAClassTemplateAreListedWithItsTag() throws IOException {
        add("@ClassTemplate @Tag(\"long\") class FailureIT { @Test void survives() {} }");

        assertThat(lines()).containsExactly("long FailureIT FailureIT#survives");
    }

    @Test
    void anUnknownTagIsRejectedEvenIfItIsInherited() throws IOException {
        add("""
                @Tag("nightly") abstract class Contract { @Test void holds() {} }
                class StoreTest extends Contract {}""");

        assertThat(list.problems)
                .containsExactly("StoreTest#holds has the unknown tag 'nightly'. Use one of [core, long, slow].");
    }

    @Test
    void aClassThatMavenDoesNotFindIsRejected() throws IOException {
        add("""
                class ListedChapter { @Test void runs() {} }
                class ForgottenChapter { @Test void neverRuns() {} }
                class ShopTest {
                    @Nested class Listed extends ListedChapter {}
                    static class StaticTest { @Test void neverRuns() {} }
                }""");

        assertThat(lines()).containsExactly("verify ShopTest ShopTest$Listed#runs");
        assertThat(list.problems).satisfiesExactly(it -> assertThat(it).startsWith("ForgottenChapter belongs to no stage"),
                it -> assertThat(it).startsWith("ShopTest$StaticTest belongs to no stage"));
    }

    @Test
    void aMethodThatJUnitCannotRunIsRejected() {
        assertThatThrownBy(() -> add("class ShopTest { @Test private void sells() {} }"))
                .hasMessageContaining("sells()' must not be private");
    }

    @Test
    void aModuleThatIsNotBuiltIsRejected() throws IOException {
        list.add(module);

        assertThat(list.problems).singleElement().asString().contains(module + " belong to no stage");
    }

    private void add(String classes) throws IOException {
        Path source = Files.writeString(module.resolve("Classes.java"),
                "import java.lang.annotation.*; import org.junit.jupiter.api.*; " + classes);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d",
                module.resolve("target/test-classes").toString(), source.toString())).isZero();
        Files.writeString(module.resolve("target/test-class-path"), System.getProperty("java.class.path"));
        list.add(module);
    }

    private List<String> lines() {
        return list.lines.stream().map(it -> it.replace(module + " ", "")).toList();
    }
}
