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
import io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException;

/** Restores a volume from a disk: the image, then the frames of its epoch and of the next one. */
record VolumeRecovery(Disk disk, Executor fileThread) {
    /**
     * @param empty fills the volume on a disk that has none yet; it becomes durable as a whole
     * @throws io.quarkiverse.raftconfig.cluster.ports.StoreDamagedException if the disk does not contain what was written to it
     */
    static JournaledVolume open(Disk disk, int journalSectors, Executor fileThread, Consumer<JournaledVolume> empty)
            throws IOException {
        VolumeRecovery recovery = new VolumeRecovery(disk, fileThread);
        Set<String> files = new TreeSet<>(disk.list());
        for (String leftover : List.of(VolumeImage.TEMPORARY, SnapshotFiles.TEMPORARY, SnapshotFiles.RECEIVED)) {
            if (files.contains(leftover)) {
                // First, because the disk may be full and the recovery needs space.
                disk.delete(leftover);
            }
        }
        return files.contains(VolumeImage.FILE) ? recovery.recover() : recovery.create(files, journalSectors, empty);
    }

    /** The image appears last: without it, this node has never promised anything. */
    private JournaledVolume create(Set<String> files, int sectors, Consumer<JournaledVolume> empty) throws IOException {
        refuseWithoutImage(files);
        JournaledVolume volume = new JournaledVolume(disk, List.of(), fileThread);
        empty.accept(volume);
        Journal.create(disk, sectors);
        new VolumeImage(sectors, 1, 0, volume.slices()).write(disk, () -> false);
        volume.journalTo(new Journal(List.of(disk.open(Journal.file(0)), disk.open(Journal.file(1))), sectors, 1, 0, 0));
        return volume;
    }

    /** Used journals or a snapshot without an image prove that the image is lost. */
    private void refuseWithoutImage(Set<String> files) throws IOException {
        for (String name : files) {
            if (SnapshotFiles.isSnapshot(name)) {
                throw imageMissing(name);
            } else if (name.equals(Journal.file(0)) || name.equals(Journal.file(1))) {
                try (DiskFile file = disk.open(name)) {
                    if (!JournalScan.isBlank(file)) {
                        throw imageMissing(name);
                    }
                }
            }
        }
    }

    private StoreDamagedException imageMissing(String beside) {
        return StoreDamageErrors.in(disk, "the file " + VolumeImage.FILE + " is missing beside " + beside);
    }

    private JournaledVolume recover() throws IOException {
        VolumeImage image = VolumeImage.read(disk);
        List<DiskFile> journals = new ArrayList<>();
        try {
            journals.add(openJournal(Journal.file(0)));
            journals.add(openJournal(Journal.file(1)));
            return replay(image, journals);
        } catch (IOException | RuntimeException e) {
            for (DiskFile journal : journals) {
                journal.close();
            }
            throw e;
        }
    }

    private DiskFile openJournal(String name) throws IOException {
        if (!disk.list().contains(name)) {
            throw StoreDamageErrors.in(disk, "the file " + name + " is missing");
        }
        return disk.open(name);
    }

    private JournaledVolume replay(VolumeImage image, List<DiskFile> journals) throws IOException {
        long epoch = image.epoch();
        int sectors = image.journalSectors();
        JournaledVolume volume = new JournaledVolume(disk, image.slices(), fileThread);
        JournalScan first = JournalScan.read(disk, epoch, journals, sectors);
        JournalScan second = JournalScan.read(disk, epoch + 1, journals, sectors);
        long sequence = second.replay(first.replay(image.sequence(), true, volume), false, volume);
        first.makeDurable();
        second.makeDurable();
        disk.sync();

        boolean rolled = second.hasFrames();
        if (rolled) {
            // Finish the interrupted image: the epoch after the next one needs the journal of this epoch.
            new VolumeImage(sectors, epoch + 1, sequence, volume.slices()).write(disk, () -> false);
        }
        volume.journalTo(new Journal(journals, sectors, rolled ? epoch + 1 : epoch,
                rolled ? second.position() : first.position(), sequence));
        return volume;
    }
}
