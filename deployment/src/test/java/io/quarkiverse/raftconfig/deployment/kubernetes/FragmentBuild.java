package io.quarkiverse.raftconfig.deployment.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.stream.Stream;

import org.jboss.shrinkwrap.api.asset.StringAsset;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.quarkus.builder.BuildContext;
import io.quarkus.builder.Version;
import io.quarkus.kubernetes.spi.CustomProjectRootBuildItem;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.ProdModeTestBuildStep;
import io.quarkus.test.ProdModeTestResults;
import io.quarkus.test.QuarkusProdModeTest;

/** A real build of the application {@code shop}, with a file in {@code src/main/kubernetes}. */
public final class FragmentBuild extends ProdModeTestBuildStep {

    public FragmentBuild(Map<String, Object> testContext) {
        super(testContext);
    }

    @Override
    public void execute(BuildContext context) {
        context.produce(new CustomProjectRootBuildItem(
                (Path) getTestContext().get(QuarkusProdModeTest.BUILD_CONTEXT_CUSTOM_SOURCES_PATH_KEY)));
    }

    /** @param fragment a resource of the tests */
    static QuarkusProdModeTest of(String fragment, String properties) {
        return new QuarkusProdModeTest()
                .withApplicationRoot(jar -> jar.addAsResource(
                        new StringAsset("quarkus.kubernetes.deployment-kind=StatefulSet\n" + properties),
                        "application.properties"))
                .setForcedDependencies(Stream.of("quarkus-kubernetes", "quarkus-smallrye-health")
                        .map(it -> Dependency.of("io.quarkus", it, Version.getVersion())).toList())
                .addCustomResourceEntry(Path.of("src", "main", "kubernetes", "kubernetes.yml"), fragment)
                .addBuildChainCustomizerEntries(new QuarkusProdModeTest.BuildChainCustomizerEntry(FragmentBuild.class,
                        List.of(CustomProjectRootBuildItem.class), List.of()))
                .setApplicationName("shop")
                .setLogRecordPredicate(it -> "io.quarkiverse.raftconfig".equals(it.getLoggerName()))
                .setRun(false);
    }

    @SuppressWarnings("deprecation") // the only reader of several documents without a client
    static List<HasMetadata> manifest(ProdModeTestResults built, String target) {
        try (InputStream in = Files.newInputStream(built.getBuildDir().resolve("kubernetes/" + target + ".yml"))) {
            Object read = Serialization.unmarshal(in);
            return ((Collection<?>) read).stream().map(HasMetadata.class::cast).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> logged(ProdModeTestResults built, Level level) {
        return built.getRetainedBuildLogRecords().stream().filter(it -> it.getLevel().intValue() == level.intValue())
                .map(it -> it.getParameters() == null ? it.getMessage() : String.format(it.getMessage(), it.getParameters()))
                .toList();
    }
}
