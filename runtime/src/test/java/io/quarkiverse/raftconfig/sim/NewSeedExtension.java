package io.quarkiverse.raftconfig.sim;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/** Implements {@link NewSeed}. */
final class NewSeedExtension implements ParameterResolver, TestExecutionExceptionHandler {
    private static final List<String> NIGHTLY_TAGS = List.of("core", "combinations", "fuzz");
    private static final String SEED = System.getProperty("seeds.new",
            String.valueOf(ThreadLocalRandom.current().nextInt(1, 1 << 30)));

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
        return parameter.isAnnotated(NewSeed.class);
    }

    @Override
    public Integer resolveParameter(ParameterContext parameter, ExtensionContext test) {
        if (Collections.disjoint(test.getTags(), NIGHTLY_TAGS)) {
            throw new ParameterResolutionException(
                    "Only nightly tests may use new seeds. Use fixed seeds, or add one of the tags " + NIGHTLY_TAGS + ".");
        }
        // A test that hangs or runs out of memory never reaches the exception handler.
        System.out.println("new seeds: " + command(test));
        return Integer.valueOf(SEED);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext test, Throwable failure) {
        throw new AssertionError("again: " + command(test) + "\n" + failure, failure);
    }

    private static String command(ExtensionContext test) {
        String module = module();
        String options = module.equals("runtime") ? "" : " -am -Dsurefire.failIfNoSpecifiedTests=false";
        return "./mvnw -pl " + module + options + " test -DskipExtensionValidation -Dtest="
                + test.getRequiredTestClass().getSimpleName() + "#"
                + test.getRequiredTestMethod().getName() + " -Dseeds.new=" + SEED;
    }

    /** Maven runs a test in the directory of its module. */
    private static String module() {
        Path module = Path.of("").toAbsolutePath();
        for (Path root = module.getParent(); root != null; root = root.getParent()) {
            if (Files.exists(root.resolve("mvnw"))) {
                return root.relativize(module).toString().replace(File.separatorChar, '/');
            }
        }
        return "MODULE";
    }
}
