package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.ReasonView;

/**
 * A summary, and lists with headings. No stored text begins a line, so it can't end a code block in the comment of a pull
 * request, or be a command to a runner.
 */
final class SectionedReport {
    private final String summary;
    /** Each begins with its heading. */
    private final List<List<String>> sections = new ArrayList<>();

    SectionedReport(String summary) {
        this.summary = summary;
    }

    /** Adds nothing if there are no entries. */
    <T> void add(String heading, List<T> entries, Function<T, String> line) {
        if (!entries.isEmpty()) {
            sections.add(Stream.concat(Stream.of(heading + ":"), entries.stream().map(line)).toList());
        }
    }

    void warn(String heading, List<String> warnings) {
        add(heading, warnings, it -> "! " + it);
    }

    /** Something that is wrong with {@code subject}. */
    record Entry(String subject, String message, ReasonView reason) {
        Entry(String subject, String message) {
            this(subject, message, new ReasonView("", Map.of(), null));
        }
    }

    /** Shows each reason once, with its remedies, because most properties of a file may have the same one. */
    void warnByReason(String heading, List<Entry> entries, Remedies remedies) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (Entry entry : entries) {
            String remedy = remedies.of(entry.reason);
            String reason = entry.message + (remedy.isEmpty() || entry.message.endsWith("?") ? "" : ".") + remedy;
            names.computeIfAbsent(reason, it -> new ArrayList<>()).add(entry.subject);
        }
        List<String> warnings = new ArrayList<>();
        names.forEach((reason, all) -> {
            if (all.size() == 1) {
                warnings.add(all.getFirst() + " " + reason);
            } else {
                warnings.add("Each of the next " + all.size() + " properties " + reason);
                all.forEach(name -> warnings.add("  " + name));
            }
        });
        warn(heading, warnings);
    }

    /** Removes the sections that the user has already seen in {@code earlier}. */
    void leaveOut(SectionedReport earlier) {
        sections.removeAll(earlier.sections);
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(summary));
        for (List<String> section : sections) {
            lines.add("");
            lines.addAll(section);
        }
        return lines;
    }
}
