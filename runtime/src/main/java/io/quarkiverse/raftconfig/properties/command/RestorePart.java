package io.quarkiverse.raftconfig.properties.command;

/**
 * A command with one part of a backup that is restored into an empty state. Readers see nothing of it until the last part is
 * applied. The parts are small, so they don't delay other log entries.
 * <p>
 * The parts of a restore are applied in order. A repeated part changes nothing. The first part of another restore replaces all.
 */
public final class RestorePart implements Command {
    /** The bytes in each part, except the last. */
    public static final int BYTES = 256 << 10;

    public final String restore;
    public final int number;
    public final int parts;
    public final int properties;
    public final long stateBytes;
    /** Must not be modified. */
    public final byte[] bytes;

    /**
     * @param number of this part, from 0
     * @param stateBytes of them, as {@code PublishedState.sizeBytes} counts
     * @param bytes of the image; not copied
     */
    public RestorePart(String restore, int number, int parts, int properties, long stateBytes, byte[] bytes) {
        if (number < 0 || number >= parts || properties < 0 || stateBytes < 0) {
            throw new IllegalArgumentException("part " + number + " of " + parts + " with " + properties + " properties of "
                    + stateBytes + " bytes");
        }
        this.restore = restore;
        this.number = number;
        this.parts = parts;
        this.properties = properties;
        this.stateBytes = stateBytes;
        this.bytes = bytes;
    }

    public boolean isLast() {
        return number == parts - 1;
    }

    /** Without the bytes: they hold values. */
    @Override
    public String toString() {
        return "RestorePart[" + number + " of " + parts + ", " + bytes.length + " bytes]";
    }
}
