package io.quarkiverse.raftconfig.properties.state;

import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.bytes.StateReader;
import io.quarkiverse.raftconfig.properties.bytes.StateWriter;
import io.quarkiverse.raftconfig.properties.command.RestorePart;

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
    private static final String OTHER_FILE = "this file is not a backup";

    public static Backup of(PublishedState state, String clusterId, String nodeId, long takenAtMillis) {
        return new Backup(clusterId, nodeId, state.revision(), takenAtMillis, state);
    }

    /** The same backup, with a state that names these clusters as former ones. */
    public Backup with(FormerClusters formerClusters) {
        return new Backup(clusterId, nodeId, revision, takenAtMillis, state.with(formerClusters));
    }

    /** An estimate of the size of its file, without the idempotency keys. */
    public long sizeBytes() {
        return state.sizeBytes() + state.history().sizeBytes();
    }

    public byte[] toBytes() {
        List<byte[]> image = image();
        int imageBytes = image.stream().mapToInt(part -> part.length).sum();
        byte[] head = StateWriter.toBytes(out -> out.plain(MAGIC).u8(VERSION).string(clusterId).string(nodeId).number(revision)
                .number(takenAtMillis).number(imageBytes));
        ByteBuffer file = ByteBuffer.allocate(head.length + imageBytes + Integer.BYTES).put(head);
        image.forEach(file::put);
        return file.putInt(checksum(file.array(), file.position())).array();
    }

    /**
     * Rejects another file before all of it has arrived.
     *
     * @param firstBytes of the file, any number of them. Eight decide
     * @throws MalformedStateException if no backup begins with them
     */
    public static void requireBeginning(byte[] firstBytes) {
        int length = Math.min(firstBytes.length, MAGIC.length);
        if (!Arrays.equals(firstBytes, 0, length, MAGIC, 0, length)) {
            throw new MalformedStateException(OTHER_FILE);
        }
    }

    /**
     * Checks the beginning and the checksum of a whole file, which needs no memory.
     *
     * @throws MalformedStateException if it is not a backup, or is damaged
     */
    public static void requireIntact(byte[] file) {
        requireBeginning(file);
        int end = file.length - Integer.BYTES;
        if (file.length < MAGIC.length) {
            throw new MalformedStateException(OTHER_FILE);
        } else if (end <= MAGIC.length || ByteBuffer.wrap(file).getInt(end) != checksum(file, end)) {
            throw new MalformedStateException("the backup is damaged: its checksum does not match. It may be incomplete: it "
                    + "has " + file.length + " bytes");
        }
    }

    /**
     * Reads a file that {@link #toBytes} of this or an earlier version has written. It makes no copy of the file.
     *
     * @throws MalformedStateException if it is any other file; the message says what is wrong
     */
    public static Backup read(byte[] file) {
        requireIntact(file);
        ByteArrayInputStream content = new ByteArrayInputStream(file, MAGIC.length, file.length - MAGIC.length - Integer.BYTES);
        return StateReader.read("a backup", content, in -> {
            in.version("backup", VERSION, VERSION);
            String clusterId = in.string();
            String nodeId = in.string();
            long revision = in.number();
            long takenAtMillis = in.number();
            int imageBytes = in.count();
            if (imageBytes != content.available()) {
                throw new MalformedStateException("a state of " + imageBytes + " bytes, with " + content.available() + " left");
            }
            PublishedState state = StateImageCodec.read(content).state();
            if (state.revision() != revision) {
                throw new MalformedStateException("a backup of revision " + revision + " with a state of revision "
                        + state.revision());
            }
            // The rules of a restore check only the records that are about properties.
            RecordKind.all().forEach(kind -> kind.checkBackup(state));
            return new Backup(clusterId, nodeId, revision, takenAtMillis, state);
        });
    }

    /** The commands that restore it into an empty state, in order. {@code restore} is a unique id of this restore. */
    public List<RestorePart> parts(String restore) {
        List<byte[]> image = image();
        return IntStream.range(0, image.size())
                .mapToObj(i -> new RestorePart(restore, i, image.size(), state.properties().size(), state.sizeBytes(),
                        image.get(i)))
                .toList();
    }

    /** In parts of {@link RestorePart#BYTES}. One array would be copied each time it grows. */
    private List<byte[]> image() {
        PartsStream parts = new PartsStream();
        StateImageCodec.write(new StateWriter(parts), state, null);
        return parts.all();
    }

    private static final class PartsStream extends OutputStream {
        private final List<byte[]> full = new ArrayList<>();
        private byte[] last = new byte[RestorePart.BYTES];
        private int size;

        @Override
        public void write(int value) {
            if (size == last.length) {
                full.add(last);
                last = new byte[RestorePart.BYTES];
                size = 0;
            }
            last[size++] = (byte) value;
        }

        List<byte[]> all() {
            return Stream.concat(full.stream(), Stream.of(Arrays.copyOf(last, size))).toList();
        }
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
