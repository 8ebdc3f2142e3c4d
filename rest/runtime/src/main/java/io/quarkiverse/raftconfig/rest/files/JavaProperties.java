package io.quarkiverse.raftconfig.rest.files;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Properties;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.DollarEscapes;
import io.quarkiverse.raftconfig.properties.name.WithheldSecrets;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.Problem;

/** Reads and writes {@code .properties} files as {@link Properties} does, but sorted by name and without the date. */
final class JavaProperties {
    private JavaProperties() {
    }

    /**
     * The beginning of a line. {@code ^} would also match after separators of Unicode, which are text in this format. A search
     * would then begin again at each of them.
     */
    static final String LINE = "(?<![^\r\n])";
    /** A key with a colon and no value, followed by an indented line. A possessive loop needs no stack for its rounds. */
    private static final Pattern YAML = Pattern.compile(
            LINE + "[^#!\\s=:][^=:\r\n]*+:[ \t]*+[\r\n](?:[ \t]*+(?:#[^\r\n]*+)?+[\r\n])*+[ \t]++[^#\\s]");

    private static final Pattern EXPORT = Pattern.compile(LINE + "[ \t]*+export[ \t]++\\w++=");

    /** Indented {@code .properties} files use equals signs. */
    private static final Pattern EQUALS_SIGN = Pattern.compile(LINE + "[ \t]*+[^#!\\s=:]++[ \t]*+=");

    /** Separates documents for Spring Boot. For others it is a comment, unless it continues a line. */
    private static final Pattern DOCUMENT = Pattern.compile("(?m)^(?<!\\\\[\r\n])(?<!\\\\\r\n)[#!]---[ \t]*$");

    static void rejectYaml(String text) {
        if (!EQUALS_SIGN.matcher(text).find() && YAML.matcher(text).find()) {
            throw Problem.invalid("body",
                    ReasonCode.FILE_LOOKS_LIKE_YAML.of());
        }
    }

    /** Otherwise all such lines would be one property {@code export}, with a name and perhaps a password as its value. */
    static void rejectEnv(String text) {
        if (text.contains("export") && EXPORT.matcher(text).find()) {
            throw Problem.invalid("body", ReasonCode.FILE_LOOKS_LIKE_ENV.of());
        }
    }

    static void read(String text, FileValueCollector values) {
        // A plain search is many times faster than that for a pattern, and most files have no such text.
        (text.contains("---") ? DOCUMENT.splitAsStream(text) : Stream.of(text)).forEach(document -> {
            load(document, (name, value) -> add(name, value, values));
            for (String secret : WithheldSecrets.in(document)) {
                add(secret, null, values);
                values.markWithheld(secret);
            }
            values.endDocument();
        });
    }

    private static void add(String name, @Nullable String value, FileValueCollector values) {
        values.limits().countVisit(0);
        values.add(name, value);
    }

    /** @param property gets each name and value, in the order of the text */
    static void load(String text, BiConsumer<String, String> property) {
        Properties strict = new Properties() {
            private static final long serialVersionUID = 1L;

            @Override
            public synchronized @Nullable Object put(Object name, Object value) {
                property.accept((String) name, DollarEscapes.unescape((String) value));
                return null;
            }
        };
        try {
            strict.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw Problem.invalid("body",
                    "must be a .properties file, but it has a \\u without four hexadecimal digits");
        } catch (IOException e) {
            throw new UncheckedIOException("reading from memory", e);
        }
    }

    static String write(Collection<Property> properties, Predicate<String> secret) {
        StringBuilder text = new StringBuilder();
        for (Property property : properties) {
            if (secret.test(property.name())) {
                text.append(WithheldSecrets.comment(property.name())).append('\n');
            } else {
                text.append(line(property));
            }
        }
        return text.toString();
    }

    /** {@link Properties} does not escape them. A terminal would obey them, and an import takes NUL for a sign of UTF-16. */
    private static String withoutControls(String line) {
        StringBuilder escaped = new StringBuilder(line.length());
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (Character.isISOControl(c) && c != '\n') {
                escaped.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                escaped.append(c);
            }
        }
        return escaped.toString();
    }

    private static String line(Property property) {
        try {
            Properties one = new Properties();
            one.setProperty(property.name(), DollarEscapes.escape(property.value()));
            StringWriter stored = new StringWriter();
            one.store(stored, null);
            String[] dateAndLine = stored.toString().split(System.lineSeparator(), 2);
            return withoutControls(dateAndLine[1].replace(System.lineSeparator(), "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
    }
}
