package io.quarkiverse.raftconfig.cluster.disk.mapdb;

/**
 * Decides when a volume is much larger than its content. MapDB records free space in chunks, and hardly ever reuses those
 * chunks. So a log of constant size grows by about sixteen bytes per entry, forever. That is why the volume is rewritten,
 * without its free space, when it is more than twice as large as the most that was in use.
 * <p>
 * The log needs that much again between two cuts, so a smaller volume would grow back at once.
 */
final class VolumeCompactionPolicy {
    /** Small enough to be ignored; a volume grows by whole slices. */
    private static final long SLACK_BYTES = 2L * VolumeImage.SLICE_BYTES;

    private long usedBytesMost;

    /** Called before a cut, when the log is longest. */
    void noteUsed(long bytes) {
        usedBytesMost = Math.max(usedBytesMost, bytes);
    }

    boolean isBeyondUse(long volumeBytes) {
        return volumeBytes > 2 * usedBytesMost + SLACK_BYTES;
    }

    /** The volume was rewritten: earlier needs no longer count. */
    void restart() {
        usedBytesMost = 0;
    }
}
