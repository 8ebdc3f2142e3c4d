package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.Checksum;
import io.quarkiverse.raftconfig.cluster.disk.Disk;
import io.quarkiverse.raftconfig.cluster.disk.Disk.DiskFile;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore.SnapshotContent;
import io.quarkiverse.raftconfig.cluster.ports.SnapshotSink;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;
import io.quarkiverse.raftconfig.cluster.ports.StoredSnapshot;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.SnapshotPoint;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldCodec;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.raft.codec.MembershipCodec;

/**
 * Snapshots, one file each. A snapshot has a temporary name while it is being written; the superblock names the one that is
 * in effect.
 */
record SnapshotFiles(Disk disk) {
    static final String TEMPORARY = "snapshot.tmp";
    /** For a snapshot from a leader: this node may write its own at the same time. */
    static final String RECEIVED = "snapshot-received.tmp";

    private static final Pattern NAME = Pattern.compile("snapshot-[0-9]{19}-[0-9]{19}");
    private static final long MAGIC = 0x5241_4654_4346_534eL; // RAFTCFSN
    private static final int VERSION = 1;
    private static final int HEADER_BYTES = 16;
    private static final int END_BYTES = 16;
    private static final int CHUNK_HEADER_BYTES = 8;
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int DESCRIPTION_BYTES_MAX = 1 << 20;

    static boolean isSnapshot(String name) {
        return NAME.matcher(name).matches();
    }

    /** Names sort by index, then by term. */
    static String name(Position last) {
        return String.format(Locale.ROOT, "snapshot-%019d-%019d", last.index(), last.term());
    }

    boolean exists(Position last) throws IOException {
        return disk.list().contains(name(last));
    }

    /** Writes a complete and durable snapshot, and replaces one of the same position. */
    void write(SnapshotPoint point, @Nullable ClusterId clusterId, SnapshotContent content) throws IOException {
        try (Growing file = new Growing(TEMPORARY, point, clusterId)) {
            OutputStream out = new BufferedOutputStream(file, CHUNK_BYTES);
            content.writeTo(out);
            out.flush();
            file.finish();
        }
    }

    /** Begins a snapshot whose content will be received. */
    SnapshotSink receive(SnapshotPoint point, @Nullable ClusterId clusterId) throws IOException {
        return new Growing(RECEIVED, point, clusterId);
    }

    /**
     * Opens a snapshot for reading. Every chunk is checked before any byte of it is returned.
     *
     * @throws io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException if it does not exist or is damaged, now or while it
     *         is read
     */
    StoredSnapshot read(SnapshotPoint point, @Nullable ClusterId clusterId) throws IOException {
        String name = name(point.last());
        if (!exists(point.last())) {
            throw damaged(name, "it is missing");
        }
        DiskFile file = disk.open(name);
        try {
            Header header = readHeader(name, file);
            if (!header.point.equals(point) || (header.clusterId != null && !header.clusterId.equals(clusterId))) {
                throw damaged(name, "it is of " + header.point.last() + " of cluster " + header.clusterId);
            }
            long chunks = header.bytes;
            ByteReader end = new ByteReader(read(file, Math.max(chunks, file.size() - END_BYTES), END_BYTES));
            if (end.remaining() < END_BYTES || end.i32() != 0) {
                throw damaged(name, "it ends early");
            }
            return new StoredSnapshot(end.i64(), end.i32(), new Content(name, file, chunks));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /**
     * For a store without a cluster id. A snapshot gets the id only when the store has committed it, so such a snapshot proves
     * that commits are lost.
     */
    void requireNoneOfACluster() throws IOException {
        for (String name : disk.list().stream().filter(SnapshotFiles::isSnapshot).toList()) {
            try (DiskFile file = disk.open(name)) {
                ClusterId clusterId = readHeader(name, file).clusterId;
                if (clusterId != null) {
                    throw StoreDamageErrors.in(disk, "the image and the journals belong to no cluster, but the file " + name
                            + " shows that this node has joined cluster " + clusterId);
                }
            }
        }
    }

    /** The snapshots that are newer than {@code named}, by their headers. */
    List<SnapshotPoint> newerThan(Position named) throws IOException {
        List<SnapshotPoint> newer = new ArrayList<>();
        for (String name : disk.list()) {
            if (isSnapshot(name) && name.compareTo(name(named)) > 0) {
                try (DiskFile file = disk.open(name)) {
                    newer.add(readHeader(name, file).point);
                }
            }
        }
        return newer;
    }

    /** Deletes all other snapshots, while nothing reads or writes one. */
    void keepOnly(Position named) throws IOException {
        for (String name : disk.list()) {
            if (isSnapshot(name) && !name.equals(name(named))) {
                disk.delete(name);
            }
        }
    }

    /** Deletes all older snapshots except {@code previous}, which may be about to be read. */
    void deleteOld(Position named, Position previous) throws IOException {
        for (String name : disk.list()) {
            if (isSnapshot(name) && name.compareTo(name(named)) < 0 && !name.equals(name(previous))) {
                disk.delete(name);
            }
        }
    }

    private static byte[] header(SnapshotPoint point, @Nullable ClusterId clusterId) {
        ByteWriter out = new ByteWriter().i64(MAGIC).i32(VERSION).i32(0);
        out.optional(clusterId, FieldCodec::writeClusterId);
        MembershipCodec.writeSnapshotPoint(out, point);
        out.i32At(HEADER_BYTES - 4, out.size() - HEADER_BYTES);
        out.i32(Checksum.of(out.array(), 0, out.size()));
        return out.toArray();
    }

    /** @param bytes the chunks begin after these */
    private record Header(@Nullable ClusterId clusterId, SnapshotPoint point, int bytes) {
    }

    private Header readHeader(String name, DiskFile file) throws IOException {
        byte[] head = read(file, 0, HEADER_BYTES);
        ByteReader fields = new ByteReader(head);
        if (head.length < HEADER_BYTES || fields.i64() != MAGIC) {
            throw damaged(name, "it is not a snapshot");
        }
        int version = fields.i32();
        int length = fields.i32();
        if (length < 0 || length > DESCRIPTION_BYTES_MAX) {
            throw damaged(name, "the length in its header is invalid");
        }
        int end = HEADER_BYTES + length;
        byte[] header = read(file, 0, end + 4);
        if (header.length < end + 4 || new ByteReader(header, end, 4).i32() != Checksum.of(header, 0, end)) {
            throw damaged(name, "its header does not match its checksum");
        }
        if (version != VERSION) {
            throw RaftConfigLog.LOG.storeFormatUnknown(disk.path(),
                    "the file " + name + " is of format version " + version + "; this build reads " + VERSION);
        }
        try {
            ByteReader in = new ByteReader(header, HEADER_BYTES, length);
            ClusterId writtenFor = in.optional(FieldCodec::readClusterId);
            SnapshotPoint written = MembershipCodec.readSnapshotPoint(in);
            in.end();
            return new Header(writtenFor, written, header.length);
        } catch (MalformedException e) {
            throw damaged(name, "its header has " + e.getMessage());
        }
    }

    /** Returns fewer bytes at the end of the file. */
    private static byte[] read(DiskFile file, long at, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(new byte[length]);
        file.read(at, bytes);
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    private StoreDamagedException damaged(String name, String what) {
        return StoreDamageErrors.inFile(disk, name, what);
    }

    /** A snapshot that is being written; it gets its name at the end. Every write becomes a chunk, a long one several. */
    private final class Growing extends OutputStream implements SnapshotSink {
        private final String temporary;
        private final SnapshotPoint point;
        private final DiskFile file;
        private final CRC32C crc = new CRC32C();
        private long at;
        private long number;
        private long length;
        private boolean ended;

        Growing(String temporary, SnapshotPoint point, @Nullable ClusterId clusterId) throws IOException {
            this.temporary = temporary;
            this.point = point;
            this.file = disk.create(temporary);
            byte[] header = header(point, clusterId);
            this.at = header.length;
            try {
                file.write(0, ByteBuffer.wrap(header));
            } catch (IOException | RuntimeException e) {
                file.close();
                throw e;
            }
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] { (byte) b });
        }

        @Override
        public void write(byte[] bytes, int start, int count) throws IOException {
            for (int done = 0; done < count; done += CHUNK_BYTES) {
                int some = Math.min(CHUNK_BYTES, count - done);
                ByteBuffer chunk = ByteBuffer.allocate(CHUNK_HEADER_BYTES + some).putInt(some)
                        .putInt(Checksum.of(number, bytes, start + done, some)).put(bytes, start + done, some).flip();
                file.write(at, chunk);
                at += CHUNK_HEADER_BYTES + some;
                number++;
                length += some;
            }
            crc.update(bytes, start, count);
        }

        @Override
        public void finish() throws IOException {
            file.write(at, ByteBuffer.allocate(END_BYTES).putInt(0).putLong(length).putInt((int) crc.getValue()).flip());
            file.force();
            file.close();
            disk.rename(temporary, name(point.last()));
            ended = true;
            disk.sync();
        }

        @Override
        public void close() throws IOException {
            if (!ended) {
                ended = true;
                file.close();
                disk.delete(temporary);
            }
        }
    }

    /** Reads chunk by chunk. */
    private final class Content extends InputStream {
        private final String name;
        private final DiskFile file;
        private final CRC32C crc = new CRC32C();
        private InputStream chunk = InputStream.nullInputStream();
        private long at;
        private long number;
        private long length;
        private boolean ended;

        Content(String name, DiskFile file, long at) {
            this.name = name;
            this.file = file;
            this.at = at;
        }

        @Override
        public int read() throws IOException {
            return advance() ? chunk.read() : -1;
        }

        @Override
        public int read(byte[] target, int start, int count) throws IOException {
            if (count == 0) {
                return 0;
            }
            return advance() ? chunk.read(target, start, count) : -1;
        }

        /** Goes to the next chunk if this one is used up; false at the end. */
        private boolean advance() throws IOException {
            if (chunk.available() == 0 && !ended) {
                ByteReader head = new ByteReader(SnapshotFiles.read(file, at, CHUNK_HEADER_BYTES));
                int some = head.remaining() < CHUNK_HEADER_BYTES ? -1 : head.i32();
                if (some < 0 || some > CHUNK_BYTES) {
                    throw damaged(name, "it ends early, or the length of chunk " + number + " is invalid");
                } else if (some == 0) {
                    checkEnd();
                } else {
                    open(some, head.i32());
                }
            }
            return !ended;
        }

        private void open(int some, int checksum) throws IOException {
            byte[] bytes = SnapshotFiles.read(file, at + CHUNK_HEADER_BYTES, some);
            if (bytes.length < some || checksum != Checksum.of(number, bytes, 0, some)) {
                throw damaged(name, "chunk " + number + " does not match its checksum");
            }
            chunk = new ByteArrayInputStream(bytes);
            crc.update(bytes, 0, some);
            at += CHUNK_HEADER_BYTES + some;
            number++;
            length += some;
        }

        private void checkEnd() throws IOException {
            ByteReader end = new ByteReader(SnapshotFiles.read(file, at, END_BYTES));
            if (end.remaining() < END_BYTES || end.i32() != 0 || end.i64() != length
                    || end.i32() != (int) crc.getValue() || file.size() != at + END_BYTES) {
                throw damaged(name, "its end does not match its content");
            }
            ended = true;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
