package io.quarkiverse.raftconfig.writes.model;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Cause.Detail;
import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * Where an imported file comes from. The cause of the import names the source, and the state keeps that cause while a property
 * is from that revision. Such a property has the <em>mark</em> of the source. So the store knows which values are those of the
 * source, however short its history is (docs/design/imports.md).
 *
 * @param name the same for all versions of the file, without blanks
 * @param commit the version of the file, without blanks; null if unknown
 * @param prefix of the properties that the file is about; empty for all
 * @param ownPrefix the same for the own properties of an embedded store, if the file is about these too; otherwise null
 * @param exportedAt the revision at which the file was exported, so that it has the changes up to there; 0 if it is no export
 * @param onlyAdds whether its caller only wants to add what the application does not get from the store yet
 */
public record ImportSource(String name, @Nullable String commit, String prefix, @Nullable String ownPrefix, long exportedAt,
        boolean onlyAdds) {

    public ImportSource(String name, @Nullable String commit, String prefix, long exportedAt, boolean onlyAdds) {
        this(name, commit, prefix, null, exportedAt, onlyAdds);
    }

    /** What all names begin with that it {@link #covers}. */
    public String commonPrefix() {
        return ownPrefix == null ? prefix : "";
    }

    /** @param count how many properties the source has after the import */
    public Cause cause(int count) {
        return Cause.of(Cause.Kind.IMPORT).with(Detail.SOURCE, name).with(Detail.COMMIT, commit).with(Detail.COUNT, count);
    }

    /** Below the feature level that stores causes, the cause is derived from this comment. So its form must stay. */
    public String comment(int count, @Nullable String why) {
        return "imported from " + name + (commit == null ? "" : " at " + commit) + " (" + count
                + (count == 1 ? " property)" : " properties)") + (why == null || why.isBlank() ? "" : ": " + why);
    }

    public boolean hasMarked(Cause operation) {
        return name.equals(operation.text(Detail.SOURCE));
    }

    public boolean isMarkOfOther(Cause operation) {
        return operation.text(Detail.SOURCE) != null && !hasMarked(operation);
    }

    public boolean covers(String property) {
        return ParsedName.isBelow(prefix, property) || (ownPrefix != null && ParsedName.isBelow(ownPrefix, property));
    }
}
