package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.api.properties.PlanList;
import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.cli.terminal.Table;

/** Shows changes that begin later, and the ends of temporary values. */
public final class PlanReport {
    private PlanReport() {
    }

    /** @param response of {@code GET /plans} */
    public static List<String> of(PlanList response) {
        Table table = new Table("NAME", "PLAN", "BY", "COMMENT");
        response.plans()
                .forEach(it -> table.add(it.name(), cell(it), it.by(), ValueFormat.cell(it.comment())));
        List<String> lines = new ArrayList<>(response.plans().isEmpty() ? List.of("Nothing is planned.") : table.lines());
        if (!response.dropped().isEmpty()) {
            lines.addAll(List.of("", "Plans that the store has dropped:"));
            response.dropped()
                    .forEach(it -> lines.add("! " + ChangeLines.plan(it.plan()) + ": " + ValueFormat.orEmpty(it.reason())));
        }
        return lines;
    }

    /** What will happen to a property, and when. */
    public static String cell(PlanView plan) {
        boolean removes = !plan.hasValue();
        String at = ValueFormat.time(plan.at());
        if (plan.kind().equals("END")) {
            return "ends at " + at + (removes ? "" : ", back to " + ValueFormat.cell(plan));
        }
        return (removes ? "is removed" : "becomes " + ValueFormat.cell(plan)) + " at " + at
                + (plan.until() != null ? ", until " + ValueFormat.time(plan.until()) : "");
    }
}
