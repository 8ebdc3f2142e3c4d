package io.quarkiverse.raftconfig.rest.stream;

import java.util.List;
import java.util.regex.Pattern;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Selection;
import io.quarkiverse.raftconfig.rest.http.Call;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.http.WatchTimes;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.Watch;
import io.quarkiverse.raftconfig.writes.client.WatchStart;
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
    private final WatchTimes times;
    private final NameRules rules;
    private final EventEncoder encoder;

    public WatchReads(Responses responses, ConfigClient client, WatchTimes times) {
        this.responses = responses;
        this.client = client;
        this.times = times;
        this.rules = client.validator().names();
        this.encoder = new EventEncoder(rules);
    }

    public Uni<ResponseBuilder> watch(Call call) {
        MediaTypes.accepted(call.headers(), MediaTypes.EVENTS);
        String prefix = call.storedPrefix();
        Long from = call.revision("from");
        Long lastEventId = call.checks().revision("lastEventId", call.header("Last-Event-ID"));
        String clusterId = call.checks().matching(CLUSTER_ID, "clusterId", call.get("clusterId"),
                "must be the id of a cluster");
        ReadOptions options = call.readOptions();
        Selection selection = Caller.of(call).select(prefix);
        if (call.context().request().method().equals(HttpMethod.HEAD)) {
            return Uni.createFrom().item(Response.ok().type(MediaTypes.EVENTS));
        }
        // An EventSource that reconnects sends both: the original URL with from, and the id of its last event.
        Long after = lastEventId == null ? from : lastEventId;
        return stream(Caller.of(call), selection, after == null ? WatchStart.withSnapshot(prefix, options)
                : WatchStart.after(after, prefix, options).in(clusterId == null ? "" : clusterId), call.context());
    }

    /** Completes at the end of the stream; Quarkus REST then ends the response. Fails if the watch can't start. */
    private Uni<ResponseBuilder> stream(Caller caller, Selection selection, WatchStart start, RoutingContext request) {
        Watch watch = client.open(start);
        Context context = request.vertx().getOrCreateContext();
        EventStream stream = new EventStream(request, context, watch, selection, encoder, rules, times,
                caller.credentialsExpireAtSeconds());
        request.addEndHandler(ended -> stream.closed());
        return Uni.createFrom().completionStage(watch::begin).emitOn(task -> context.runOnContext(on -> task.run()))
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
