package io.quarkiverse.raftconfig.rest.properties;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;
import jakarta.ws.rs.core.UriBuilder;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.api.properties.PropertyPage;
import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.NamespaceAccess;
import io.quarkiverse.raftconfig.rest.access.PropertySelection;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.ETags;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.PageCursor;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.smallrye.mutiny.Uni;

/** Reads properties: a list in pages, or one by name. */
public final class PropertyReads {
    private final ConfigClient client;

    public PropertyReads(ConfigClient client) {
        this.client = client;
    }

    public Uni<ResponseBuilder> list(ApiCall call) {
        String prefix = call.storedPrefix();
        int limit = call.limit();
        PageCursor cursor = call.cursor();
        Long revision = call.revision("revision");
        NamespaceAccess namespace = new NamespaceAccess(call, client);
        PropertySelection selection = namespace.select(prefix);
        ReadOptions options = call.readOptions();
        // The cursor may be from another node, and this one may not have its revision yet.
        Uni<ClientVisibleState> read = cursor == null ? read(call, options, revision)
                : read(call, ReadOptions.LOCAL.withMinRevision(cursor.revision()).withTimeout(options.timeout()),
                        cursor.revision());
        return read.flatMap(state -> {
            ConfigTable table = cursor == null ? at(revision, selection.narrow(state))
                    : selection.narrow(state).at(cursor.revision());
            Predicate<String> isHidden = namespace.hidden(state, table.revision());
            return page(call, prefix, limit, table, table.after(selection.prefix(), cursor == null ? null : cursor.after())
                    .filter(it -> selection.has(it.name()) && !isHidden.test(it.name())));
        });
    }

    /** The properties of an earlier {@code revision} are computed from the history, so that continues on a worker thread. */
    private Uni<ClientVisibleState> read(ApiCall call, ReadOptions options, @Nullable Long revision) {
        return revision == null ? client.read(options)
                : client.read(options).plug(ResultDelivery.on(call.memory().workers()));
    }

    public Uni<ResponseBuilder> get(ApiCall call, String name) {
        Caller.of(call).requireRead(name);
        MediaType type = MediaTypes.accepted(call.headers(), MediaTypes.JSON, MediaTypes.TEXT);
        call.checks().name("name", name);
        Long revision = call.revision("revision");
        return read(call, call.readOptions(), revision).map(state -> {
            String stored = new NamespaceAccess(call, client).stored(name, state,
                    revision == null ? state.revision() : revision);
            return found(stored, at(revision, state.narrowedTo(stored)), type, call.headers());
        });
    }

    /** @param named null for the newest revision */
    public static ConfigTable at(@Nullable Long named, ClientVisibleState state) {
        long revision = named == null ? state.revision() : named;
        if (revision > state.revision()) {
            throw HistoryReads.noSuchRevision(revision, state);
        }
        return state.at(revision);
    }

    private Uni<ResponseBuilder> page(ApiCall call, String prefix, int limit, ConfigTable table, Stream<Property> listed) {
        if (ETags.name(call.headers().getRequestHeader("If-None-Match"), table.revision(), 0)) {
            return Uni.createFrom().item(Response.notModified().header("ETag", ETags.of(table.revision())));
        }
        List<Property> properties = listed.limit(limit + 1L).toList();
        // Without a look at each character, because this is the event loop.
        long length = properties.stream().mapToLong(it -> it.value().length()).sum();
        return call.memory().compute(MemoryEstimates.ofPage(properties.size(), length),
                () -> page(call, prefix, limit, table, properties));
    }

    /** @param properties one more than {@code limit} if there is a next page */
    private ResponseBuilder page(ApiCall call, String prefix, int limit, ConfigTable table, List<Property> properties) {
        List<PropertyView> list = new ArrayList<>();
        // What is planned is shown with its property.
        Map<String, PlannedChange> plans = new HashMap<>();
        client.state().plans().forEach(it -> plans.put(it.name(), it));
        Map<String, Long> proposals = new HashMap<>();
        client.state().proposals()
                .forEach(proposal -> proposal.names().forEach(it -> proposals.putIfAbsent(it, proposal.revision())));
        long bytes = 0;
        for (Property property : properties) {
            if (list.size() == limit || bytes > PropertyViews.PAGE_BYTES) {
                break;
            }
            PlannedChange planned = plans.get(property.name());
            list.add(PropertyViews.stored(property, client.state(), client.hidden()).with(proposals.get(property.name()),
                    planned == null ? null : PropertyViews.planned(planned, client.hidden())));
            bytes += PropertyViews.sizeBytes(property, client.hidden());
        }
        String next = properties.size() == list.size() ? null
                : new PageCursor(table.revision(), list.getLast().name()).toString();
        return Responses.ok(new PropertyPage(table.revision(), list, next)).header("ETag", ETags.of(table.revision()))
                .header("Link", next == null ? null : link(call, prefix, limit, next));
    }

    /** The header {@code Link}, for the next page. */
    public static String link(ApiCall call, String prefix, int limit, String next) {
        UriBuilder link = UriBuilder.fromPath(call.path()).queryParam("limit", limit).queryParam("after", next);
        return "<" + (prefix.isEmpty() ? link.build() : link.queryParam("prefix", "{prefix}").build(prefix))
                + ">; rel=\"next\"";
    }

    private ResponseBuilder found(String name, ConfigTable table, MediaType type, HttpHeaders headers) {
        Property property = table.get(name)
                .orElseThrow(() -> Problem.notFound("There is no property " + name));
        int representation = type.equals(MediaTypes.JSON) ? 0 : 1;
        String etag = ETags.of(property.revision(), representation);
        if (ETags.name(headers.getRequestHeader("If-None-Match"), property.revision(), representation)) {
            return Response.notModified().header("ETag", etag);
        } else if (type.equals(MediaTypes.JSON)) {
            return Responses.ok(PropertyViews.stored(property, client.state(), client.hidden())).header("ETag", etag);
        } else if (client.hidden().include(property)) {
            throw Problem.notAcceptable("application/json, without the value: " + name + " is secret");
        }
        return Response.ok(property.value(), "text/plain;charset=UTF-8").header("ETag", etag);
    }
}
