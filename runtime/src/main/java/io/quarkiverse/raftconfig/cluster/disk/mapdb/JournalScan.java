package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.Disk;
import io.quarkiverse.raftconfig.cluster.disk.Disk.DiskFile;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;

/**
 * Reads the journal file of one epoch after a crash, and distinguishes an incomplete last frame from damage.
 * <p>
 * A frame counts once all its sectors were written and forced, and the next frame is begun only then. So an epoch has
 * complete frames first, then at most one incomplete frame, and nothing of that epoch after it. A sector that a power cut
 * has prevented contains what it did before: zeros, or a sector of two epochs ago. Everything else is damage: a sector of a
 * later frame, an invalid sector within the incomplete frame, or an invalid first sector where the next frame would begin.
 */
final class JournalScan {
    private static final int SECTORS_PER_READ = 128;

    private final Disk disk;
    private final long epoch;
    private final String name;
    private final DiskFile file;
    private final int sectors;
    private final @Nullable JournalSector[] parsed;
    /** The bytes of the sectors of this epoch, by position. Most of a file is usually empty or older, and is not kept. */
    private final Map<Integer, byte[]> contents = new HashMap<>();
    private final BitSet zeros = new BitSet();
    private int position;
    private int lastFrameAt = -1;
    private boolean tailToCut;

    private JournalScan(Disk disk, long epoch, DiskFile file, int sectors) {
        this.disk = disk;
        this.epoch = epoch;
        this.name = Journal.file(epoch);
        this.file = file;
        this.sectors = sectors;
        this.parsed = new JournalSector[sectors];
    }

    /** @param files both journals */
    static JournalScan read(Disk disk, long epoch, List<DiskFile> files, int sectors) throws IOException {
        DiskFile file = files.get((int) (epoch % 2));
        long size = (long) sectors * JournalSector.BYTES;
        if (file.size() != size) {
            throw StoreDamageErrors.inFile(disk, Journal.file(epoch), "it has " + file.size() + " bytes instead of " + size);
        }
        JournalScan scan = new JournalScan(disk, epoch, file, sectors);
        scan.readSectors();
        scan.refuseOtherEpochs();
        return scan;
    }

    private void readSectors() throws IOException {
        byte[] buffer = new byte[SECTORS_PER_READ * JournalSector.BYTES];
        for (int at = 0; at < sectors; at++) {
            int from = at % SECTORS_PER_READ * JournalSector.BYTES;
            if (from == 0) {
                file.read((long) at * JournalSector.BYTES, ByteBuffer.wrap(buffer));
            }
            if (JournalSector.isZero(buffer, from)) {
                zeros.set(at);
                continue;
            }
            JournalSector sector = JournalSector.read(buffer, from);
            parsed[at] = sector;
            if (sector != null && sector.epoch() == epoch) {
                contents.put(at, Arrays.copyOfRange(buffer, from, from + JournalSector.BYTES));
            }
        }
    }

    /** Whether a file of any length contains no sector of a journal. */
    static boolean isBlank(DiskFile file) throws IOException {
        byte[] buffer = new byte[JournalSector.BYTES];
        for (long at = 0; at < file.size(); at += JournalSector.BYTES) {
            file.read(at, ByteBuffer.wrap(buffer));
            if (!JournalSector.isZero(buffer, 0)) {
                return false;
            }
            // The last sector may be incomplete.
            Arrays.fill(buffer, (byte) 0);
        }
        return true;
    }

    /** The sector after the last complete frame. */
    int position() {
        return position;
    }

    /** Whether there is a complete frame. */
    boolean hasFrames() {
        return lastFrameAt >= 0;
    }

    /** Rejects sectors that can't be in this file: those of a later epoch, and those that belong in the other file. */
    private void refuseOtherEpochs() {
        for (int at = 0; at < sectors; at++) {
            JournalSector sector = sector(at);
            if (sector != null && sector.epoch() > epoch) {
                throw damaged("at sector " + at + " it is of epoch " + sector.epoch() + ", but the file " + VolumeImage.FILE
                        + " is older than that");
            } else if (sector != null && !Journal.file(sector.epoch()).equals(name)) {
                throw damaged("at sector " + at + " it is of epoch " + sector.epoch() + ", which is the other journal's");
            }
        }
    }

    /**
     * Writes the payloads of all complete frames to a volume.
     *
     * @param last the last sequence known so far
     * @param overlap whether the first frames may be known already
     * @param volume gets only those that are not known already
     * @return the last sequence known now
     */
    long replay(long last, boolean overlap, JournaledVolume volume) {
        long previous = -1;
        JournalSector first = frameAt(0);
        while (first != null) {
            boolean isNext = previous >= 0 ? first.sequence() == previous + 1
                    : overlap ? first.sequence() <= last + 1 : first.sequence() == last + 1;
            if (!isNext) {
                throw damaged("frame " + first.sequence() + " at sector " + position + " comes after frame "
                        + (previous >= 0 ? previous : last));
            }
            previous = first.sequence();
            byte[] payload = payload(first);
            if (previous > last && !JournalFrame.apply(payload, volume)) {
                throw damaged("a frame does not match its checksum");
            }
            lastFrameAt = position;
            position += first.count();
            first = frameAt(position);
        }
        if (previous >= 0 && previous < last) {
            throw damaged("its last frame is " + previous + ", but frames up to " + last + " were acknowledged");
        }
        long known = Math.max(previous, last);
        checkTail(known + 1);
        return known;
    }

    /**
     * Makes the result of the scan durable. If the process was killed before it forced the last frame, that may not be on
     * the disk yet: it is written again, unchanged. The rest of an incomplete frame is overwritten with zeros, so that it
     * can't be mistaken for the next frame, which has the same number.
     */
    void makeDurable() throws IOException {
        if (lastFrameAt >= 0) {
            ByteBuffer frame = ByteBuffer.allocate((position - lastFrameAt) * JournalSector.BYTES);
            for (int at = lastFrameAt; at < position; at++) {
                frame.put(content(at));
            }
            file.write((long) lastFrameAt * JournalSector.BYTES, frame.flip());
        }
        if (tailToCut) {
            Journal.clear(file, position, sectors);
        }
        file.force();
    }

    /** The first sector of a whole frame at {@code at}; null if there is none. */
    private @Nullable JournalSector frameAt(int at) {
        JournalSector first = sector(at);
        if (first == null || first.epoch() != epoch || first.number() != 0 || first.count() > sectors - at) {
            return null;
        }
        for (int i = 1; i < first.count(); i++) {
            JournalSector sector = sector(at + i);
            if (sector == null || !sector.isOfSameFrame(first) || sector.number() != i) {
                return null;
            }
        }
        return first;
    }

    /** Returns the payload of the frame at {@link #position}. */
    private byte[] payload(JournalSector first) {
        int length = first.payloadBytes();
        if (length < JournalFrame.BYTES_MIN || JournalSector.count(length) != first.count()) {
            throw damaged("frame " + first.sequence() + " claims " + length + " bytes in " + first.count() + " sectors");
        }
        byte[] payload = new byte[length];
        for (int i = 0; i < first.count(); i++) {
            int from = i * JournalSector.PAYLOAD_BYTES;
            System.arraycopy(content(position + i), JournalSector.HEADER_BYTES, payload, from,
                    Math.min(JournalSector.PAYLOAD_BYTES, length - from));
        }
        return payload;
    }

    /** Checks everything after the complete frames. */
    private void checkTail(long next) {
        JournalSector torn = null;
        for (int at = position; at < sectors; at++) {
            JournalSector sector = sector(at);
            if (sector == null) {
                tailToCut |= !isZero(at);
            } else if (sector.epoch() == epoch) {
                boolean partOfNext = sector.sequence() == next && sector.number() == at - position
                        && (torn == null || torn.isOfSameFrame(sector));
                if (!partOfNext) {
                    throw damaged("frame " + next + " at sector " + position + " is not whole, but frame "
                            + sector.sequence() + " behind it was begun");
                }
                torn = sector;
                tailToCut = true;
            }
        }
        int suspects = torn != null ? torn.count() : 1;
        boolean missing = position >= sectors;
        boolean rotten = false;
        for (int at = position; at < Math.min(sectors, position + suspects); at++) {
            JournalSector sector = sector(at);
            missing |= sector != null ? sector.epoch() != epoch : isZero(at);
            rotten |= sector == null && !isZero(at);
        }
        if (rotten && !missing) {
            throw damaged("a sector of frame " + next + " at sector " + position + " does not match its checksum");
        }
    }

    private @Nullable JournalSector sector(int at) {
        return at < sectors ? parsed[at] : null;
    }

    private byte[] content(int at) {
        return Objects.requireNonNull(contents.get(at));
    }

    private boolean isZero(int at) {
        return zeros.get(at);
    }

    private StoreDamagedException damaged(String what) {
        return StoreDamageErrors.inFile(disk, name, what);
    }
}
