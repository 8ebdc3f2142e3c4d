package io.quarkiverse.raftconfig.sim;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

/** Runs one seed after another, on all processors, until one fails. */
final class SeedSearch {
    private static final int LISTED_SEEDS_MAX = 5;

    private final PrimitiveIterator.OfLong remaining;
    private final long startNanos = System.nanoTime();
    private final Map<Scene, Long> scenes = new EnumMap<>(Scene.class);
    private final Map<Scene, SortedSet<Long>> firstSeeds = new EnumMap<>(Scene.class);
    private long seeds;
    private long events;
    private long virtualMicros;
    private long operations;
    private long tooHard;
    private long failedSeed = Long.MAX_VALUE;

    private SeedSearch(LongStream seeds) {
        this.remaining = seeds.iterator();
    }

    static SeedSearch run(LongStream seeds) {
        SeedSearch search = new SeedSearch(seeds);
        Thread[] threads = new Thread[Runtime.getRuntime().availableProcessors()];
        for (int i = 0; i < threads.length; i++) {
            threads[i] = new Thread(search::work, "seeds " + i);
            threads[i].start();
        }
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while seeds are run", e);
            }
        }
        return search;
    }

    /** Each seed that is taken is run, so that the first one that fails is the same however many threads there are. */
    private void work() {
        for (Long seed = next(); seed != null; seed = next()) {
            try {
                passed(seed, SimulationRun.run(seed, fault -> true, new Trace(false)));
            } catch (Violation violation) {
                failed(seed);
            }
        }
    }

    private synchronized @Nullable Long next() {
        return hasFailed() || !remaining.hasNext() ? null : remaining.next();
    }

    private synchronized boolean hasFailed() {
        return failedSeed != Long.MAX_VALUE;
    }

    private synchronized void failed(long seed) {
        failedSeed = Math.min(failedSeed, seed);
    }

    private synchronized void passed(long seed, Simulation.Result result) {
        seeds++;
        events += result.events();
        virtualMicros += result.virtualMicros();
        operations += result.operations();
        tooHard += result.checked() ? 0 : 1;
        result.scenes().forEach((scene, count) -> scenes.merge(scene, (long) count, Long::sum));
        for (Scene scene : result.scenes().keySet()) {
            SortedSet<Long> first = firstSeeds.computeIfAbsent(scene, _ -> new TreeSet<>());
            first.add(seed);
            if (first.size() > LISTED_SEEDS_MAX) {
                first.remove(first.last());
            }
        }
    }

    synchronized long seeds() {
        return seeds;
    }

    /** How many seeds ended with a history that was too hard to check. */
    synchronized long tooHard() {
        return tooHard;
    }

    /** The first failing seed, reduced and in words; null if none has failed. */
    synchronized @Nullable String failure() {
        return hasFailed() ? Replay.of(failedSeed).report() : null;
    }

    synchronized Set<Scene> unseen() {
        Set<Scene> unseen = EnumSet.allOf(Scene.class);
        unseen.removeAll(scenes.keySet());
        return unseen;
    }

    synchronized String report() {
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        StringBuilder text = new StringBuilder(String.format(Locale.ROOT,
                "simulation: %,d seeds, %,d events, %,.0f events/s, %,.0f times as fast as time, %,d operations of clients, "
                        + "%d histories too hard to judge%n",
                seeds, events, events / seconds, virtualMicros / 1e6 / seconds, operations, tooHard));
        scenes.forEach((scene, count) -> text.append(
                String.format(Locale.ROOT, "  %,12d %-30s first seeds: %s%n", count, scene, firstSeeds.get(scene))));
        return text.toString();
    }
}
