package io.quarkiverse.raftconfig.it.combinations;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.WriteResult;
import io.quarkiverse.raftconfig.it.combinations.Combination.Api;
import io.quarkiverse.raftconfig.it.combinations.Combination.Attempts;
import io.quarkiverse.raftconfig.it.combinations.Combination.Operation;
import io.quarkiverse.raftconfig.it.combinations.Combination.Pipeline;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.it.combinations.Combination.Timing;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.sim.VirtualTime;
import io.smallrye.mutiny.Uni;
import io.vertx.core.buffer.Buffer;

/** The write of a combination, as a client sends it. It is the same each time. */
final class Request {
    /** Until a later begin, and until an end. */
    private static final Duration WHILE = Duration.ofSeconds(15);
    static final Duration TRIAL = WriteOptions.TRIAL_MIN;
    private static final String ABSENT = "shop.absent";

    private final Combination write;
    private final long revision;
    private final long toRevision;
    private final Instant at;
    private final Instant until;

    /**
     * @param revision of the store now
     * @param toRevision at which the property had the new value
     */
    Request(Combination write, Instant now, long revision, long toRevision) {
        this.write = write;
        this.revision = revision;
        this.toRevision = toRevision;
        this.at = now.truncatedTo(ChronoUnit.SECONDS).plus(WHILE);
        this.until = at.plus(WHILE);
    }

    /** When the change is due, if the write is stored at this moment. */
    Instant begin(Instant stored) {
        return !write.timing().beginsLater() ? stored : write.timing() == Timing.AFTER_A_DURATION ? stored.plus(WHILE) : at;
    }

    /** As {@link #begin}. An end is a time in Java, and a duration over HTTP. */
    Instant end(Instant stored) {
        return write.api() == Api.JAVA ? until : begin(stored).plus(WHILE);
    }

    CompletableFuture<Answer> send(WiredNode to, VirtualTime time) {
        return write.api() == Api.HTTP ? overHttp(write.name().written).send(to.api(), time).answer()
                : Uni.createFrom().deferred(() -> inJava(to.store()))
                        .map(result -> answer(200, "{\"result\": " + result + "}"))
                        .onFailure(IllegalArgumentException.class).recoverWithItem(it -> answer(400, it.getMessage()))
                        .onFailure(Refused.class).recoverWithItem(it -> answer(422, it.getMessage()))
                        .subscribeAsCompletionStage();
    }

    private static Answer answer(int status, @Nullable String body) {
        return new Answer(status, Buffer.buffer(String.valueOf(body)));
    }

    /** The second person's request. */
    Exchange approval(long proposal) {
        return common(new Exchange("POST", "proposals/" + proposal + "/approval").by("ben"));
    }

    /** For a name of {@code orders}: with the parameter {@code application}, or else with the stored name. */
    Exchange ofApplication(boolean withParameter) {
        if (withParameter) {
            return overHttp(write.name().read()).query("application", "orders");
        }
        Exchange request = overHttp(write.name().written);
        return write.operation() == Operation.IMPORT && write.pipeline() != Pipeline.GUARDED
                ? request.query("prefix", "%orders.")
                : request;
    }

    private Exchange overHttp(String name) {
        String value = write.value().text;
        Exchange request = common(switch (write.operation()) {
            case PUT -> new Exchange("PUT", "properties/" + name).body("text/plain", value);
            case REMOVE -> new Exchange("DELETE", "properties/" + name);
            case PATCH -> new Exchange("PATCH", "properties").body("application/merge-patch+json",
                    "{\"" + name + "\": \"" + value + "\", \"" + (name.startsWith("%orders.") ? "%orders." : "") + ABSENT
                            + "\": null}");
            case IMPORT -> new Exchange("POST", "import").body("text/plain", name + "=" + value);
            case ROLLBACK -> new Exchange("POST", "rollbacks").body("application/json",
                    "{\"toRevision\": " + toRevision + ", \"prefix\": \"" + name + "\"}");
        });
        if (write.operation() == Operation.IMPORT) {
            request.header("If-Match", "\"" + revision + "\"");
            write.pipeline().parameters.forEach(request::query);
            if (write.pipeline() == Pipeline.GUARDED) {
                request.query("prefix", name);
            }
        } else if (write.name().isSecret()) {
            request.header("If-Match", "*");
        }
        if (write.timing().beginsLater()) {
            request.query("at", write.timing() == Timing.AFTER_A_DURATION ? text(WHILE) : at);
        }
        if (write.timing().ends()) {
            request.query("until", text(WHILE));
        }
        return write.safeguard() == Safeguard.TRIED ? request.query("trial", text(TRIAL)) : request;
    }

    private Exchange common(Exchange request) {
        // The HTTP API measures this in real time, of which a busy machine needs more.
        request.query("timeout", "60s");
        return write.attempts() == Attempts.RETRIED ? request.header("Idempotency-Key", "key") : request;
    }

    private static String text(Duration duration) {
        return duration.toSeconds() + "s";
    }

    /** The revision that the write has made or, for a removal, whether the property existed. */
    private Uni<?> inJava(ReactiveConfigStore store) {
        WriteOptions options = WriteOptions.DEFAULTS;
        options = write.attempts() == Attempts.RETRIED ? options.withIdempotencyKey("key") : options;
        options = write.timing().beginsLater() ? options.withAt(at) : options;
        options = write.timing().ends() ? options.withUntil(until) : options;
        options = write.safeguard() == Safeguard.TRIED ? options.withTrial(TRIAL) : options;
        String name = write.name().written;
        return switch (write.operation()) {
            case PUT -> store.put(name, write.value().text, options).map(Property::revision);
            case REMOVE -> store.delete(name, options);
            case PATCH -> store.apply(Changes.none().put(name, write.value().text).remove(ABSENT), options)
                    .map(WriteResult::revision);
            case ROLLBACK -> store.rollback(toRevision, name, options);
            case IMPORT -> throw new AssertionError("the Java API has no import");
        };
    }
}
