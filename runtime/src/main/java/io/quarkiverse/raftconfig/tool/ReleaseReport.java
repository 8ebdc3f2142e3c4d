package io.quarkiverse.raftconfig.tool;

import java.io.PrintStream;
import java.util.List;

import io.quarkiverse.raftconfig.runtime.schema.ReleaseFinding;

/**
 * What the start of a packaged application would do with the values of an export.
 *
 * @param build its name and version
 * @param profiles that are active
 * @param stored how many values of the export are for this application and these profiles
 */
public record ReleaseReport(String build, List<String> profiles, int stored, List<ReleaseFinding> findings) {

    boolean preventsStart() {
        return findings.stream().anyMatch(ReleaseFinding::preventsStart);
    }

    void print(PrintStream out) {
        out.println("Checked " + build + " with the profile " + String.join(",", profiles.reversed()) + " and " + stored
                + (stored == 1 ? " stored value." : " stored values."));
        for (ReleaseFinding.Kind kind : ReleaseFinding.Kind.values()) {
            List<String> lines = findings.stream().filter(it -> it.kind() == kind).map(ReleaseFinding::text).sorted().toList();
            if (!lines.isEmpty()) {
                out.println(heading(kind));
                lines.forEach(it -> out.println("  " + it));
            }
        }
        out.println(preventsStart() ? "The start would fail." : "Nothing that was checked prevents the start.");
    }

    private static String heading(ReleaseFinding.Kind kind) {
        return switch (kind) {
            case MISSING -> "Missing:";
            case INVALID -> "Invalid:";
            case WRONG_LATER -> "Wrong, though Quarkus does not check it at the start:";
            case UNREAD -> "Stored, but not declared by this build:";
            case UNCHECKED -> "Not checked:";
        };
    }
}
