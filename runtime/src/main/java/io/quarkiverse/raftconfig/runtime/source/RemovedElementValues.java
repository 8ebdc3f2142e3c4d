package io.quarkiverse.raftconfig.runtime.source;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;

/**
 * The last values of removed elements of lists and maps (ADR 0063). SmallRye Config caches the names of elements, and updates
 * them a moment after a change; a name without a value would fail the read of the whole list.
 *
 * <pre>
 * tags[1] is removed     names updated              keptNanos later
 * the last value         the last value, for        no value
 *                        reads that began before
 * </pre>
 *
 * Its ordinal is the lowest, so it is asked only for names that no other source has, and a list in another form wins.
 */
final class RemovedElementValues implements ConfigSource {

    private final Function<Property, String> shown;
    private final CollectionSyntax syntax;
    private final Supplier<StateWithTrial> state;
    private final BooleanSupplier areNeeded;
    private final long keptNanos;
    private final Map<String, Removed> removed = new ConcurrentHashMap<>();
    /** The properties whose names SmallRye Config has cached or is about to cache, as they were then. */
    private volatile Map<String, Property> listed;

    private record Removed(Property last, long untilNanos) {
        boolean isKept(long nowNanos) {
            return nowNanos - untilNanos < 0;
        }
    }

    /**
     * @param shown returns the value as the application sees it
     * @param areNeeded whether the names that are cached may differ from those that the calling thread sees
     */
    RemovedElementValues(Function<Property, String> shown, CollectionSyntax syntax, Supplier<StateWithTrial> state,
            BooleanSupplier areNeeded,
            Map<String, Property> listed, TimeLimits limits) {
        this.shown = shown;
        this.syntax = syntax;
        this.state = state;
        this.areNeeded = areNeeded;
        this.listed = listed;
        this.keptNanos = TimeUnit.SECONDS.toNanos(limits.listReadSeconds());
    }

    /**
     * Called by one thread at a time.
     *
     * @param cacheNames makes SmallRye Config cache the names of {@code now}
     */
    void updateNames(Map<String, Property> now, Runnable cacheNames) {
        // A reader may find a new name as soon as it is cached, and a later write may have removed it already.
        Map<String, Property> oldAndNew = new HashMap<>(listed);
        oldAndNew.putAll(now);
        listed = oldAndNew;
        cacheNames.run();

        long nanos = System.nanoTime();
        removed.values().removeIf(it -> !it.isKept(nanos));
        listed.forEach((name, last) -> {
            if (!now.containsKey(name)) {
                removed.put(name, new Removed(last, nanos + keptNanos));
            }
        });
        listed = now;
    }

    @Override
    public @Nullable String getValue(String name) {
        Property last = listed.get(name);
        boolean isListed = last != null;
        if (last == null) {
            Removed removal = removed.get(name);
            last = removal != null && removal.isKept(System.nanoTime()) ? removal.last : null;
        }
        if (last == null || !areNeeded.getAsBoolean()) {
            return null;
        }
        // An injected map prefers its whole, so the former one must not outlive the names.
        boolean isFormerWhole = (isListed || !syntax.maps().test(name)) && hasElementsNow(name);
        return isFormerWhole || syntax.isElement(name) ? shown.apply(last) : null;
    }

    /** Then {@code name} was the whole of a list or map, and its elements win as soon as their names are cached. */
    private boolean hasElementsNow(String name) {
        return syntax.newestElement(name, state.get()) != null;
    }

    @Override
    public Set<String> getPropertyNames() {
        return Set.of();
    }

    @Override
    public String getName() {
        return RaftConfigSource.NAME + " (last values)";
    }

    @Override
    public int getOrdinal() {
        return Integer.MIN_VALUE;
    }
}
