package io.quarkiverse.raftconfig.cli.report;

import java.util.List;

import io.quarkiverse.raftconfig.cli.client.Json;

/** Shows why a store has rejected a request. */
public final class ProblemReport {
    private ProblemReport() {
    }

    public static List<String> of(Json problem) {
        String detail = OptionNames.in(problem.text("detail"));
        // The detail repeats the violations in one line.
        SectionedReport report = new SectionedReport(!problem.has("violations") ? detail + "."
                : problem.text("title") + ". Nothing was changed."
                        + (detail.contains("--skip=refused") ? " To import the other properties, add --skip=refused." : ""));
        report.warnByReason("Rejected", problem.list("violations"), "field", "message");
        report.add("Changed by others", problem.list("drift"), ChangeLines::drift);
        report.warn("Check the spelling of these applications, if they should be running", problem.texts("unchecked"));
        return report.lines();
    }
}
