package io.quarkiverse.raftconfig.writes.model;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What an import must not do, as its caller demands. A pipeline makes its changes without anybody looking at them.
 *
 * @param removalsMax how many properties it may remove
 * @param source rejects the import if it overwrites changes that are not from this source; null allows that
 * @param protectsOverrides whether it must not replace a value that somebody has overridden for a deployment
 * @param overrides such values that were found before the write, so that one rejection lists all drift
 */
public record ImportSafeguards(long removalsMax, @Nullable ImportSource source, boolean protectsOverrides,
        List<ImportDrift> overrides) {

    public static final ImportSafeguards NONE = new ImportSafeguards(Long.MAX_VALUE, null, false, List.of());

    public ImportSafeguards withOverrides(List<ImportDrift> found) {
        return new ImportSafeguards(removalsMax, source, protectsOverrides, found);
    }
}
