package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.ProposalView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.api.writes.DriftView;
import io.quarkiverse.raftconfig.api.writes.ImportNotes;
import io.quarkiverse.raftconfig.api.writes.OutcomeView;
import io.quarkiverse.raftconfig.api.writes.TrialView;
import io.quarkiverse.raftconfig.cli.report.SectionedReport.Entry;

/**
 * Shows the response to a write or a dry run. Warnings come before the changes, because a pipeline may cut a long text.
 *
 * @param application of {@code --app}; null to show names as they are stored
 * @param store as the user has named it; null for the default
 * @param restartAdvice null if the user has asked for the restart
 * @param endsWithRestOfFile whether one last list has all that the store has not taken from a file, whatever the reason
 * @param resolvedProfiles returns the profiles that {@code --profile} would resolve, the strongest last; none if that does not
 *        help
 * @param embedding returns the application in which the store is embedded; empty if there is none, or it is not known
 */
public record WriteReport(Remedies remedies, @Nullable String application, @Nullable String store,
        @Nullable RestartAdvice restartAdvice,
        boolean endsWithRestOfFile, Supplier<List<String>> resolvedProfiles, Supplier<String> embedding) {

    /** All applications read these profiles. */
    private static final Pattern SHARED = Pattern.compile("(?s)(?:%(?:prod|dev|test)\\.|[^%]).*");
    private static final Set<String> PROTECTED = Set.of("protected", "protected-setting", "fixed-by-build");
    private static final String OTHERS_UNKNOWN = "This node lacks the changes of some applications from that time. "
            + "If the revision had any, they stay.";
    private static final String BY_ALL = "shared by all applications";

    public WriteReport endingWithRestOfFile() {
        return new WriteReport(remedies, application, store, restartAdvice, true, resolvedProfiles, embedding);
    }

    public WriteReport warningOfProfiles(Supplier<List<String>> profiles) {
        return new WriteReport(remedies, application, store, restartAdvice, endsWithRestOfFile, profiles, embedding);
    }

    public List<String> of(WriteResponse response) {
        return ended(start(response), response);
    }

    /** Without the list of what must stay in the file, which is shown once, after the write. */
    public List<String> beforeQuestion(WriteResponse preview) {
        return start(preview).lines();
    }

    private SectionedReport start(WriteResponse response) {
        List<Change> changes = changes(response);
        if (changes.size() != 1 || response.proposal() != null || !response.notes().keptSecrets().isEmpty()
                || response.needsApproval()) {
            return report(response, summary(response), true);
        }
        String line = ChangeLines.of(changes(response.shortened(application)).getFirst(),
                isShared(changes.getFirst()) ? List.of(BY_ALL) : List.of());
        return report(response, (response.isDryRun() ? "Dry run" : "Revision " + response.revision()) + ": " + line, false);
    }

    /** Without what the user has already seen in {@code preview}. */
    public List<String> after(WriteResponse preview, WriteResponse response) {
        SectionedReport report = report(response, summary(response), false);
        report.leaveOut(report(preview, "", false));
        return ended(report, response);
    }

    private List<String> ended(SectionedReport report, WriteResponse stored) {
        if (endsWithRestOfFile) {
            WriteResponse response = stored.shortened(application);
            List<Entry> rest = new ArrayList<>(skipped(response));
            // The store's text says how to lift the protection, but such a setting belongs in the file.
            rest.replaceAll(it -> PROTECTED.contains(it.reason().code())
                    ? new Entry(it.subject(), "is protected, so the store rejects it", it.reason())
                    : it);
            for (DriftView drift : response.drift()) {
                String why = drift.kind().equals("WRITTEN") ? "is already in the store, and an import only adds. It " : "";
                rest.add(new Entry(drift.name(), why + ChangeLines.reasonOfDrift(drift)));
            }
            Set<String> listed = rest.stream().map(Entry::subject).collect(Collectors.toSet());
            response.notes().missingSecrets().stream().filter(it -> !listed.contains(it))
                    .forEach(it -> rest.add(new Entry(it, "is a secret that the store lacks")));
            for (String variable : response.notes().unresolvedVariables()) {
                rest.add(new Entry(variable, "matches no declared property, so the application may not find it in the store"));
            }
            // The response does not list these.
            rest.add(new Entry("Any values", "for other profiles, such as %dev. and %test., are not imported"));
            report.warnByReason("Keep these in the file", rest, remedies);
            report.add("To write one of these values anyway",
                    response.drift().stream().filter(it -> !it.kind().equals("OVERRIDDEN")).limit(1).toList(),
                    it -> "  raft-config set NAME VALUE" + Shell.option("--store", store) + Shell.option("--app", application));
        }
        return report.lines();
    }

    private SectionedReport report(WriteResponse stored, String summary, boolean listsChanges) {
        WriteResponse response = stored.shortened(application);
        List<Change> changes = changes(response);
        OutcomeView.Checks checks = response.outcome().checks();
        SectionedReport report = new SectionedReport(summary);
        Map<Boolean, List<DriftView>> driftByKept = unlessAtEnd(response.drift()).stream()
                .collect(Collectors.partitioningBy(isKeptIn(response)));
        report.add("Changed by others", driftByKept.getOrDefault(false, List.of()), ChangeLines::drift);
        report.warn("Stored with their profile, so a later set of the name without it has no effect", withProfiles(changes));
        report.warn("Secrets that the store lacks", unlessAtEnd(response.notes().missingSecrets()));
        report.warn("Secrets that keep their stored value", response.notes().keptSecrets());
        report.warn("Variables that match no declared property, and are stored under their own names",
                unlessAtEnd(response.notes().unresolvedVariables()));
        report.warn("Applications that could not check the values", checks.unchecked());
        report.warn("Applications that could not make all checks", checks.partlyChecked());
        report.warnByReason("An application could no longer start", entries(checks.startProblems()), remedies);
        report.warnByReason("It is not known whether the database accepts the login", entries(checks.notRehearsed()), remedies);
        report.warn("Not known", response.othersUnknown() ? List.of(OTHERS_UNKNOWN) : List.of());
        report.warn("Not in use yet", ChangeUse.lateInstances(response));
        report.add("To take the change back", changes.stream().filter(WriteReport::isRepairedByUndo).limit(1).toList(),
                it -> "  raft-config undo " + stored.revision() + Shell.option("--store", store)
                        + Shell.option("--app", application));
        report.warn("Elements that the application keeps", keptElements(changes));
        report.add("Cancelled plans", checks.cancelled(), it -> "! " + ChangeLines.plan(it));
        report.add("Plans", response.plans(), it -> (it.event().equals("PLANNED") ? "+ " : "- ") + ChangeLines.plan(it.plan()));
        report.add("Changes", listsChanges ? changes : List.of(), it -> ChangeLines.of(it, List.of()));
        report.add("A higher level still filters the log. To lower it", new LogFilterAdvice(store, application).of(changes),
                it -> it);
        report.warn("Why a restart is needed", restartAdvice == null ? List.of() : restartAdvice.of(changes(stored)));
        report.add("Tried on", triedOn(response.outcome().trial()), it -> it);
        Stream<Entry> keptDrift = driftByKept.getOrDefault(true, List.of()).stream()
                .map(it -> new Entry(it.name(), ChangeLines.reasonOfDrift(it)));
        report.warnByReason("Left out", Stream.concat(unlessAtEnd(skipped(response)).stream(), keptDrift).toList(), remedies);
        report.add("Same value, written again to record the source", response.confirmed(), it -> "= " + it);
        return report;
    }

    /** Empty if the last list, with the rest of the file, has these entries. */
    private <T> List<T> unlessAtEnd(List<T> entries) {
        return endsWithRestOfFile ? List.of() : entries;
    }

    private static List<Entry> entries(List<OutcomeView.Warning> warnings) {
        return warnings.stream().map(it -> new Entry(it.name(), it.message(), it.reason())).toList();
    }

    private static List<String> keptElements(List<Change> changes) {
        List<UsageView.Remaining> remaining = changes.stream().flatMap(it -> Stream.ofNullable(it.usage().remaining()))
                .toList();
        return Stream.concat(remaining.stream().flatMap(it -> it.elements().stream()).distinct(),
                remaining.stream().limit(1).map(it -> it.advice() + ".")).toList();
    }

    private static List<String> triedOn(@Nullable TrialView trial) {
        return trial == null ? List.of()
                : Stream.concat(
                        trial.instances().stream().map(it -> "= " + it.application() + " on " + it.node() + ": " + it.text()),
                        TrialProgress.summary(trial).stream()).toList();
    }

    /** The written names that have an active profile, and the way to avoid them. */
    private List<String> withProfiles(List<Change> changes) {
        List<String> names = changes.stream().filter(it -> !it.type().equals("REMOVE")).map(Change::name)
                .filter(it -> it.startsWith("%")).toList();
        List<String> profiles = names.isEmpty() ? List.of() : resolvedProfiles.get();
        List<String> lines = new ArrayList<>(
                names.stream().filter(name -> profiles.stream().anyMatch(it -> name.startsWith("%" + it + "."))).toList());
        if (!lines.isEmpty()) {
            lines.add("To store the values of the active profiles under plain names, as import does, add"
                    + Shell.option("--profile", String.join(",", profiles)));
        }
        return lines;
    }

    private List<Entry> skipped(WriteResponse response) {
        return response.skipped().stream().map(it -> {
            String subject = it.name().equals("body") ? "The file" : it.name();
            String message = OwnNames.inMessage(it.reason(), it.details(), application);
            // The remedy for another object is to skip it, which has happened.
            return it.details().code().equals("file-has-other-object") ? new Entry(subject, message)
                    : new Entry(subject, message, it.details());
        }).toList();
    }

    /** The store lists the drift that it keeps in the same field as the drift that it overwrites. */
    private static Predicate<DriftView> isKeptIn(WriteResponse response) {
        // The response to a repeated request may lack the changes.
        if (response.listed() == null && response.proposal() == null) {
            return drift -> false;
        }
        Set<String> listed = Stream
                .concat(changes(response).stream().map(Change::name),
                        response.skipped().stream().map(ImportNotes.Skipped::name))
                .collect(Collectors.toSet());
        return drift -> !listed.contains(drift.name());
    }

    /** Not if the same value was stored before. */
    private static boolean isRepairedByUndo(Change change) {
        return change.hasFailed() && !ValueFormat.orEmpty(change.value()).equals(change.old());
    }

    /** In an embedded store, all names belong to one application, unless a follower uses them too. */
    private boolean isShared(Change change) {
        if (!SHARED.matcher(change.name()).matches()) {
            return false;
        }
        String only = embedding.get();
        return only.isEmpty() || change.usedBy().stream().anyMatch(it -> !it.application().equals(only));
    }

    private static List<Change> changes(WriteResponse response) {
        Set<String> confirmed = Set.copyOf(response.confirmed());
        ProposalView proposal = response.proposal();
        List<Change> all = proposal == null ? response.changes() : proposal.changes().stream().map(Change::of).toList();
        boolean isMade = !response.isDryRun() && proposal == null;
        Set<String> rejected = response.rejectedBy().stream().flatMap(it -> it.names().stream())
                .map(OwnNames::withoutProfile).collect(Collectors.toSet());
        return all.stream().filter(it -> !confirmed.contains(it.name()))
                .map(it -> it.with(isMade, rejected.contains(OwnNames.withoutProfile(it.name())))).toList();
    }

    private String summary(WriteResponse response) {
        int count = changes(response).size();
        long shared = changes(response).stream().filter(this::isShared).count();
        String changes = ValueFormat.count(count, "change")
                + (shared == 0 ? "" : ", " + (shared == count ? "" : shared + " of them ") + BY_ALL);
        String kept = keptSecrets(response);
        if (response.isDryRun()) {
            return "Dry run: " + changes + "." + kept + (response.needsApproval() ? " A second person must approve this." : "");
        } else if (response.proposal() != null) {
            long proposal = response.proposal().revision();
            return "Proposal " + proposal + ": " + changes + "." + kept
                    + (response.replacedProposal() == null ? ""
                            : " It replaces your proposal " + response.replacedProposal() + ".")
                    + " Nothing changes until a second person runs: raft-config approve " + proposal;
        }
        // The response to a repeated request may lack the changes.
        boolean isKnown = response.single() != null || response.listed() != null;
        return "Revision " + response.revision() + (isKnown ? ": " + changes + "." : ".") + kept;
    }

    /** The store never compares a secret, so "no changes" alone would hide that the file may have a new password. */
    private String keptSecrets(WriteResponse response) {
        List<String> names = response.notes().keptSecrets();
        if (names.isEmpty()) {
            return "";
        }
        boolean isOne = names.size() == 1;
        String first = application == null ? names.getFirst() : OwnNames.shorten(names.getFirst(), application);
        return (isOne ? " The value for the stored secret " + first : " The values for " + names.size() + " stored secrets")
                + (response.isDryRun() ? " would not be" : isOne ? " was not" : " were not") + " applied. To write "
                + (isOne ? "it, use set " + first : "one, use set NAME") + " --secret"
                + (application == null ? "" : " --app " + application) + ".";
    }
}
