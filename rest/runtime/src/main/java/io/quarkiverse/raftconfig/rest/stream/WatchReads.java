package io.quarkiverse.raftconfig.rest.stream;

import java.util.List;
import java.util.regex.Pattern;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.NamespaceAccess;
import io.quarkiverse.raftconfig.rest.access.PropertySelection;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.http.StreamIntervals;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.quarkiverse.raftconfig.writes.client.WatchCursor;
import io.quarkiverse.raftconfig.writes.client.WatchParameters;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;

/**
 * Watches properties, with server-sent events. It does not use the events of Quarkus REST, because these need a write for each
 * event and client, and do not allow headers and media types per response.
 */
public final class WatchReads {
    private static final Pattern CLUSTER_ID = Pattern.compile("[0-9a-f]{32}");

    private final Responses responses;
    private final ConfigClient client;
    private final StreamIntervals intervals;

    private final EventEncoder encoder;

    public WatchReads(Responses responses, ConfigClient client, StreamIntervals intervals) {
        this.responses = responses;
        this.client = client;
        this.intervals = intervals;
        this.encoder = new EventEncoder(client::hidden);
    }

    public Uni<ResponseBuilder> watch(ApiCall call) {
        MediaTypes.accepted(call.headers(), MediaTypes.EVENTS);
        String prefix = call.storedPrefix();
        Long from = call.revision("from");
        Long lastEventId = call.checks().revision("lastEventId", call.header("Last-Event-ID"));
        String clusterId = call.checks().matching(CLUSTER_ID, "clusterId", call.get("clusterId"),
                "must be the id of a cluster");
        ReadOptions options = call.readOptions();
        PropertySelection selection = new NamespaceAccess(call, client).select(prefix);
        if (call.context().request().method().equals(HttpMethod.HEAD)) {
            return Uni.createFrom().item(Response.ok().type(MediaTypes.EVENTS));
        }
        // An EventSource that reconnects sends both: the original URL with from, and the id of its last event.
        Long after = lastEventId == null ? from : lastEventId;
        return stream(Caller.of(call), selection, after == null ? WatchParameters.withSnapshot(selection.prefix(), options)
                : WatchParameters.after(after, selection.prefix(), options).in(clusterId == null ? "" : clusterId),
                call.context());
    }

    /** Completes at the end of the stream; Quarkus REST then ends the response. Fails if the watch can't start. */
    private Uni<ResponseBuilder> stream(Caller caller, PropertySelection selection, WatchParameters parameters,
            RoutingContext request) {
        WatchCursor watch = client.open(parameters.ofOwners(selection.owners()), caller.accountFor(selection.prefix()));
        Context context = request.vertx().getOrCreateContext();
        EventStream stream = new EventStream(request, context, watch, selection, encoder, intervals,
                caller.credentialsExpireAtSeconds());
        request.addEndHandler(ended -> stream.closed());
        return Uni.createFrom().completionStage(watch::begin)
                .plug(ResultDelivery.on(task -> context.runOnContext(on -> task.run())))
                .onFailure().invoke(watch::close)
                .flatMap(begun -> {
                    if (request.response().closed()) {
                        // The client disconnected before the end handler was registered.
                        stream.closed();
                        return Uni.createFrom().item(Response.ok());
                    }
                    putHead(request.response());
                    return Uni.createFrom().completionStage(stream.begin()).map(ended -> Response.ok());
                });
    }

    private void putHead(HttpServerResponse response) {
        Response head = responses.withHeaders(Response.ok().type(MediaTypes.EVENTS));
        head.getStringHeaders().forEach((String name, List<String> values) -> response.putHeader(name, values));
        // Otherwise nginx would buffer events.
        response.putHeader("X-Accel-Buffering", "no");
    }
}
