package io.quarkiverse.raftconfig.writes;

import org.jspecify.annotations.Nullable;

/**
 * What an import must not do, as its caller demands. A pipeline makes its changes without anybody looking at them.
 *
 * @param removalsMax how many properties it may remove
 * @param rejectsUnused whether the application must use each name that gets a new value
 * @param source rejects the import if it overwrites changes that are not from this source; null allows that
 */
public record ImportSafeguards(long removalsMax, boolean rejectsUnused, @Nullable ImportSource source) {
    public static final ImportSafeguards NONE = new ImportSafeguards(Long.MAX_VALUE, false, null);
}
