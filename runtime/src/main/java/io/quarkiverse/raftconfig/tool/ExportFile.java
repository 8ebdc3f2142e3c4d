package io.quarkiverse.raftconfig.tool;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.DollarEscapes;
import io.quarkiverse.raftconfig.properties.name.WithheldSecrets;
import io.quarkiverse.raftconfig.tool.ToolArguments.WrongException;

/**
 * The stored values, as an export in the format {@code properties} has them.
 *
 * @param secrets the names whose values the export leaves out
 * @param part the names that it was limited to, such as {@code %orders.*}; empty for all, and null if it lacks the
 *        first line that says so
 */
public record ExportFile(Map<String, String> values, Set<String> secrets, @Nullable String part) {
    /** {@link Properties} accepts any text, so it would also take YAML, JSON or an error message for values. */
    private static final Pattern LINE = Pattern.compile("\\s*+(?:[#!].*+|(?:[^\\s=:\\\\]|\\\\.)++\\s*+=.*+)?", Pattern.DOTALL);
    private static final Pattern OF_PART = Pattern.compile("# Exported at revision \\d+ of cluster [^\\s,]+(?:, ([!-~]+))?");

    /** @param file {@code -} for {@code in} */
    static ExportFile read(String file, InputStream in) throws WrongException {
        try {
            return of(new String(file.equals("-") ? in.readAllBytes() : Files.readAllBytes(Path.of(file)),
                    StandardCharsets.UTF_8));
        } catch (IOException | InvalidPathException e) {
            throw new WrongException(file + " can't be read: " + e.getClass().getSimpleName() + ".");
        }
    }

    private static ExportFile of(String written) throws WrongException, IOException {
        String text = written.startsWith("\uFEFF") ? written.substring(1) : written;
        if (text.isBlank()) {
            throw new WrongException("The export is empty, as it is after a failed command. To check the release without "
                    + "stored values, give it a file with only a comment.");
        }
        requireProperties(text.lines().toList());
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException e) {
            throw new WrongException("The export has a \\u without four hexadecimal digits.");
        }
        Map<String, String> values = new TreeMap<>();
        properties.forEach((name, value) -> values.put((String) name, DollarEscapes.unescape((String) value)));
        Matcher note = OF_PART.matcher(text);
        return new ExportFile(values, Set.copyOf(WithheldSecrets.in(text)),
                note.lookingAt() ? Objects.requireNonNullElse(note.group(1), "") : null);
    }

    private static void requireProperties(List<String> lines) throws WrongException {
        for (int i = 0; i < lines.size(); i++) {
            boolean isContinued = i > 0 && lines.get(i - 1).endsWith("\\");
            if (!isContinued && !LINE.matcher(lines.get(i)).matches()) {
                throw new WrongException("Line " + (i + 1) + " of the export is not NAME=VALUE. Export the values with "
                        + "--format properties.");
            }
        }
    }

    /** Without values. */
    @Override
    public String toString() {
        return "ExportFile" + values.keySet();
    }
}
