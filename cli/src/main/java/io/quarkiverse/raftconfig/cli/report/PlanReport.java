package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.terminal.Table;

/** Shows changes that begin later, and the ends of temporary values. */
public final class PlanReport {
    private PlanReport() {
    }

    /** @param response of {@code GET /plans} */
    public static List<String> of(Json response) {
        Table table = new Table("NAME", "PLAN", "BY", "COMMENT");
        response.list("plans")
                .forEach(it -> table.add(it.text("name"), cell(it), it.text("by"), ValueFormat.cell(it.text("comment"))));
        List<String> lines = new ArrayList<>(response.list("plans").isEmpty() ? List.of("Nothing is planned.") : table.lines());
        if (!response.list("dropped").isEmpty()) {
            lines.addAll(List.of("", "Plans that the store has dropped:"));
            response.list("dropped").forEach(it -> lines.add("! " + ChangeLines.plan(it) + ": " + it.text("reason")));
        }
        return lines;
    }

    /** What will happen to a property, and when. */
    public static String cell(Json plan) {
        boolean removes = !plan.has("value") && !plan.has("masked");
        String at = ValueFormat.time(plan.text("at"));
        if (plan.text("kind").equals("END")) {
            return "ends at " + at + (removes ? "" : ", back to " + ValueFormat.cell(plan));
        }
        return (removes ? "is removed" : "becomes " + ValueFormat.cell(plan)) + " at " + at
                + (plan.has("until") ? ", until " + ValueFormat.time(plan.text("until")) : "");
    }
}
