package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.CauseView;
import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.EffectView;
import io.quarkiverse.raftconfig.api.properties.NotesView;
import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.api.properties.RevisionView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.api.writes.DriftView;

/** Shows one change in one line, in the format of the text report of an import. */
public final class ChangeLines {
    public static final String REVEALED = "no longer secret";

    private ChangeLines() {
    }

    public static String of(ChangeView change) {
        return of(Change.of(change), List.of());
    }

    static String of(Change change, List<String> moreNotes) {
        List<String> notes = notes(change);
        notes.addAll(moreNotes);
        return difference(change) + (notes.isEmpty() ? "" : " (" + String.join(", ", notes) + ")");
    }

    private static String difference(Change change) {
        String name = change.name();
        String value = ValueFormat.quoted(change);
        List<NotesView.Replaced> replaced = change.notes().replaces();
        if (!replaced.isEmpty()) {
            return "~ " + name + ": " + deployed(replaced.getFirst()) + " -> " + value;
        }
        return switch (change.type()) {
            case "NEW" -> "+ " + name + ": " + value;
            case "REMOVE" -> "- " + name + ": " + ValueFormat.quotedOld(change);
            case "UPDATE" -> "~ " + name + ": " + ValueFormat.oldAndNew(change);
            default -> change.isRemoval() ? "- " + name : (change.version() == 1 ? "+ " : "~ ") + name + ": " + value;
        };
    }

    private static String deployed(NotesView.Replaced replaced) {
        return replaced.content().masked() ? "(hidden)" : ValueFormat.quoted(replaced.content());
    }

    private static List<String> notes(Change change) {
        UsageView usage = change.usage();
        List<String> notes = new ArrayList<>();
        if (change.revealed()) {
            notes.add(REVEALED);
        }
        // An overridden value has no effect.
        UsageView.Shadow winner = usage.inactiveProfile() ? null : usage.shadowedBy();
        boolean isIgnored = !usage.ignoredBy().isEmpty() && !usage.inactiveProfile() && winner == null;
        if (!usage.effect().isEmpty() && winner == null && !(isIgnored && usage.effect().equals("unused"))) {
            notes.add(effect(change));
        }
        if (isIgnored) {
            notes.add("ignored by " + String.join(" and ", usage.ignoredBy()) + ": that code runs before the store is read");
        }
        List<String> users = change.usedBy().stream().map(EffectView.User::application).distinct().toList();
        if (users.size() > 1) {
            notes.add("used by " + String.join(" and ", users));
        }
        List<NotesView.Replaced> replaced = change.notes().replaces();
        replaced.forEach(it -> notes.add(replaced.size() == 1
                ? it.source().equals("defaults") ? "replaces the default"
                        : "replaces the value from " + ValueFormat.source(it.source())
                : "replaces " + deployed(it) + " from " + ValueFormat.source(it.source()) + " in " + it.application()));
        if (winner != null) {
            String source = ValueFormat.orEmpty(winner.source());
            boolean isNamed = source.equals("raft-config") || ValueFormat.isLogFilter(winner, change.name());
            notes.add("overridden by " + (isNamed ? winner.name() : ValueFormat.source(source)));
        }
        List<String> overriding = ChangeUse.overridingInstances(change);
        if (!overriding.isEmpty()) {
            notes.add((winner != null ? "on " : "but overridden on ") + ChangeUse.listed(overriding));
        }
        change.notes().hides()
                .forEach(it -> notes.add("hides " + (it.name().startsWith("%") ? it.name() + ": " : "the shared value ")
                        + ValueFormat.quoted(it.content())));
        if (!change.alsoRemoved().isEmpty()) {
            notes.add("also removes " + String.join(", ", change.alsoRemoved()));
        }
        if (usage.didYouMean() != null && change.hasValue()) {
            notes.add("did you mean " + usage.didYouMean() + "?");
        }
        if (change.planned() != null) {
            notes.add(times(change.planned()));
        }
        if (change.effects().needsTrial()) {
            notes.add("needs a trial");
        }
        if (change.effects().needsApproval()) {
            notes.add("needs approval");
        }
        return notes;
    }

    private static String effect(Change change) {
        UsageView usage = change.usage();
        if (usage.inactiveProfile() && !usage.effect().equals("unknown")) {
            return "inactive profile";
        } else if (change.hasFailed()) {
            return "stored, but the application fails with it";
        }
        return switch (usage.effect()) {
            case "unknown" -> "effect unknown";
            case "restart" -> "after a restart";
            case "live" -> usage.keptBy().isEmpty() ? "live" : "live, in part after a restart";
            default -> usage.effect();
        };
    }

    static String plan(PlanView plan) {
        return plan.name() + ": " + (plan.hasValue() ? ValueFormat.quoted(plan) : "removal") + " at "
                + ValueFormat.time(plan.at());
    }

    private static String times(PlanView plan) {
        String at = ValueFormat.time(plan.at());
        return plan.kind().equals("END") ? "until " + at
                : "from " + at + (plan.until() == null ? "" : " until " + ValueFormat.time(plan.until()));
    }

    static String drift(DriftView drift) {
        return "! " + drift.name() + " " + reasonOfDrift(drift);
    }

    static String reasonOfDrift(DriftView drift) {
        DriftView.Author author = Objects.requireNonNullElse(drift.author(), new DriftView.Author(0, "", "", null));
        DriftView.Deployment deployment = Objects.requireNonNullElse(drift.deployment(), new DriftView.Deployment("", ""));
        String at = ValueFormat.time(author.at());
        String who = by(author.by()) + " in revision " + author.revision();
        String why = why(author.comment());
        return switch (drift.kind()) {
            case "WRITTEN" -> "was written" + who + " at " + at + why;
            case "REMOVED" -> "was removed" + who + " at " + at + why;
            case "PLANNED" -> "has a change for " + at + ", planned" + who + why;
            case "OVERRIDDEN" -> "is overridden by " + ValueFormat.source(deployment.source()) + " in the deployment of "
                    + deployment.application();
            default -> "is new, or was removed in a revision that the history no longer has";
        };
    }

    private static String by(String author) {
        return author.isEmpty() ? "" : " by " + author;
    }

    private static String why(@Nullable String comment) {
        return comment == null ? "" : ": " + ValueFormat.quoted(comment);
    }

    /** The first line of a revision or a proposal. */
    static String head(String subject, String author, String at, @Nullable String comment) {
        return subject + by(author) + " at " + ValueFormat.time(at) + why(comment);
    }

    public static List<String> ofRevision(RevisionView revision) {
        RevisionView.Head head = revision.head();
        List<String> lines = new ArrayList<>();
        lines.add(head("Revision " + head.revision(), head.by(), head.at(), head.comment()));
        lines.addAll(ofCause(head.cause()));
        revision.changes().forEach(it -> lines.add(of(it)));
        return lines;
    }

    /**
     * Names the operation that made a revision. Returns no line for a plain change, and for a kind that this version does not
     * know. Plans and proposals have lines of their own.
     */
    public static List<String> ofCause(CauseView cause) {
        return Stream
                .concat(ofOperation(cause).stream(), Stream.ofNullable(cause.accepted()).map(it -> "tried with --accept=" + it))
                .toList();
    }

    private static List<String> ofOperation(CauseView cause) {
        return switch (cause.kind()) {
            case "import" -> List.of("import" + (cause.source() == null ? "" : " from " + cause.source())
                    + (cause.commit() == null ? "" : " at " + cause.commit()));
            case "rollback" -> List.of("rollback to revision " + ValueFormat.orEmpty(cause.revision()));
            case "undo" -> List.of("undo of revision " + ValueFormat.orEmpty(cause.revision()));
            case "retirement" -> List.of("retirement of " + ValueFormat.orEmpty(cause.application()));
            case "approval" -> Stream.concat(Stream.of("approval of a proposal by " + ValueFormat.orEmpty(cause.proposer())),
                    Stream.ofNullable(cause.of()).flatMap(it -> ofCause(it).stream())).toList();
            default -> List.of();
        };
    }
}
