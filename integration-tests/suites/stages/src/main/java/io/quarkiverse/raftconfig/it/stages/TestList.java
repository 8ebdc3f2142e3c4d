package io.quarkiverse.raftconfig.it.stages;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Asks JUnit for all tests, and fails if one belongs to no stage. Only JUnit knows which tags a test gets from its superclass,
 * its enclosing class, or an annotation such as {@code @QuarkusTest}.
 * <p>
 * The arguments are the tags of the parts, separated by commas, and the modules that {@code .ci/maven} has built. It prints
 * one line for each test and part: {@code PART MODULE OUTERMOST_CLASS CLASS#METHOD}.
 */
final class TestList {
    /** {@code alone} only keeps a test from running beside others. */
    private static final Pattern TAG_WITHOUT_PART = Pattern.compile("alone|io\\.quarkus\\..*");
    private static final Pattern FOUND_BY_MAVEN = Pattern.compile("[^$]*(Test|IT)");

    final Set<String> lines = new TreeSet<>();
    final Set<String> problems = new TreeSet<>();
    private final Set<String> partTags;

    private record Discovered(String outermostClass, MethodSource source, Set<TestTag> tags) {
    }

    TestList(Set<String> partTags) {
        this.partTags = partTags;
    }

    public static void main(String[] arguments) throws IOException {
        var list = new TestList(Set.of(arguments[0].split(",")));
        for (String module : List.of(arguments).subList(1, arguments.length)) {
            list.add(Path.of(module));
        }
        list.lines.forEach(System.out::println);
        list.problems.forEach(System.err::println);
        System.exit(list.problems.isEmpty() ? 0 : 1);
    }

    void add(Path module) throws IOException {
        Path target = module.resolve("target");
        if (!Files.exists(target.resolve("test-class-path"))) {
            problems.add("The tests of " + module + " belong to no stage. Add it to the modules of its parent POM.");
            return;
        }
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try (var loader = new URLClassLoader(classPath(target), previous)) {
            Thread.currentThread().setContextClassLoader(loader);
            add(module, discover(target.resolve("test-classes")));
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
        }
    }

    private void add(Path module, List<Discovered> discovered) {
        Set<Method> all = new HashSet<>();
        Set<Method> foundByMaven = new HashSet<>();
        for (Discovered test : discovered) {
            all.add(test.source().getJavaMethod());
            if (FOUND_BY_MAVEN.matcher(test.outermostClass()).matches()) {
                foundByMaven.add(test.source().getJavaMethod());
                String name = test.source().getClassName() + "#" + test.source().getMethodName();
                for (String part : parts(name, test.tags())) {
                    lines.add(String.join(" ", part, module.toString(), test.outermostClass(), name));
                }
            }
        }
        // A class may have any name if a @Nested class of a test extends it, and so runs its methods.
        all.stream().filter(it -> !foundByMaven.contains(it)).forEach(it -> problems.add(it.getDeclaringClass().getName()
                + " belongs to no stage. Give it a name that ends with Test or IT, or make it @Nested in such a class."));
    }

    private Set<String> parts(String name, Set<TestTag> tags) {
        Set<String> parts = new HashSet<>();
        for (TestTag tag : tags) {
            if (partTags.contains(tag.getName())) {
                parts.add(tag.getName());
            } else if (!TAG_WITHOUT_PART.matcher(tag.getName()).matches()) {
                problems.add(
                        name + " has the unknown tag '" + tag.getName() + "'. Use one of " + new TreeSet<>(partTags) + ".");
            }
        }
        // A slow class can have tests that are slower still.
        if (parts.size() > 1) {
            parts.remove("slow");
        }
        return parts.isEmpty() ? Set.of("verify") : parts;
    }

    private static URL[] classPath(Path target) throws IOException {
        List<URL> urls = new ArrayList<>();
        urls.add(target.resolve("test-classes").toUri().toURL());
        urls.add(target.resolve("classes").toUri().toURL());
        for (String library : Files.readString(target.resolve("test-class-path")).split(File.pathSeparator, -1)) {
            urls.add(Path.of(library).toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    private static List<Discovered> discover(Path testClasses) {
        // A filter sees all tests. The finished plan lacks those of a @ClassTemplate or a @ParameterizedClass.
        List<Discovered> discovered = new ArrayList<>();
        PostDiscoveryFilter collector = test -> {
            if (test.getSource().orElse(null) instanceof MethodSource source) {
                // The first segment is the engine.
                discovered.add(new Discovered(test.getUniqueId().getSegments().get(1).getValue(), source, test.getTags()));
            }
            return FilterResult.includedIf(true);
        };
        // The listeners of Quarkus would build the applications.
        LauncherConfig withoutListeners = LauncherConfig.builder().enableLauncherSessionListenerAutoRegistration(false)
                .enableLauncherDiscoveryListenerAutoRegistration(false).enableTestExecutionListenerAutoRegistration(false)
                .enablePostDiscoveryFilterAutoRegistration(false).build();
        LauncherFactory.create(withoutListeners).discover(LauncherDiscoveryRequestBuilder.request().filters(collector)
                .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(testClasses)))
                .enableImplicitConfigurationParameters(false)
                // JUnit only warns of a test that it can't run, such as a private method.
                .configurationParameter("junit.platform.discovery.issue.severity.critical", "warning")
                .configurationParameter("junit.platform.discovery.issue.failure.phase", "discovery").build());
        return discovered;
    }
}
