package io.quarkiverse.raftconfig.properties.state;

import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * A whole state in a file, which can be restored into another cluster. It has the properties with their metadata and secret
 * values, the history, and the remembered idempotency keys.
 *
 * Every version of the format ends with the checksum, so that a damaged file is not mistaken for one of a later version.
 *
 * @param clusterId the cluster that was backed up; empty if unknown
 * @param takenAtMillis by that node's clock, since 1970
 */
public record Backup(String clusterId, String nodeId, long revision, long takenAtMillis, PublishedState state) {

    private static final byte[] MAGIC = "RAFTCFBK".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;

    public static Backup of(PublishedState state, String clusterId, String nodeId, long takenAtMillis) {
        return new Backup(clusterId, nodeId, state.revision(), takenAtMillis, state);
    }

    /** The same backup, with a state that names these clusters as former ones. */
    public Backup with(FormerClusters formerClusters) {
        return new Backup(clusterId, nodeId, revision, takenAtMillis, state.with(formerClusters));
    }

    public byte[] toBytes() {
        byte[] content = StateWriter
                .toBytes(out -> out.plain(MAGIC).u8(VERSION).string(clusterId).string(nodeId).number(revision)
                        .number(takenAtMillis).bytes(image()));
        return ByteBuffer.allocate(content.length + Integer.BYTES).put(content).putInt(checksum(content, content.length))
                .array();
    }

    /**
     * Reads a file that {@link #toBytes} of this or an earlier version has written.
     *
     * @throws MalformedStateException if it is any other file; the message says what is wrong
     */
    public static Backup read(byte[] file) {
        if (file.length < MAGIC.length || !Arrays.equals(file, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
            throw new MalformedStateException("this file is not a backup");
        }
        int end = file.length - Integer.BYTES;
        if (end <= MAGIC.length || ByteBuffer.wrap(file).getInt(end) != checksum(file, end)) {
            throw new MalformedStateException("the backup is damaged: its checksum does not match. It may be incomplete: it "
                    + "has " + file.length + " bytes");
        }
        return StateReader.read("a backup", Arrays.copyOfRange(file, MAGIC.length, end), in -> {
            in.version("backup", VERSION, VERSION);
            String clusterId = in.string();
            String nodeId = in.string();
            long revision = in.number();
            long takenAtMillis = in.number();
            PublishedState state = StateImageCodec.read(new ByteArrayInputStream(in.bytes())).state();
            if (state.revision() != revision) {
                throw new MalformedStateException("a backup of revision " + revision + " with a state of revision "
                        + state.revision());
            }
            return new Backup(clusterId, nodeId, revision, takenAtMillis, state);
        });
    }

    /** The commands that restore it into an empty state, in order. {@code restore} is a unique id of this restore. */
    public List<RestorePart> parts(String restore) {
        byte[] image = image();
        int count = (image.length + RestorePart.BYTES - 1) / RestorePart.BYTES;
        List<RestorePart> parts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            byte[] bytes = Arrays.copyOfRange(image, i * RestorePart.BYTES,
                    Math.min(image.length, (i + 1) * RestorePart.BYTES));
            parts.add(new RestorePart(restore, i, count, state.properties().size(), state.sizeBytes(), bytes));
        }
        return parts;
    }

    private byte[] image() {
        return StateWriter.toBytes(out -> StateImageCodec.write(out, state, null));
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
