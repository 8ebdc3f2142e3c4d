package io.quarkiverse.raftconfig.rest.properties;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

import jakarta.ws.rs.core.Response;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.writes.TrialResult;
import io.quarkiverse.raftconfig.api.writes.TrialView;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.fleet.trials.host.CoordinatedTrial;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.writes.model.TrialBeforeWrite;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;

/**
 * The trial of one write. It ends if the client disconnects. If the client accepts events, it gets one for each step, and the
 * response as the last one.
 */
public final class TrialReport {
    private static final String KEY = TrialReport.class.getName();
    /** Proxies close connections that are silent for a minute or less. */
    private static final long SILENCE_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    private final TrialBeforeWrite trial;
    private final RoutingContext request;
    private final Context context;
    private final boolean sendsEvents;
    private volatile CoordinatedTrial.@Nullable Progress last;
    private @Nullable TrialView sent;
    private long sentNanos;

    /** @param sendsEvents whether the client accepts them */
    TrialReport(Duration duration, TrialParameters parameters, RoutingContext request, boolean sendsEvents) {
        this.trial = new TrialBeforeWrite(duration, parameters.leftOut(), parameters.acceptsUnjudged(), parameters.accepted(),
                this::progressed);
        this.request = request;
        this.context = request.vertx().getOrCreateContext();
        this.sendsEvents = sendsEvents;
        request.put(KEY, this);
        // A large request comes here on a worker thread, and its client may have left meanwhile.
        context.runOnContext(on -> {
            try {
                request.addEndHandler(ended -> trial.takeBack());
            } catch (IllegalStateException _) {
                // The request was rejected at once. Another thread may end its response, so asking first would not help.
                trial.takeBack();
            }
            if (request.response().closed()) {
                trial.takeBack();
            }
        });
    }

    TrialBeforeWrite trial() {
        return trial;
    }

    private void progressed(CoordinatedTrial.Progress now) {
        last = now;
        if (sendsEvents) {
            context.runOnContext(on -> send(view(now)));
        }
    }

    private void send(TrialView step) {
        long now = System.nanoTime();
        HttpServerResponse response = request.response();
        if (!response.ended() && !response.closed() && (!step.equals(sent) || now - sentNanos > SILENCE_NANOS_MAX)) {
            if (!response.headWritten()) {
                response.setChunked(true).putHeader("Content-Type", "text/event-stream").putHeader("Cache-Control", "no-store")
                        // Otherwise nginx would buffer events.
                        .putHeader("X-Accel-Buffering", "no");
            }
            sent = step;
            sentNanos = now;
            response.write(Buffer.buffer("event: step\ndata: ").appendBytes(Json.bytes(step)).appendString("\n\n"));
        }
    }

    /** How far the trial is, and what the instances say. */
    private static TrialView view(CoordinatedTrial.Progress now) {
        TrialTally tally = now.tally();
        List<TrialView.Instance> instances = tally.results().stream()
                .map(it -> new TrialView.Instance(it.instance(), it.application(), it.vote().name().toLowerCase(Locale.ROOT),
                        it.text()))
                .toList();
        return new TrialView(now.step().name().toLowerCase(Locale.ROOT), tally.open(), tally.fine(), tally.objected(),
                tally.lost(),
                tally.skipped(), tally.evidence().observing(), now.leftMillis() / 1_000,
                now.step() == FeedFrame.Step.CALL ? null : comparison(tally), instances);
    }

    private static TrialView.Comparison comparison(TrialTally tally) {
        TrialEvidence evidence = tally.evidence();
        // An open instance may only be late.
        long uncounted = Math.max(0, tally.fine() + tally.objected() - evidence.instances());
        return new TrialView.Comparison(evidence.routes(), evidence.conclusive() == 0, uncounted, period(evidence.before()),
                period(evidence.during()));
    }

    private static TrialView.Period period(TrialEvidence.Period period) {
        return new TrialView.Period(period.requests(), period.failed(), period.refused(), period.slow(), period.errors(),
                period.errorSeconds());
    }

    /** Who has tried the values, and what has judged. Null if no application declares them, so that nobody has tried them. */
    @Nullable
    TrialView result() {
        CoordinatedTrial.Progress progress = last;
        return progress == null || progress.step() == FeedFrame.Step.CALL ? null : view(progress);
    }

    /** The response of a request: as the last event, if there were others. Called on any thread. */
    public static Uni<Response> finish(RoutingContext request, Response response) {
        TrialReport report = request.get(KEY);
        if (report == null || !report.sendsEvents) {
            return Uni.createFrom().item(response);
        }
        return Uni.createFrom().emitter(emitter -> report.context.runOnContext(on -> {
            HttpServerResponse to = request.response();
            if (to.headWritten() && !to.closed()) {
                to.write(Buffer.buffer("event: result\ndata: ")
                        .appendBytes(Json.bytes(new TrialResult(response.getStatus(), response.getEntity())))
                        .appendString("\n\n"));
                emitter.complete(Response.ok().build());
            } else {
                emitter.complete(response);
            }
        }));
    }
}
