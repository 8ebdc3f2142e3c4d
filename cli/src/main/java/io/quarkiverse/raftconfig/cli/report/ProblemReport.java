package io.quarkiverse.raftconfig.cli.report;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.problems.ProblemView;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Response;

/** Shows why a store has rejected a request. */
public final class ProblemReport {
    /** In the place of an application's name. */
    private static final String UNKNOWN = "unknown";

    private ProblemReport() {
    }

    /** @param application of {@code --app}; null to show names as they are stored */
    public static List<String> of(Json stored, @Nullable String application, Remedies remedies) {
        ProblemView problem = OwnNames.shorten(stored, application).as(ProblemView.class);
        String summary = problem.violations().isEmpty() ? Response.messageOf(problem)
                : problem.title() + ". Nothing was changed";
        SectionedReport report = new SectionedReport(summary + "." + remedies.of(problem.reason()));
        report.warnByReason("Rejected",
                problem.violations().stream().map(it -> new SectionedReport.Entry(remedies.subject(it.field()),
                        OwnNames.inMessage(it.message(), it.reason(), application), it.reason())).toList(),
                remedies);
        report.add("Changed by others", Objects.requireNonNullElse(problem.drift(), List.of()), ChangeLines::drift);
        List<String> unchecked = Objects.requireNonNullElse(problem.unchecked(), List.of());
        report.warn("Check the spelling of these applications, if they should be running",
                unchecked.stream().filter(it -> !it.equals(UNKNOWN)).toList());
        report.warn("An instance has not reported its application yet",
                unchecked.contains(UNKNOWN) ? List.of("It is still starting.")
                        : List.of());
        return report.lines();
    }
}
