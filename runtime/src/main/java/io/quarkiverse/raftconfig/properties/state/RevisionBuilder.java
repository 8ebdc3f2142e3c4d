package io.quarkiverse.raftconfig.properties.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.Outcome;

/** Collects the changes of one new revision. Not thread-safe. */
final class RevisionBuilder {
    private final long revision;
    private final String by;
    private final Instant at;
    private final @Nullable String comment;
    private final List<PropertyChange> changes = new ArrayList<>();
    private PropertyTable table;

    /**
     * @param table before the changes
     * @param atMillis the time that the new revision shows
     */
    RevisionBuilder(PropertyTable table, String by, long atMillis, @Nullable String comment) {
        this.table = table;
        this.revision = table.revision() + 1;
        this.by = by;
        this.at = Instant.ofEpochMilli(atMillis);
        this.comment = comment;
    }

    /** Sets a property, or removes it if {@code value} is null. Part of the format. */
    Outcome.Result set(String name, @Nullable String value) {
        Property before = table.byName().get(name);
        Property after = value == null ? null
                : new Property(name, value, revision, before == null ? revision : before.createdRevision(),
                        before == null ? 1 : before.version() + 1, by, at, comment);
        if (before != null || after != null) {
            table = table.with(revision, name, after);
            changes.add(new PropertyChange(name, before, after));
        }
        return new Outcome.Result(name, after, before != null);
    }

    boolean hasChanged() {
        return !changes.isEmpty();
    }

    /** The properties after the changes. */
    PropertyTable table() {
        return table;
    }

    Revision revision() {
        return new Revision(revision, by, at, comment, changes);
    }
}
