package io.quarkiverse.raftconfig.it.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * A change begins after the duration in {@code at}, once, and ends after that in {@code until}. Properties that one request
 * changes begin and end together, and a rollback to a plan brings it back with its times. A thread reads all planned
 * properties, and notices when something happens too early or too late.
 */
final class PlansPromise implements Promise, AutoCloseable {
    private static final String API = "/raft-config/v1/";
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Duration SOON = Duration.ofSeconds(90);
    /** For a busy machine. A wrong clock causes a difference of an hour, or that a value stays. */
    private static final Duration LATE = Duration.ofSeconds(20);
    /** If a read takes longer, there was no leader. */
    private static final Duration OUTAGE = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final SplittableRandom random;
    private final List<Planned> planned = new CopyOnWriteArrayList<>();
    private final Thread reader = new Thread(this::read, "reader of plans");
    private volatile boolean ended;
    private volatile @Nullable String broken;
    private volatile long outageNanos;
    private int sent;
    private int unknown;
    private int broughtBack;

    /**
     * Properties of their own, which exist only while the change lasts.
     *
     * @param at seconds until it begins; 0 for at once
     * @param until seconds until it ends; 0 for never
     * @param types of all changes to each of them in the end, the newest first
     * @param isKnown whether the request was answered
     * @param outageNanos the time without a leader until then
     */
    private record Planned(List<String> names, int at, int until, List<String> types, boolean isKnown, long sentNanos,
            long answeredNanos, long outageNanos) {
        long beginsAfterNanos() {
            return sentNanos + Duration.ofSeconds(at).toNanos();
        }

        long endsAfterNanos() {
            return until == 0 ? Long.MAX_VALUE : beginsAfterNanos() + Duration.ofSeconds(until).toNanos();
        }

        /** Of the whole plan, if all goes well. */
        long isOverNanos() {
            return answeredNanos + Duration.ofSeconds(at + until).toNanos();
        }
    }

    PlansPromise(Cluster cluster, long seed) {
        this.cluster = cluster;
        this.random = new SplittableRandom(seed);
        reader.start();
    }

    @Override
    public void use(Replica replica) {
        int at = random.nextInt(3) == 0 ? 0 : 1 + random.nextInt(8);
        int until = at > 0 && random.nextBoolean() ? 0 : 1 + random.nextInt(8);
        String prefix = "promised.plan-" + ++sent + ".";
        String query = "?timeout=2s" + (at == 0 ? "" : "&at=" + at + "s") + (until == 0 ? "" : "&until=" + until + "s");
        List<String> names = random.nextInt(3) == 0 ? List.of(prefix + "a", prefix + "b") : List.of(prefix + "a");
        boolean goesBack = names.size() == 1 && random.nextBoolean();

        long begun = System.nanoTime();
        Reply reply = names.size() == 1 ? ask(replica, "PUT", "properties/" + prefix + "a" + query, "text/plain", "1")
                : ask(replica, "PATCH", "properties" + query, "application/merge-patch+json",
                        "{\"%sa\": \"1\", \"%<sb\": \"1\"}".formatted(prefix));
        boolean isKnown = reply != null
                && (!goesBack || goBack(replica, prefix, at > 0, reply.json().path("revision").longValue()));
        long answered = System.nanoTime();
        unknown += isKnown ? 0 : 1;
        if (goesBack) {
            if (!isKnown || answered - begun > Duration.ofSeconds(at == 0 ? until : at).toNanos()) {
                return; // Any state is possible, or the time was over before the rollback.
            }
            broughtBack++;
        }
        List<String> types = new ArrayList<>(until == 0 ? List.of() : List.of("REMOVE"));
        types.addAll(at > 0 || !goesBack ? List.of("NEW") : List.of("UPDATE"));
        types.addAll(!goesBack ? List.of() : at > 0 ? List.of("REMOVE", "NEW") : List.of("UPDATE", "NEW"));
        planned.add(new Planned(names, at, until, types, isKnown, begun, answered, outageNanos));
    }

    /**
     * Replaces what was planned at {@code revision}, and brings it back.
     *
     * @param isAbsent whether the property does not exist before
     * @return whether both requests were answered
     */
    private static boolean goBack(Replica replica, String prefix, boolean isAbsent, long revision) {
        return ask(replica, "POST", "transactions?timeout=2s", "application/json", """
                {"compare": [{"name": "%sa", "absent": %s}], "success": [{"name": "%1$sa", "value": "2"}]}"""
                .formatted(prefix, isAbsent)) != null
                && ask(replica, "POST", "rollbacks?timeout=2s", "application/json", """
                        {"toRevision": %s, "prefix": "%s"}""".formatted(revision, prefix)) != null;
    }

    /** Null if the outcome is unknown. */
    private static @Nullable Reply ask(Replica replica, String method, String path, String type, String body) {
        try {
            Reply reply = replica.ask(PATIENCE, method, API + path, body, "Content-Type", type);
            assertThat(reply.status()).as(reply.body()).isIn(200, 201, 202, 503, 504);
            return reply.isSuccess() ? reply : null;
        } catch (UncheckedIOException noAnswer) {
            return null;
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only this thread writes it.
    private void read() {
        int turn = 0;
        long answered = System.nanoTime();
        while (!ended) {
            Replica replica = cluster.replicas().get(turn++ % cluster.replicas().size());
            long begun = System.nanoTime();
            try {
                Reply reply = replica.ask(PATIENCE, "GET", API + "properties?prefix=promised.&limit=1000&timeout=1s", null);
                if (reply.isSuccess()) {
                    long now = System.nanoTime();
                    outageNanos += now - answered > OUTAGE.toNanos() ? now - answered : 0;
                    answered = now;
                    compare(reply.json().path("properties").findValuesAsText("name"), begun, now);
                }
            } catch (UncheckedIOException down) {
                // Another one is next.
            }
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
    }

    /** @param names of the properties that were there at a time between these two */
    private void compare(List<String> names, long begunNanos, long nowNanos) {
        for (Planned plan : planned) {
            boolean isThere = names.containsAll(plan.names);
            long late = outageNanos - plan.outageNanos + LATE.toNanos();
            if (!isThere && plan.names.stream().anyMatch(names::contains)) {
                broken = plan + " has begun or ended in parts";
            } else if (isThere && nowNanos < plan.beginsAfterNanos() && begunNanos > plan.answeredNanos) {
                broken = plan + " has begun too early";
            } else if (!isThere && plan.isKnown && plan.at == 0 && nowNanos < plan.endsAfterNanos()
                    && begunNanos > plan.answeredNanos) {
                broken = plan + " has ended too early";
            } else if (isThere && plan.until > 0 && begunNanos > plan.isOverNanos() + late) {
                broken = plan + " has not ended";
            } else if (!isThere && plan.isKnown && plan.until == 0 && begunNanos > plan.isOverNanos() + late) {
                broken = plan + " has not begun";
            }
        }
    }

    /** After a stop of all replicas, the leader's clock decides how much is left. So only the result is checked. */
    @Override
    public void check(Cluster healed, boolean wereAllDown) {
        Replica replica = healed.awaitLeader(SOON);
        await().atMost(SOON).pollInterval(Duration.ofMillis(200))
                .until(() -> get(replica, "plans?prefix=promised.").path("plans").isEmpty());
        if (!wereAllDown) {
            assertThat(broken).isNull();
        }
        broken = null;
        for (Planned plan : planned) {
            List<Reply> histories = plan.names.stream()
                    .map(it -> replica.ask(PATIENCE, "GET", API + "properties/" + it + "/history", null)).toList();
            List<String> first = types(histories.getFirst());
            // A leader whose clock is ahead then finds that the end has passed, and drops the plan.
            boolean isDropped = wereAllDown && plan.at > 0 && plan.until > 0
                    && first.equals(plan.types.subList(2, plan.types.size()));
            List<String> expected = isDropped || (first.isEmpty() && !plan.isKnown) ? first : plan.types;
            // It has begun once, and ended once.
            assertThat(histories).as(plan.toString()).allSatisfy(it -> assertThat(types(it)).isEqualTo(expected));
            assertThat(histories.stream().map(it -> it.json().path("revisions").findValuesAsText("revision")).distinct())
                    .as("%s, together", plan).hasSize(1);
        }
        planned.clear();
    }

    private static List<String> types(Reply history) {
        return history.isSuccess() ? history.json().path("revisions").findValuesAsText("type") : List.of();
    }

    private static JsonNode get(Replica replica, String path) {
        return replica.ask(PATIENCE, "GET", API + path, null).json();
    }

    @Override
    public void close() {
        ended = true;
        try {
            reader.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String toString() {
        return sent + " plans, " + unknown + " with an unknown outcome, " + broughtBack + " brought back";
    }
}
