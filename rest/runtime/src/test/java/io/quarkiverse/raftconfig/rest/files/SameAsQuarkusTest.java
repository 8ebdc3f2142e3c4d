package io.quarkiverse.raftconfig.rest.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.smallrye.config.DotEnvConfigSourceProvider;
import io.smallrye.config.Expressions;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.source.yaml.YamlConfigSource;

/** Imports read files as Quarkus does: compares both for random files. */
class SameAsQuarkusTest {
    private static final int FILES = Integer.getInteger("raft.files", 500);
    private static final long FIRST = Long.getLong("raft.files.first", 1);

    private static final List<String> KEYS = List.of("a", "b", "name", "x-y", "Z_1", "org.acme", "app.io/name", "/api/*", "a b",
            "grüße", "user@host", "50%", "1", "1.5", "true", "no", "\"q\"", "c$d", "=", "#", "back\\slash", "~");
    private static final List<String> PIECES = List.of("a", "B", " ", "  ", "$", "$$", "\\", "\\$", "\"", "'", "ä", "𝄞", "€",
            ",",
            "{", "}", ":", "=", "#", "!", "\n", "\t", "1.10", "yes", "null", "~", "-", "%", "0x1F", "2024-01-01", "[", "&a",
            "*a");

    @TempDir
    Path folder;

    @Test
    void readsPropertiesFilesLikeQuarkus() throws IOException {
        Path file = folder.resolve("application.properties");
        for (long seed = FIRST; seed < FIRST + FILES; seed++) {
            // given a file with random names and values, some of them twice, in the styles that people use
            Text random = new Text(seed);
            StringBuilder text = new StringBuilder();
            for (int lines = random.upTo(12); lines >= 0; lines--) {
                text.append(random.line());
            }
            Files.writeString(file, text);

            // when both read it, then the result is the same
            ConfigSource quarkus = new PropertiesConfigSource(file.toUri().toURL());
            assertThat(imported(FileFormat.PROPERTIES, text.toString())).as("seed %d of\n%s", seed, text)
                    .isEqualTo(expected(quarkus, quarkus.getPropertyNames()));
        }
    }

    @Test
    void readsYamlFilesLikeQuarkus() {
        for (long seed = FIRST; seed < FIRST + FILES; seed++) {
            // given a file with one or more documents of random mappings, lists and values
            Text random = new Text(seed);
            String text = random.yaml();

            // when both read it, then the result is the same
            ConfigSource quarkus = new YamlConfigSource("application.yaml", text);
            assertThat(imported(FileFormat.YAML, text)).as("seed %d of\n%s", seed, text)
                    .isEqualTo(expected(quarkus, withoutLists(quarkus)));
        }
    }

    @Test
    void readsEnvFilesLikeQuarkus() throws IOException {
        Path file = folder.resolve(".env");
        for (long seed = FIRST; seed < FIRST + FILES; seed++) {
            // given a file with random values, in which each line that a shell would read otherwise is escaped as advised
            Text random = new Text(seed);
            StringBuilder text = new StringBuilder();
            for (int lines = random.upTo(12); lines >= 0; lines--) {
                text.append(random.variable(random.value().replace("\\", random.of(List.of("\\\\", "\\x", "\\u00e4", "\\t")))
                        .replace("\n", random.of(List.of("\\n", "\\\n  -", "\\\r\n-"))).replace("#", "\\#")
                        .replaceFirst("^(\\s*)([\"'])", "$1\\\\$2")));
            }
            Files.writeString(file, text);

            // when both read it, then the result is the same
            assertThat(imported(FileFormat.ENV, text.toString())).as("seed %d of\n%s", seed, text)
                    .isEqualTo(expectedOfEnv(file));
        }
    }

    @Test
    void readsAnyEnvFileLikeQuarkusOrNamesTheLine() throws IOException {
        Path file = folder.resolve(".env");
        int accepted = 0;
        for (long seed = FIRST; seed < FIRST + FILES; seed++) {
            // given a file whose values are typed without any thought of escapes
            Text random = new Text(seed);
            StringBuilder text = new StringBuilder();
            for (int lines = random.upTo(3); lines >= 0; lines--) {
                text.append(random.variable(random.value().replace("\n", "users")));
            }
            Files.writeString(file, text);

            // when it is imported, then the result is that of Quarkus, or the error names a line with a special character
            try {
                assertThat(imported(FileFormat.ENV, text.toString())).as("seed %d of\n%s", seed, text)
                        .isEqualTo(expectedOfEnv(file));
                accepted++;
            } catch (Problem rejected) {
                int line = Integer.parseInt(rejected.toString().replaceFirst("(?s).*? line (\\d+) .*", "$1"));
                assertThat(text.toString().lines().toList().get(line - 1)).as("seed %d of\n%s", seed, text)
                        .containsPattern("=\\s*[\"']|\\s#|\\\\(u|$)");
            }
        }
        assertThat(accepted).isGreaterThanOrEqualTo(FILES / 2);
    }

    /** An export that is saved as {@code config/application.yaml} has the same values. */
    @Test
    void writesExportsThatQuarkusReadsTheSame() throws IOException {
        Path file = folder.resolve("application.properties");
        for (long seed = FIRST; seed < FIRST + FILES; seed++) {
            // given properties with random valid names
            Text random = new Text(seed);
            SortedMap<String, String> values = new TreeMap<>();
            for (int properties = random.upTo(12); properties >= 0; properties--) {
                values.put(random.name(), random.value().replace("${", "{"));
            }
            List<Property> properties = values.entrySet().stream()
                    .map(it -> new Property(it.getKey(), it.getValue(), 1, 1, 1, "", Instant.EPOCH, null)).toList();

            // when they are exported, then an import and Quarkus read the same
            for (FileFormat format : List.of(FileFormat.PROPERTIES, FileFormat.JSON, FileFormat.YAML)) {
                String text = format.write(properties, name -> false, bytes -> {
                });
                assertThat(imported(format, text)).as("seed %d of\n%s", seed, text).isEqualTo(values);
                if (format == FileFormat.YAML) {
                    ConfigSource quarkus = new YamlConfigSource("application.yaml", text);
                    List<String> names = new ArrayList<>(withoutLists(quarkus));
                    quarkus.getPropertyNames().stream().filter(it -> values.containsKey(it)).forEach(names::add);
                    assertThat(expected(quarkus, names)).as("seed %d of\n%s", seed, text).isEqualTo(values);
                } else if (format == FileFormat.PROPERTIES) {
                    Files.writeString(file, text);
                    ConfigSource quarkus = new PropertiesConfigSource(file.toUri().toURL());
                    assertThat(expected(quarkus, values.keySet())).as("seed %d of\n%s", seed, text).isEqualTo(values);
                }
            }
        }
    }

    /** Reads files of other projects. docs/contributing/running-tests.md shows how to run this. */
    @Test
    @EnabledIfSystemProperty(named = "raft.public-files", matches = ".+", disabledReason = "runs by hand, with -Draft.public-files=DIR")
    void readsPublicFilesLikeQuarkus() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(System.getProperty("raft.public-files")))) {
            for (Path file : files.filter(it -> it.toString().matches(".*\\.(properties|ya?ml)")).toList()) {
                boolean yaml = !file.toString().endsWith(".properties");
                ConfigSource quarkus = yaml ? new YamlConfigSource(file.toUri().toURL())
                        : new PropertiesConfigSource(file.toUri().toURL());
                SortedMap<String, String> expected = new TreeMap<>();
                // A key with dots on the first level is a whole name here. Quarkus can't use it.
                expected(quarkus, yaml ? withoutLists(quarkus) : quarkus.getPropertyNames())
                        .forEach((name, value) -> expected.put(name.replaceFirst("^\"([^\"]*)\"", "$1"), value));
                // Comments may have another encoding.
                String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                assertThat(imported(yaml ? FileFormat.YAML : FileFormat.PROPERTIES, text)).as(file.toString())
                        .isEqualTo(expected);
            }
        }
    }

    /** Leaves out the values with commas that Quarkus adds for lists. */
    private static List<String> withoutLists(ConfigSource source) {
        return source.getPropertyNames().stream()
                .filter(name -> source.getPropertyNames().stream().noneMatch(it -> it.startsWith(name + "["))).toList();
    }

    private static SortedMap<String, String> imported(FileFormat format, String text) {
        SortedMap<String, String> values = new TreeMap<>(format.read(text, FileLimitsTest.limits()).byName());
        values.values().removeIf(it -> it == null);
        return values;
    }

    private static SortedMap<String, String> expectedOfEnv(Path file) {
        ConfigSource quarkus = DotEnvConfigSourceProvider
                .dotEnvSources(file.toUri().toString(), SameAsQuarkusTest.class.getClassLoader()).getFirst();
        return expected(quarkus, quarkus.getProperties().keySet());
    }

    /** The values that an application gets in each profile. Expressions are not expanded. */
    private static SortedMap<String, String> expected(ConfigSource source, Iterable<String> names) {
        SmallRyeConfig config = new SmallRyeConfigBuilder().addDefaultInterceptors().withSources(source).build();
        SortedMap<String, String> values = new TreeMap<>();
        for (String name : names) {
            int dot = name.indexOf('.');
            List<String> each = name.startsWith("%") && name.contains(",") && dot > 0
                    ? List.of(name.substring(0, dot).substring(1).split(",")).stream().map(it -> "%" + it + name.substring(dot))
                            .toList()
                    : List.of(name);
            for (String one : each) {
                String raw = Expressions.withoutExpansion(() -> config.getConfigValue(one)).getRawValue();
                values.put(one, raw.contains("${") ? raw : config.getConfigValue(one).getValue());
            }
        }
        return values;
    }

    /** Writes random files in the styles that people use. */
    private static final class Text {
        private final RandomGenerator random;

        Text(long seed) {
            random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
        }

        int upTo(int max) {
            return random.nextInt(max + 1);
        }

        private <T> T of(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        String value() {
            StringBuilder value = new StringBuilder();
            for (int pieces = upTo(4); pieces > 0; pieces--) {
                value.append(of(PIECES));
            }
            return value.toString();
        }

        /** A valid name with few segments, so that some names are below others. */
        String name() {
            StringBuilder name = new StringBuilder(of(List.of("", "", "", "%dev.")));
            for (int parts = upTo(3); parts >= 0; parts--) {
                String part = of(
                        List.of("a", "b", "true", "1", "a/b", "x y", "a:b", "\"a.b\"", "\"%&{}*, .\"", "\"c d\"", "\"1\"",
                                "k[x.y]", "k[0][x]", "\"c d\"[x]", "\"a.b\"[x.y]"));
                name.append(part);
                for (int indexes = part.indexOf('.') < 0 ? upTo(4) - 2 : 0; indexes > 0; indexes--) {
                    name.append('[').append(of(List.of(0, 0, 1, 2, 3, 500))).append(']');
                }
                name.append(parts == 0 ? "" : ".");
            }
            assertThat(PropertyName.problem(name.toString())).as(name.toString()).isNull();
            return name.toString();
        }

        String line() {
            String name = of(List.of("", "", "", "%dev.", "%dev,test."))
                    + of(List.of("a", "a.b", "a.\"b.c\"", "a[0]", "a[1].b", "a/b"))
                    + of(List.of("", ".ä", ".\"x y\""));
            String key = name.replace(" ", "\\ ");
            String value = value().replace("\\", "\\\\").replace("\n", random.nextBoolean() ? "\\n" : "\\\n  ").replace("\t",
                    "\\t");
            String end = of(List.of("\n", "\r\n", "\n\n", "\n# a=comment\n", "\n  ! and another\n"));
            return of(List.of("", "  ", "\t")) + key + of(List.of("=", " = ", ":", " ")) + value + end;
        }

        String variable(String value) {
            return of(List.of("", "", "  ", "\t")) + of(List.of("A", "BANK_PASSWORD", "_PROD_B_C", "d_e", "f.g-h", "I_0_"))
                    + of(List.of("=", "=", " = ", "\t=")) + value
                    + of(List.of("\n", "\r\n", "\r", "\n\n", "\n# A=comment\\\n", "\r\n  ! and another\r\n"));
        }

        String yaml() {
            DumperOptions options = new DumperOptions();
            options.setDefaultFlowStyle(of(List.of(FlowStyle.BLOCK, FlowStyle.FLOW, FlowStyle.AUTO)));
            options.setDefaultScalarStyle(of(List.of(ScalarStyle.PLAIN, ScalarStyle.DOUBLE_QUOTED, ScalarStyle.SINGLE_QUOTED)));
            options.setExplicitStart(random.nextBoolean());
            options.setExplicitEnd(random.nextBoolean());
            StringBuilder text = new StringBuilder(of(List.of("", "---\n", "# comment\n---\n")));
            Set<Object> keys = new HashSet<>();
            boolean several = random.nextBoolean();
            for (int documents = several ? 2 : 1; documents > 0; documents--) {
                text.append(text.isEmpty() || text.toString().endsWith("---\n") ? "" : "---\n");
                // If a name is a list in only one of the documents, Quarkus keeps both forms.
                Map<Object, Object> document = mapping(0);
                document.entrySet().removeIf(it -> !keys.add(it.getKey()) || (several && it.getKey() == null));
                text.append(new Yaml(options).dump(document).replaceFirst("^---( |\n)", text.isEmpty() ? "$0" : ""));
            }
            return text.toString();
        }

        private Map<Object, Object> mapping(int depth) {
            Map<Object, Object> mapping = new LinkedHashMap<>();
            for (int members = upTo(4); members >= 0; members--) {
                String key = of(KEYS);
                if (depth > 0 || key.indexOf('.') < 0) {
                    boolean around = key.equals("~");
                    mapping.put(around ? null : key,
                            !around ? node(depth + 1) : depth == 0 ? Map.of("c", mapping(1)) : value());
                }
            }
            if (depth == 0) {
                mapping.put("%dev,test", mapping(1));
            }
            return mapping;
        }

        private Object node(int depth) {
            int kind = depth > 3 ? 0 : upTo(9);
            if (kind == 9) {
                return mapping(depth);
            } else if (kind == 8) {
                List<Object> list = new ArrayList<>();
                for (int elements = upTo(3); elements > 0; elements--) {
                    list.add(upTo(5) == 0 ? null : node(depth + 1));
                }
                return list;
            }
            return kind == 7 ? of(List.<Object> of(true, 12, 1.5, 1_000_000_000_000L)) : value();
        }
    }
}
