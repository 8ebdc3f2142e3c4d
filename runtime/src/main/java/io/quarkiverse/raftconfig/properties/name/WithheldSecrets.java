package io.quarkiverse.raftconfig.properties.name;

import java.util.List;
import java.util.regex.Pattern;

/** The comment that stands for a secret in an exported {@code .properties} file. Other formats have {@code null} for it. */
public final class WithheldSecrets {
    private static final String NOT_SHOWN = " is secret and not shown";
    private static final Pattern COMMENT = Pattern.compile("(?m)^# (\\S{1," + PropertyName.BYTES_MAX + "})" + NOT_SHOWN + "$");

    private WithheldSecrets() {
    }

    public static String comment(String name) {
        return "# " + name + NOT_SHOWN;
    }

    /** The names of the secrets that {@code file} has comments for. */
    public static List<String> in(String file) {
        // A plain search is many times faster than that for a pattern, and most files have no such comment.
        return file.contains(NOT_SHOWN) ? COMMENT.matcher(file).results().map(it -> it.group(1)).toList() : List.of();
    }
}
