package io.quarkiverse.raftconfig.cli;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.DurationForm;
import io.quarkiverse.raftconfig.api.Page;
import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.properties.PropertyHistory;
import io.quarkiverse.raftconfig.api.properties.RevisionPage;
import io.quarkiverse.raftconfig.api.properties.RevisionView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Received;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.ChangeLines;
import io.quarkiverse.raftconfig.cli.report.OwnNames;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import io.quarkiverse.raftconfig.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config history",
        "raft-config history greeting --app orders --since 2h --by ann" }, description = "Show the changes and their authors, the newest first.")
final class HistoryCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Only this property or list.")
    @Nullable
    String name;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only names that begin with this.")
    @Nullable
    String prefix;

    @Option(names = "--since", paramLabel = "TIME", description = "Only recent changes. Give a duration such as 8h or 7d, a day in UTC such as 2026-12-27, or a time such as 2026-12-27T09:00:00Z.")
    @Nullable
    String since;

    @Option(names = "--by", paramLabel = "USER", description = "Only changes by users whose name contains this, ignoring case.")
    @Nullable
    String by;

    @Option(names = { "-n", "--limit" }, paramLabel = "COUNT", description = "The number of revisions. Default: 20.")
    int limit = 20;

    private final CommandContext context;

    HistoryCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        if (name != null && prefix != null) {
            throw CommandFailure.usage("Give either a name or --prefix.");
        }
        Instant start = since == null ? null : timeOf(since);
        Received<? extends Page<?>> history = name == null
                ? context.readPages(revisions(prefix, start), RevisionPage.class, limit)
                : historyOf(name, start);
        if (history.value().entries().isEmpty()) {
            KnownApplications.warnIfUnknown(context);
        }
        if (history.value() instanceof PropertyHistory) {
            context.showOwn(history.json(), PropertyHistory.class, shown -> table(shown.revisions().stream()
                    .map(it -> new RevisionView(it.head(), List.of(it.changeOf(shown.name())), it.byLeader(), null, List.of()))
                    .toList()));
        } else {
            context.showOwn(history.json(), RevisionPage.class, shown -> table(shown.revisions()));
        }
    }

    private static List<String> table(List<RevisionView> revisions) {
        Table table = new Table("REVISION", "AT", "BY", "CHANGE", "COMMENT");
        for (RevisionView revision : revisions) {
            RevisionView.Head head = revision.head();
            List<String> changes = changes(revision);
            table.add(String.valueOf(head.revision()), ValueFormat.time(head.at()), head.by(),
                    changes.isEmpty() ? "(no property: a token or a webhook)" : changes.getFirst(),
                    ValueFormat.cell(head.comment()));
            changes.stream().skip(1).forEach(it -> table.add("", "", "", it));
        }
        return table.lines();
    }

    private Request revisions(@Nullable String below, @Nullable Instant start) {
        return context.request("GET", "revisions").with("prefix", below).with("since", start).with("by", by);
    }

    /** If no property has this name now, it may be that of a list that is stored by element. */
    private Received<? extends Page<?>> historyOf(String property, @Nullable Instant start) {
        Received<PropertyHistory> own;
        try {
            own = historyOfProperty(property, start);
        } catch (CommandFailure failure) {
            Optional<Received<RevisionPage>> ofList = failure.is("not-found") ? historyOfList(property, start)
                    : Optional.empty();
            return ofList.orElseThrow(() -> failure);
        }
        boolean isAbsent = own.value().revisions().stream().limit(1).allMatch(it -> it.type().equals("REMOVE"));
        Optional<Received<RevisionPage>> ofList = isAbsent ? historyOfList(property, start) : Optional.empty();
        return ofList.isPresent() ? ofList.get() : own;
    }

    /** Of both its forms. Empty if no element has changed. */
    private Optional<Received<RevisionPage>> historyOfList(String list, @Nullable Instant start) {
        String plain = OwnNames.withoutProfile(list);
        Predicate<ChangeView> isElement = change -> AbsentName.isOfList(OwnNames.withoutProfile(change.name()), plain);
        // The prefix also covers longer names.
        Received<RevisionPage> all = AbsentName.pagesIfAllowed(context, revisions(list, start), RevisionPage.class);
        List<List<ChangeView>> changes = all.value().revisions().stream().map(RevisionView::changes).toList();
        if (changes.stream().flatMap(List::stream).noneMatch(isElement)) {
            return Optional.empty();
        }
        return Optional
                .of(all.keepingInEach(changes, isElement.or(change -> OwnNames.withoutProfile(change.name()).equals(plain)))
                        .keeping(RevisionPage::revisions, it -> !it.changes().isEmpty()).first(RevisionPage::revisions, limit));
    }

    /** The store does not filter the history of one property. */
    private Received<PropertyHistory> historyOfProperty(String property, @Nullable Instant start) {
        Request request = context.request("GET", "properties", property, "history");
        if (start == null && by == null) {
            return context.readPages(request, PropertyHistory.class, limit);
        }
        String part = by == null ? "" : by.toLowerCase(Locale.ROOT);
        return context.readPages(request, PropertyHistory.class, Integer.MAX_VALUE)
                .keeping(PropertyHistory::revisions, it -> it.head().by().toLowerCase(Locale.ROOT).contains(part))
                .keeping(PropertyHistory::revisions, it -> start == null || !Instant.parse(it.head().at()).isBefore(start))
                .first(PropertyHistory::revisions, limit);
    }

    private static Instant timeOf(String text) {
        Duration ago = DurationForm.RELATIVE_TIME.parse(text);
        if (ago != null) {
            return Instant.now().minus(ago);
        }
        try {
            return OffsetDateTime.parse(text.contains("T") ? text : text + "T00:00:00Z").toInstant();
        } catch (DateTimeParseException e) {
            throw CommandFailure.usage(
                    "--since must be a duration such as 8h or 7d, a day such as 2026-12-27, or a time such as 2026-12-27T09:00:00Z.");
        }
    }

    /** The cause comes first. */
    private static List<String> changes(RevisionView revision) {
        List<String> lines = new ArrayList<>(ChangeLines.ofCause(revision.head().cause()));
        lines.addAll(revision.changes().stream().map(it -> switch (it.type()) {
            case "REMOVE" -> "- " + it.name() + ": " + ValueFormat.oldCell(it);
            case "NEW" -> "+ " + it.name() + ": " + ValueFormat.cell(it);
            default -> "~ " + it.name() + ": " + ValueFormat.oldCell(it) + " -> " + ValueFormat.cell(it);
        } + (it.revealed() ? " (" + ChangeLines.REVEALED + ")" : "")).toList());
        revision.plans().forEach(it -> lines.add("plan for " + it.plan().name() + ": " + it.event().toLowerCase(Locale.ROOT)));
        if (revision.proposal() != null) {
            lines.add("proposal " + revision.proposal().revision() + ": " + revision.proposal().event());
        }
        return lines;
    }
}
