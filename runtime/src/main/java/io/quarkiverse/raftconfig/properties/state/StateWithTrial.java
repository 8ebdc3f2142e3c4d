package io.quarkiverse.raftconfig.properties.state;

import java.util.List;
import java.util.NavigableMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;

/**
 * The state that the application reads: a {@link DecryptedState}, overlaid with the values of a trial ({@link TrialOverlay}) if
 * one is running.
 */
public final class StateWithTrial implements ApplicationState {
    private final DecryptedState committed;
    private final @Nullable HypotheticalState tried;
    private final Version version;

    /**
     * Distinguishes the states of one process, without keeping them in memory.
     *
     * @param replaced how often the values were replaced other than by a revision: by a repair, or when a trial began or ended
     * @param lastApplied as {@link PublishedState#lastApplied}
     * @param namesRevision as {@link PublishedState#namesRevision}
     */
    public record Version(int replaced, long lastApplied, long namesRevision) {
        public boolean isBefore(Version other) {
            return replaced == other.replaced ? lastApplied < other.lastApplied : replaced < other.replaced;
        }

        public boolean hasNamesOf(Version other) {
            return replaced == other.replaced && namesRevision == other.namesRevision;
        }
    }

    /**
     * @param tried {@code committed} with the values of a trial; null for none
     * @param trialChanges how often a trial has begun or ended
     */
    StateWithTrial(DecryptedState committed, @Nullable HypotheticalState tried, int trialChanges) {
        PublishedState stored = committed.stored;
        this.committed = committed;
        this.tried = tried;
        this.version = new Version(stored.repairs() + trialChanges, stored.lastApplied(), stored.namesRevision());
    }

    /** Without the values of a trial. */
    public DecryptedState committed() {
        return committed;
    }

    /** The same properties, to keep or to check: without the history. */
    public HypotheticalState hypothetical() {
        return tried == null ? committed.after(List.of()) : tried;
    }

    public boolean hasTrial() {
        return tried != null;
    }

    public Version version() {
        return version;
    }

    public long revision() {
        return committed.revision();
    }

    @Override
    public NavigableMap<String, Property> properties() {
        return tried == null ? committed.shown() : tried.properties();
    }

    @Override
    public @Nullable Property find(String name) {
        return tried == null ? committed.findShown(name) : tried.find(name);
    }

    /** Whether the application sees a value of {@code name} that is not stored. */
    public boolean isTried(String name) {
        Property shown = find(name);
        return shown != null && !shown.equals(committed.findShown(name));
    }
}
