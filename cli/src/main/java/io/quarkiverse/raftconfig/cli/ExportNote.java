package io.quarkiverse.raftconfig.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.cluster.StatusView;
import io.quarkiverse.raftconfig.cli.client.Body;
import io.quarkiverse.raftconfig.cli.client.BoundedInput;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;

/**
 * The first line of an exported file, which says what the file was exported from. Its editor has seen all changes up to that
 * revision, so {@code apply} does not report them as changes by others. It is the revision of the {@link LastChanges} of the
 * exported names and not that of the store, so that writes of other names don't change the file.
 */
final class ExportNote {
    private static final Pattern LINE = Pattern.compile("# Exported at revision ([0-9]{1,18}) ");
    private static final int BYTES_MAX = 1_024;

    private ExportNote() {
    }

    /** Empty if the store does not name its cluster. */
    static String line(CommandContext context, String revision, @Nullable String prefix) {
        String cluster = ValueFormat.orEmpty(context.store().tryToRead(Request.get("status")).as(StatusView.class).clusterId());
        String names = context.stored(Objects.requireNonNullElse(prefix, "")).replaceAll("[^!-~]", "?");
        return cluster.isEmpty() ? ""
                : "# Exported at revision " + revision + " of cluster " + cluster + (names.isEmpty() ? "" : ", " + names + "*");
    }

    /** As {@link #revisionOf}, but null unless {@code file} exists, and has exactly {@code content} after its first line. */
    static @Nullable String revisionOfSame(Path file, byte[] content, CommandContext context, @Nullable String prefix) {
        try {
            byte[] bytes = Files.isRegularFile(file) ? BoundedInput.read(file, content.length + BYTES_MAX) : new byte[0];
            String text = new String(bytes, StandardCharsets.UTF_8);
            boolean isSame = text.substring(text.indexOf('\n') + 1).equals(new String(content, StandardCharsets.UTF_8));
            return isSame ? revisionOf(Body.of(null, bytes), context, prefix) : null;
        } catch (IOException e) {
            // The file is replaced anyway.
            return null;
        }
    }

    /** Null unless {@code file} is an export of the same names from this store. */
    static @Nullable String revisionOf(Body file, CommandContext context, @Nullable String prefix) {
        try (InputStream in = file.content().open()) {
            String first = new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8).lines().findFirst().orElse("");
            Matcher note = LINE.matcher(first);
            return note.lookingAt() && first.equals(line(context, note.group(1), prefix)) ? note.group(1) : null;
        } catch (IOException e) {
            // The upload reports it.
            return null;
        }
    }
}
