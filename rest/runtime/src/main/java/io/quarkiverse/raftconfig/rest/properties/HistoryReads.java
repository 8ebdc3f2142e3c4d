package io.quarkiverse.raftconfig.rest.properties;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.api.properties.DiffView;
import io.quarkiverse.raftconfig.api.properties.PropertyHistory;
import io.quarkiverse.raftconfig.api.properties.RevisionPage;
import io.quarkiverse.raftconfig.api.properties.RevisionView;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PlanEvent;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.NamespaceAccess;
import io.quarkiverse.raftconfig.rest.access.PropertySelection;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.PageCursor;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.smallrye.mutiny.Uni;

/** Reads the history: who changed what, when and why, and how two revisions differ. */
public final class HistoryReads {

    private final ConfigClient client;

    public HistoryReads(ConfigClient client) {
        this.client = client;
    }

    public Uni<ResponseBuilder> ofProperty(ApiCall call, String asked) {
        Caller.of(call).requireRead(asked);
        call.checks().name("name", asked);
        int limit = call.limit();
        PageCursor cursor = call.cursor();
        return read(call).map(whole -> {
            String name = new NamespaceAccess(call, client).stored(asked, whole, whole.revision());
            ClientVisibleState state = PropertySelection.of(name).narrow(whole);
            List<Revision> revisions = state.historyOf(name);
            PlannedChange planned = state.planOf(name);
            Optional<Proposal> proposal = state.proposals().stream().filter(it -> it.names().contains(name)).findFirst();
            if (revisions.isEmpty() && state.find(name) == null && planned == null && proposal.isEmpty()) {
                throw Problem.notFound("There is no property " + name + ", and the history has none");
            }
            Listing page = page(call, before(cursor, revisions.stream()).map(it -> new Entry(it, List.of(), null)), limit);
            List<PropertyHistory.Entry> entries = page.entries.stream()
                    .map(it -> PropertyViews.propertyRevision(it.revision, state.causeOf(it.revision.revision()),
                            client.hidden()))
                    .toList();
            return Responses
                    .ok(new PropertyHistory(name, state.revision(), state.oldestRevision(), entries, tried(page), page.next,
                            planned == null ? null : PropertyViews.planned(planned, client.hidden()),
                            proposal.map(Proposal::revision).orElse(null)));
        });
    }

    public Uni<ResponseBuilder> revisions(ApiCall call) {
        String prefix = call.storedPrefix();
        int limit = call.limit();
        PageCursor cursor = call.cursor();
        Caller caller = Caller.of(call);
        PropertySelection selection = new NamespaceAccess(call, client).select(prefix).containing(call.get("contains"));
        String by = Objects.requireNonNullElse(call.get("by"), "").toLowerCase(Locale.ROOT);
        Instant since = time(call, "since", Instant.MIN);
        Instant until = time(call, "until", Instant.MAX);
        return read(call, selection).map(state -> {
            Stream<Entry> revisions = before(cursor,
                    state.newestFirst().takeWhile(it -> it.revision() >= state.oldestRevision()))
                    .filter(it -> it.by().toLowerCase(Locale.ROOT).contains(by))
                    .filter(it -> !it.at().isBefore(since) && it.at().isBefore(until))
                    .map(it -> Entry.of(it, selection, caller.rights(), state))
                    .filter(it -> it.isIn(selection));
            Listing page = page(call, revisions, limit);
            return Responses.ok(new RevisionPage(state.revision(), state.oldestRevision(),
                    page.entries.stream().map(it -> view(it, state)).toList(), tried(page), page.next));
        });
    }

    private Uni<ClientVisibleState> read(ApiCall call, PropertySelection selection) {
        return read(call).map(selection::narrow);
    }

    /** On a worker thread, because a search can pass through the whole history. */
    private Uni<ClientVisibleState> read(ApiCall call) {
        return client.read(call.readOptions()).plug(ResultDelivery.on(call.memory().workers()));
    }

    private static Instant time(ApiCall call, String name, Instant otherwise) {
        String text = call.get(name);
        Instant time = text == null ? null : call.checks().time(name, text, "");
        return time == null ? otherwise : time;
    }

    public Uni<ResponseBuilder> revision(ApiCall call, String number) {
        Caller caller = Caller.of(call);
        PropertySelection selection = new NamespaceAccess(call, client).select(call.storedPrefix());
        Long revision = call.checks().revision("revision", number);
        return read(call).map(whole -> {
            ClientVisibleState state = selection
                    .narrow(whole.narrowedToRevision(Objects.requireNonNull(revision), selection::has));
            Revision found = state.findRevision(revision);
            if (found == null && (revision == 0 || revision > state.revision() || client.scope() != null)) {
                throw noSuchRevision(revision, state);
            }
            // The history may have dropped the revision of another application.
            Entry entry = found == null || state.isOnlyProgress(revision) ? null
                    : Entry.of(found, selection, caller.rights(), state);
            if (entry == null || !entry.isIn(selection)) {
                throw Problem.notFound("Revision " + revision + " has changed none of the properties that you asked for");
            }
            call.memory().add(entry.memoryBytes());
            return Responses.ok(view(entry, state));
        });
    }

    public Uni<ResponseBuilder> diff(ApiCall call) {
        PropertySelection selection = new NamespaceAccess(call, client).select(call.storedPrefix());
        Long first = call.revision("from");
        Long second = call.revision("to");
        if (call.get("from") == null) {
            call.checks().addViolation("from", "is required: the first revision");
        }
        return read(call, selection).map(state -> {
            long from = Objects.requireNonNull(first);
            long to = second == null ? state.revision() : second;
            if (Math.max(from, to) > state.revision()) {
                throw noSuchRevision(Math.max(from, to), state);
            }
            List<PropertyChange> stored = state.diff(from, to, selection.prefix(), client.hidden()::concern);
            List<PropertyChange> changes = client.writer().localContext().forms()
                    .shown(stored, state.changedAfter(Math.min(from, to)), state.at(from).properties(),
                            state.at(to).properties())
                    .stream()
                    .filter(it -> selection.has(it.name())).toList();
            call.memory().add(MemoryEstimates.ofShown(changes));
            return difference(from, to, changes);
        });
    }

    private ResponseBuilder difference(long from, long to, List<PropertyChange> changes) {
        return Responses
                .ok(new DiffView(from, to, changes.stream().map(it -> PropertyViews.change(it, client.hidden())).toList()));
    }

    static Problem noSuchRevision(long revision, ClientVisibleState state) {
        if (revision > 0 && revision <= state.revision()) {
            return Problem.notFound("Revision " + revision + " has nothing that the token of this node covers");
        }
        return Problem.notFound(revision == 0 ? "Revision 0 is the empty store, and has no changes"
                : "There is no revision " + revision + " yet. The newest is " + state.revision());
    }

    /** @param next null on the last page */
    private record Listing(List<Entry> entries, @Nullable String next) {
    }

    /** If the oldest revisions are dropped between two requests, they are missing from the last page. */
    private Listing page(ApiCall call, Stream<Entry> newestFirst, int limit) {
        List<Entry> list = new ArrayList<>();
        long bytes = 0;
        for (Entry entry : newestFirst.limit(limit + 1).toList()) {
            if (list.size() == limit || bytes > PropertyViews.PAGE_BYTES) {
                return new Listing(list, new PageCursor(list.getLast().revision.revision(), "").toString());
            }
            call.memory().add(entry.memoryBytes());
            list.add(entry);
            bytes += entry.proposal == null ? 0 : entry.proposal.names().stream().mapToLong(String::length).sum();
            bytes += PropertyViews.sizeBytes(entry.revision.changes(), client.hidden())
                    + entry.plans.stream().mapToLong(it -> PropertyViews.sizeBytes(it.plan(), client.hidden())).sum();
        }
        return new Listing(list, null);
    }

    /** Not a field of the revision, which is the same on all nodes. */
    private List<Long> tried(Listing page) {
        return page.entries.stream().map(Entry::revision).filter(client.fleet().pastTrials()::wasTried).map(Revision::revision)
                .toList();
    }

    /** In lists of revisions, the cursor has only the last revision of the previous page. */
    private static Stream<Revision> before(@Nullable PageCursor cursor, Stream<Revision> newestFirst) {
        return newestFirst.filter(it -> cursor == null || it.revision() < cursor.revision());
    }

    private RevisionView view(Entry entry, ClientVisibleState state) {
        Cause cause = state.causeOf(entry.revision.revision());
        return new RevisionView(PropertyViews.head(entry.revision, cause),
                PropertyViews.changes(entry.revision, cause, client.hidden()),
                cause.isPlanStep(), entry.proposal == null ? null : event(entry.proposal, entry.revision, cause),
                entry.plans.stream().map(it -> PropertyViews.event(it, client.hidden(), false, false)).toList());
    }

    private static RevisionView.ProposalEvent event(Proposal proposal, Revision revision, Cause cause) {
        String event = proposal.revision() == revision.revision() ? "proposed" : PropertyViews.outcome(cause).orElse("removed");
        return new RevisionView.ProposalEvent(proposal.revision(), proposal.by(), event,
                proposal.names().stream().distinct().toList());
    }

    /** A revision, what it has done to plans, and the proposal that it has made or ended. */
    private record Entry(Revision revision, List<PlanEvent> plans, @Nullable Proposal proposal) {
        /** Only what concerns the selected names. */
        static Entry of(Revision whole, PropertySelection selection, Rights rights, ClientVisibleState state) {
            List<PropertyChange> changes = whole.changes().stream().filter(it -> selection.has(it.name())).toList();
            Proposal made = state.proposalMadeAt(whole.revision());
            Proposal proposal = made == null ? state.proposalEndedAt(whole.revision()) : made;
            boolean isBelow = proposal != null && proposal.names().stream().allMatch(selection::has);
            return new Entry(new Revision(whole.revision(), whole.by(), whole.at(), whole.comment(), changes), state
                    .planEvents(whole.revision()).stream().filter(it -> PlanOperations.isShown(it, selection, rights)).toList(),
                    isBelow ? proposal : null);
        }

        LongStream memoryBytes() {
            return LongStream.concat(MemoryEstimates.ofShown(revision.changes()),
                    plans.stream().mapToLong(it -> MemoryEstimates.ofShown(it.plan().name(), it.plan().value())));
        }

        boolean isIn(PropertySelection selection) {
            return selection.hasAllNames() || !revision.changes().isEmpty() || !plans.isEmpty();
        }
    }
}
