package io.quarkiverse.raftconfig.it.fuzzing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.command.RequestFingerprint;

/**
 * The long run. Jazzer mutates the inputs of a target in another JVM, and keeps those that reach new code. Then the
 * {@link InputGenerator} makes large inputs of these. All files are in {@code target/fuzz}, where a later run continues.
 */
public final class Fuzzer {

    private static final Path DIRECTORY = Path.of("target", "fuzz");
    private static final int LARGE_BYTES = 256 << 10;
    private static final String RUNS = "stat::number_of_executed_units: ";

    private Fuzzer() {
    }

    /** Takes the same system properties as {@code JazzerTest}. With a file as its argument, it only checks that input. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        for (Target target : chosen()) {
            if (arguments.length > 0) {
                target.check(Files.readAllBytes(Path.of(arguments[0])));
            } else {
                run(target, Integer.getInteger("seeds.new", ThreadLocalRandom.current().nextInt(1, 1 << 30)));
            }
        }
    }

    static List<Target> chosen() {
        return Target.named(System.getProperty("fuzz.targets", "all"));
    }

    /** Each of the chosen targets gets an equal part of the time. */
    static void run(Target target, int seed) throws IOException, InterruptedException {
        long seconds = Math.max(4, Long.getLong("fuzz.seconds", 600) / chosen().size());
        Path corpus = Files.createDirectories(DIRECTORY.resolve(target.id()).resolve("corpus"));
        List<byte[]> seeds = target.seeds();
        for (int i = 0; i < seeds.size(); i++) {
            Files.write(corpus.resolve("seed-" + i), seeds.get(i));
        }
        String runs = runJazzer(target, corpus, seconds - seconds / 4, seed);

        List<byte[]> samples = new ArrayList<>();
        try (Stream<Path> files = Files.list(corpus)) {
            for (Path file : files.sorted().toList()) {
                samples.add(Files.readAllBytes(file));
            }
        }
        List<InputGenerator> generators = List.of(new InputGenerator(target, seeds, seed),
                new InputGenerator(target, samples, seed));
        long end = System.nanoTime() + Duration.ofSeconds(seconds / 4).toNanos();
        int large = 0;
        while (System.nanoTime() - end < 0) {
            check(target, generators.get(large++ % 2).large(LARGE_BYTES));
        }
        System.out.println(target.id() + ": no finding in " + runs + " inputs of Jazzer and " + large + " large ones");
    }

    /** As {@link Target#check}, and keeps an input that fails. */
    static void check(Target target, byte[] input) throws IOException {
        try {
            target.check(input);
        } catch (RuntimeException | AssertionError | VirtualMachineError failure) {
            Path file = Files.createDirectories(DIRECTORY.resolve(target.id()))
                    .resolve("crash-" + RequestFingerprint.sha256(input));
            throw new AssertionError(target.id() + " fails for the input in " + Files.write(file, input), failure);
        }
    }

    /** Returns how many inputs it has tried. */
    private static String runJazzer(Target target, Path corpus, long seconds, int seed)
            throws IOException, InterruptedException {
        Path directory = corpus.resolveSibling("");
        Path log = directory.resolve("jazzer.log");
        Process jazzer = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx512m",
                "-XX:+UseSerialGC", "-XX:-OmitStackTraceInFastThrow", "-cp", System.getProperty("java.class.path"),
                "-Dfuzz.targets=" + target.id(), "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + JazzerEntry.class.getName(),
                "--instrumentation_includes=io.quarkiverse.raftconfig.**:org.yaml.**",
                "--custom_hook_includes=io.quarkiverse.raftconfig.**", "--reproducer_path=" + directory,
                "-artifact_prefix=" + directory + "/", "-max_total_time=" + seconds, "-max_len=4096", "-timeout=120",
                "-seed=" + seed, "-print_final_stats=1", corpus.toString())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            int exitCode = jazzer.waitFor();
            List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
            if (exitCode != 0) {
                throw new AssertionError("Jazzer has failed for " + target.id() + "; see " + log + "\n"
                        + lines.stream().dropWhile(it -> !it.startsWith("==")).limit(30).collect(Collectors.joining("\n")));
            }
            return lines.stream().filter(it -> it.startsWith(RUNS)).findFirst().orElseThrow().substring(RUNS.length());
        } finally {
            jazzer.destroy();
        }
    }

    /** What Jazzer calls. */
    public static final class JazzerEntry {
        private static final Target TARGET = chosen().getFirst();

        private JazzerEntry() {
        }

        /** Jazzer instruments a class when it is loaded. That takes seconds, which must not count as fuzzing. */
        public static void fuzzerInitialize() {
            TARGET.seeds().forEach(TARGET.parser::read);
        }

        public static void fuzzerTestOneInput(byte[] input) {
            TARGET.check(input);
        }
    }
}
