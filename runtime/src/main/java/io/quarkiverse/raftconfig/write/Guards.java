package io.quarkiverse.raftconfig.write;

/**
 * What an import must not do, as its caller demands. Nobody may look at the changes before a pipeline makes them.
 *
 * @param removalsMax how many properties it may remove
 */
public record Guards(long removalsMax) {
    public static final Guards NONE = new Guards(Long.MAX_VALUE);
}
