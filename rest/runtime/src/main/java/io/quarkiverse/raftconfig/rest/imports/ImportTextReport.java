package io.quarkiverse.raftconfig.rest.imports;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.ReasonView;
import io.quarkiverse.raftconfig.api.problems.ProblemView;
import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.EffectView;
import io.quarkiverse.raftconfig.api.properties.NotesView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.api.writes.DriftView;
import io.quarkiverse.raftconfig.api.writes.ImportNotes;
import io.quarkiverse.raftconfig.api.writes.OutcomeView;
import io.quarkiverse.raftconfig.api.writes.WriteResults;
import io.quarkiverse.raftconfig.api.writes.WriteView;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.Responses;

/**
 * The response to an import as plain text, for the log of a pipeline and the comment of a pull request. It is made from the
 * same records as the JSON, so it can't show a secret. No value or comment begins a line, so none can end a code block or be a
 * command to a runner.
 */
public final class ImportTextReport {
    /** GitHub accepts comments of 65,536 characters. */
    private static final int LENGTH_MAX = 60_000;
    private static final int VALUE_LENGTH_MAX = 200;

    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private final List<String> lines = new ArrayList<>();

    private ImportTextReport() {
    }

    /** @param body a {@link ProblemView} or a {@link WriteView} */
    public static Response asWanted(ApiCall call, Response response, Record body) {
        if (!call.wantsOnlyText()) {
            return Responses.withBody(response, body);
        }
        ImportTextReport text = new ImportTextReport();
        switch (body) {
            case ProblemView problem -> text.addProblem(problem);
            case WriteView(WriteResults.Imported imported, OutcomeView outcome) ->
                text.addImport(imported.notes(), imported.changes(), outcome, changes -> summary(imported, outcome, changes));
            case WriteView(WriteResults.Proposed proposed, OutcomeView outcome) when proposed
                    .subject() instanceof ImportNotes notes ->
                text.addImport(notes, proposed.proposal().changes(), outcome, changes -> summary(proposed, outcome, changes));
            default -> throw new IllegalArgumentException("not the response to an import: " + body.getClass());
        }
        return Response.fromResponse(response).entity(text.joined().getBytes(StandardCharsets.UTF_8))
                .type(MediaTypes.TEXT.withCharset("UTF-8")).build();
    }

    private void addProblem(ProblemView problem) {
        boolean canSkip = problem.code().equals(ReasonCode.PARTLY_IMPORTABLE.id());
        lines.add(problem.violations().isEmpty() ? problem.title() + ". " + problem.detail() + "."
                : "Nothing was imported." + (canSkip ? " To import the other properties, add skip=refused." : ""));
        addByReason("Rejected", problem.violations(), ProblemView.Violation::field, it -> withHint(it.message(), it.reason()));
        add("Changed by others", problem.drift(), ImportTextReport::drift);
        add("Applications that could not check the values", problem.unchecked(), it -> "! " + it);
    }

    /**
     * Warnings come before the changes, because a long text is cut.
     *
     * @param summary gets the number of changes in words
     */
    private void addImport(ImportNotes notes, @Nullable List<ChangeView> all, OutcomeView outcome,
            UnaryOperator<String> summary) {
        Set<String> confirmed = Set.copyOf(orEmpty(notes.confirmed()));
        List<ChangeView> changes = orEmpty(all).stream().filter(it -> !confirmed.contains(it.name())).toList();
        int count = changes.size();
        lines.add(summary.apply(count == 0 ? "no changes" : count == 1 ? "1 change" : count + " changes")
                + keptSecrets(notes, outcome));
        add("Changed by others", notes.drift(), ImportTextReport::drift);
        add("Secrets that keep their stored value", notes.keptSecrets(), it -> "! " + it);
        add("Secrets that the store lacks", notes.missingSecrets(), it -> "! " + it);
        add("Variables that match no declared property, and are stored under their own names", notes.unresolvedVariables(),
                it -> "! " + it);
        add("Applications that could not check the values", outcome.checks().unchecked(), it -> "! " + it);
        add("Applications that could not make all checks", outcome.checks().partlyChecked(), it -> "! " + it);
        List<UsageView.Remaining> remaining = changes.stream().flatMap(ImportTextReport::remaining).toList();
        add("Elements that the application keeps", remaining.stream().flatMap(it -> it.elements().stream()).distinct().toList(),
                it -> "! " + it);
        remaining.stream().limit(1).forEach(it -> lines.add(it.advice() + "."));
        add("Changes", changes, ImportTextReport::change);
        addByReason("Left out", orEmpty(notes.skipped()), ImportNotes.Skipped::name, it -> withHint(it.reason(), it.details()));
        add("Same value, written again to record the source", notes.confirmed(), it -> "= " + it);
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }

    private static Stream<UsageView.Remaining> remaining(ChangeView change) {
        return Stream.ofNullable(change.effects() == null ? null : change.effects().usage().remaining());
    }

    private static String summary(WriteResults.Imported imported, OutcomeView outcome, String changes) {
        if (outcome.dryRun()) {
            return "Dry run: " + changes + "." + (imported.needsApproval() ? " A second person must approve the import." : "");
        }
        return "Imported" + (imported.changes() == null ? "" : ": " + changes) + ". The store is at revision "
                + imported.revision() + ".";
    }

    private static String summary(WriteResults.Proposed proposed, OutcomeView outcome, String changes) {
        if (outcome.dryRun()) {
            return "Dry run: " + changes + ".";
        }
        return "Proposal " + proposed.proposal().revision() + ": " + changes
                + (proposed.replacedProposal() == null ? "" : ". It replaces your proposal " + proposed.replacedProposal())
                + ". Nothing changes until a second person approves it.";
    }

    private static String keptSecrets(ImportNotes notes, OutcomeView outcome) {
        return notes.keptSecrets().isEmpty() ? ""
                : " The values for stored secrets " + (outcome.dryRun() ? "would not be" : "were not")
                        + " applied. To write them, leave out secrets=missing.";
    }

    private static String change(ChangeView change) {
        String name = change.name();
        String value = change.masked() ? "(secret)" : quoted(change.value());
        String old = change.masked() || change.oldMasked() ? "(secret)" : quoted(change.old());
        List<NotesView.Replaced> replaced = change.notes() == null ? List.of() : change.notes().replaces();
        String what = switch (change.type()) {
            case "NEW" -> replaced.isEmpty() ? "+ " + name + ": " + value
                    : "~ " + name + ": " + deployed(replaced.getFirst()) + " -> " + value;
            case "REMOVE" -> "- " + name + ": " + old;
            default -> "~ " + name + ": " + old + " -> " + value
                    + (!change.masked() && old.equals(value) && value.endsWith("...") ? " differs after this" : "");
        };
        List<String> notes = notes(change);
        return notes.isEmpty() ? what : what + " (" + String.join(", ", notes) + ")";
    }

    /** The changes of a proposal have no effects. */
    private static List<String> notes(ChangeView change) {
        EffectView effects = change.effects();
        NotesView more = Objects.requireNonNullElse(change.notes(), NotesView.NONE);
        List<String> notes = new ArrayList<>();
        if (effects != null) {
            notes.add(effect(effects.usage()));
            List<String> users = orEmpty(effects.usedBy()).stream().map(EffectView.User::application).distinct().toList();
            if (users.size() > 1) {
                notes.add("used by " + PropertyName.shortened(users, application -> application));
            }
        }
        for (NotesView.Replaced each : more.replaces()) {
            notes.add(more.replaces().size() == 1 ? "replaces the value from " + each.source()
                    : "replaces " + deployed(each) + " from " + each.source() + " in " + each.application());
        }
        if (effects != null && effects.usage().shadowedBy() != null) {
            notes.add("overridden");
        }
        for (NotesView.Hidden hidden : more.hides()) {
            notes.add("hides " + hidden.name() + (hidden.content().masked() ? "" : ": " + quoted(hidden.content().value())));
        }
        String plain = ParsedName.of(change.name()).withoutProfile();
        if (remaining(change).flatMap(it -> it.elements().stream()).anyMatch(it -> ParsedName.isBelow(it, plain))) {
            notes.add("but the deployed element stays");
        }
        String similar = more.didYouMean() != null || effects == null ? more.didYouMean() : effects.usage().didYouMean();
        if (similar != null) {
            notes.add("did you mean " + similar + "?");
        }
        if (effects != null && effects.needsTrial()) {
            notes.add("needs a trial");
        }
        if (effects != null && effects.needsApproval()) {
            notes.add("needs approval");
        }
        return notes;
    }

    private static String effect(UsageView usage) {
        if (usage.effect().equals("unknown")) {
            return "effect unknown";
        } else if (usage.inactiveProfile()) {
            return "inactive profile";
        }
        boolean isPartly = usage.effect().equals("live") && !usage.keptBy().isEmpty();
        return usage.effect().equals("restart") ? "after a restart"
                : isPartly ? "live, in part after a restart" : usage.effect();
    }

    private static String deployed(NotesView.Replaced replaced) {
        return replaced.content().masked() ? "(hidden)" : quoted(replaced.content().value());
    }

    private static String drift(DriftView drift) {
        DriftView.Deployment deployment = drift.deployment();
        DriftView.Author author = drift.author();
        if (deployment != null) {
            return "! " + drift.name() + " is overridden by " + deployment.source() + " in the deployment of "
                    + deployment.application();
        } else if (author == null) {
            return "! " + drift.name() + " is new, or was removed in a revision that the history no longer has";
        }
        String at = author.at().replaceFirst("\\.\\d+", "");
        String who = (author.by().isEmpty() ? "" : " by " + author.by()) + " in revision " + author.revision();
        String why = author.comment() == null ? "" : ": " + quoted(author.comment());
        return "! " + drift.name() + switch (drift.kind()) {
            case "PLANNED" -> " has a change for " + at + ", planned" + who + why;
            case "REMOVED" -> " was removed" + who + " at " + at + why;
            default -> " was written" + who + " at " + at + why;
        };
    }

    private static String quoted(@Nullable String value) {
        String text = String.valueOf(value);
        boolean isLong = text.codePointCount(0, text.length()) > VALUE_LENGTH_MAX;
        String shown = isLong ? text.substring(0, text.offsetByCodePoints(0, VALUE_LENGTH_MAX)) : text;
        return '"' + shown.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + (isLong ? "\"..." : "\"");
    }

    private <T> void add(String heading, @Nullable List<T> entries, Function<T, String> line) {
        if (entries != null && !entries.isEmpty()) {
            lines.add("");
            lines.add(heading + ":");
            entries.forEach(it -> lines.add(line.apply(it)));
        }
    }

    /** Most lines of an application's file may have the same reason. */
    private <T> void addByReason(String heading, List<T> entries, Function<T, String> nameOf, Function<T, String> reasonOf) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        entries.forEach(it -> names.computeIfAbsent(reasonOf.apply(it), reason -> new ArrayList<>()).add(nameOf.apply(it)));
        if (!names.isEmpty()) {
            lines.add("");
            lines.add(heading + ":");
        }
        names.forEach((reason, all) -> {
            if (all.size() == 1) {
                lines.add("! " + all.getFirst() + " " + reason);
            } else {
                lines.add("! Each of the next " + all.size() + " properties " + reason);
                all.forEach(name -> lines.add("!   " + name));
            }
        });
    }

    private static String withHint(String message, ReasonView reason) {
        return reason.hint() == null ? message : message + (message.endsWith("?") ? " " : ". ") + reason.hint();
    }

    private String joined() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            if (text.length() > LENGTH_MAX) {
                return text + "and " + (lines.size() - i) + " more lines. Request JSON for the full report.\n";
            }
            text.append(INVISIBLE.matcher(lines.get(i))
                    .replaceAll(it -> String.format(Locale.ROOT, "<U+%04X>", it.group().codePointAt(0)))
                    .replace("##[", "## [")).append('\n');
        }
        return text.toString();
    }
}
