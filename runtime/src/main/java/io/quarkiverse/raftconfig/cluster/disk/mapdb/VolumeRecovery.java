package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import io.quarkiverse.raftconfig.cluster.disk.Disk;
import io.quarkiverse.raftconfig.cluster.disk.Disk.DiskFile;
import io.quarkiverse.raftconfig.cluster.disk.FollowerDirectory;
import io.quarkiverse.raftconfig.cluster.disk.LastStartOutcome;
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;

/**
 * Restores a volume from a disk: the image, then the frames of its epoch and of the next one. That takes two steps, so that the
 * caller can verify what the volume contains before any file changes: {@link #read}, and then {@link #makeDurable}.
 */
final class VolumeRecovery {
    private static final List<String> TEMPORARY_FILES = List.of(VolumeImage.TEMPORARY, CommitMark.TEMPORARY,
            SnapshotFiles.TEMPORARY, SnapshotFiles.RECEIVED);

    private final Disk disk;
    private final JournaledVolume volume;
    private final Journal journal;
    /** Empty for a new volume. */
    private final List<JournalScan> scans;
    private final long imageEpoch;

    private VolumeRecovery(Disk disk, JournaledVolume volume, Journal journal, List<JournalScan> scans, long imageEpoch) {
        this.disk = disk;
        this.volume = volume;
        this.journal = journal;
        this.scans = scans;
        this.imageEpoch = imageEpoch;
        volume.journalTo(journal);
    }

    /**
     * On a disk with a volume, this only deletes temporary files.
     *
     * @param empty fills the volume on a disk that has none yet; it becomes durable as a whole
     * @throws StoreDamagedException if the disk does not contain what was written to it
     */
    static VolumeRecovery read(Disk disk, int journalSectors, Executor fileThread, Consumer<JournaledVolume> empty)
            throws IOException {
        Set<String> files = new TreeSet<>(disk.list());
        for (String leftover : TEMPORARY_FILES) {
            if (files.contains(leftover)) {
                // First, because the disk may be full and the recovery needs space.
                disk.delete(leftover);
            }
        }
        if (files.contains(VolumeImage.FILE)) {
            return recover(disk, fileThread);
        }
        refuseWithoutImage(disk, files);
        JournaledVolume volume = new JournaledVolume(disk, List.of(), fileThread);
        empty.accept(volume);
        return create(disk, journalSectors, volume);
    }

    /** The caller closes it. It must not be changed before {@link #makeDurable}. */
    JournaledVolume volume() {
        return volume;
    }

    /** Makes what was read durable, and prepares the files for the next commit. */
    void makeDurable() throws IOException {
        for (JournalScan scan : scans) {
            scan.makeDurable();
        }
        if (!scans.isEmpty()) {
            // After a kill, the name of the image may not be durable yet.
            disk.sync();
        }
        if (journal.epoch() > imageEpoch) {
            // Finish the interrupted image: the epoch after the next one needs the journal of this epoch.
            new VolumeImage(journal.sectors(), journal.epoch(), journal.sequence(), volume.slices()).write(disk, () -> false);
        }
        volume.beginCommits();
    }

    /** Without the image, this node has never promised anything. */
    private static VolumeRecovery create(Disk disk, int sectors, JournaledVolume volume) throws IOException {
        if (LastStartOutcome.revisionOn(disk) > 0) {
            // Its revision is not one of this store, and must not be taken for a proof of commits.
            disk.delete(LastStartOutcome.STARTED);
        }
        Journal.create(disk, sectors);
        new VolumeImage(sectors, 1, 0, volume.slices()).write(disk, () -> false);
        Journal journal = new Journal(List.of(disk.open(Journal.file(0)), disk.open(Journal.file(1))), sectors, 1, 0, 0);
        return new VolumeRecovery(disk, volume, journal, List.of(), 1);
    }

    /** Used journals, a mark or a snapshot without an image prove that the image is lost. */
    private static void refuseWithoutImage(Disk disk, Set<String> files) throws IOException {
        for (String name : files) {
            if (SnapshotFiles.isSnapshot(name) || name.equals(CommitMark.FILE) || isUsedJournal(disk, name)) {
                throw StoreDamageErrors.in(disk, "the file " + VolumeImage.FILE + " is missing beside " + name);
            }
        }
    }

    private static boolean isUsedJournal(Disk disk, String name) throws IOException {
        if (!name.equals(Journal.file(0)) && !name.equals(Journal.file(1))) {
            return false;
        }
        try (DiskFile file = disk.open(name)) {
            return !JournalScan.isBlank(file);
        }
    }

    private static VolumeRecovery recover(Disk disk, Executor fileThread) throws IOException {
        VolumeImage image = VolumeImage.read(disk);
        List<DiskFile> journals = new ArrayList<>();
        try {
            journals.add(openJournal(disk, Journal.file(0)));
            journals.add(openJournal(disk, Journal.file(1)));
            return replay(disk, image, journals, new JournaledVolume(disk, image.slices(), fileThread));
        } catch (IOException | RuntimeException e) {
            for (DiskFile journal : journals) {
                journal.close();
            }
            throw e;
        }
    }

    private static DiskFile openJournal(Disk disk, String name) throws IOException {
        if (!disk.list().contains(name)) {
            throw StoreDamageErrors.in(disk, "the file " + name + " is missing");
        }
        return disk.open(name);
    }

    private static VolumeRecovery replay(Disk disk, VolumeImage image, List<DiskFile> journals, JournaledVolume volume)
            throws IOException {
        long epoch = image.epoch();
        int sectors = image.journalSectors();
        JournalScan first = JournalScan.read(disk, epoch, journals, sectors);
        JournalScan second = JournalScan.read(disk, epoch + 1, journals, sectors);
        long sequence = second.replay(first.replay(image.sequence(), true, volume), false, volume);
        CommitMark.verify(disk, sequence);
        if (sequence == 0) {
            refuseAfterStartWithProperties(disk);
        }
        Journal journal = second.hasFrames() ? new Journal(journals, sectors, epoch + 1, second.position(), sequence)
                : new Journal(journals, sectors, epoch, first.position(), sequence);
        return new VolumeRecovery(disk, volume, journal, List.of(first, second), epoch);
    }

    /**
     * For a volume without any commit. A mark is the better proof, because a new member's application can start before the
     * first commit is durable. And a follower starts without commits.
     */
    private static void refuseAfterStartWithProperties(Disk disk) throws IOException {
        if (disk.list().contains(CommitMark.FILE) || FollowerDirectory.isOn(disk)) {
            return;
        }
        long revision = LastStartOutcome.revisionOn(disk);
        if (revision > 0) {
            throw StoreDamageErrors.in(disk, "the image and the journals have no commit, but the file "
                    + LastStartOutcome.STARTED + " shows that this node has had revision " + revision);
        }
    }
}
