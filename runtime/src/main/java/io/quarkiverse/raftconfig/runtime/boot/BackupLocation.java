package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;

/**
 * Where a member looks for the backup of a new store.
 *
 * @param path a file, or a directory with one file
 * @param setting that names it
 */
record BackupLocation(Path path, String setting) {
    private static final String REQUIRED = "startup.backup";
    private static final String OPTIONAL = "startup.backup-if-present";

    /** What is there now. */
    enum Content {
        /** Nothing, and nothing is required. */
        NO_BACKUP,
        MISSING_FILE,
        EMPTY_DIRECTORY,
        /** A directory that has no file, but something else. That may hold the backup. */
        OTHER_ENTRIES,
        /** {@link BackupLocation#read} returns a backup, or says what is wrong. */
        PRESENT
    }

    static Optional<BackupLocation> of(RaftConfigSettings.Startup startup) {
        return startup.backup().map(it -> new BackupLocation(it.toAbsolutePath(), REQUIRED))
                .or(() -> startup.backupIfPresent().map(it -> new BackupLocation(it.toAbsolutePath(), OPTIONAL)));
    }

    Content content() {
        boolean isRequired = setting.equals(REQUIRED);
        if (Files.notExists(path)) {
            return isRequired ? Content.MISSING_FILE : Content.NO_BACKUP;
        }
        try {
            List<Path> entries = Files.isDirectory(path) ? entries() : null;
            if (entries == null || entries.stream().anyMatch(Files::isRegularFile)) {
                return Content.PRESENT;
            } else if (!entries.isEmpty()) {
                return Content.OTHER_ENTRIES;
            }
            return isRequired ? Content.EMPTY_DIRECTORY : Content.NO_BACKUP;
        } catch (IOException e) {
            // Only a store without data is to fail because of that.
            return Content.PRESENT;
        }
    }

    /** What a start waits for while the backup is not there, and what to do about it. */
    String awaited(Content content) {
        String restore = "the restore of " + path + " (" + key(setting) + "). ";
        if (content == Content.EMPTY_DIRECTORY) {
            return restore
                    + "That directory is empty, and no other member has a backup. Put the backup there. If the store may "
                    + "begin empty, rename the setting to " + key(OPTIONAL)
                    + " (QUARKUS_RAFT_CONFIG_STARTUP_BACKUP_IF_PRESENT), and restart all members";
        } else if (content == Content.OTHER_ENTRIES) {
            return restore + "That directory has no file, but only " + entryNames()
                    + ". Move the backup into the directory itself, or name the file";
        }
        return restore + "That file must be there on this node, or on another member";
    }

    /** The file of a location whose content is {@link Content#PRESENT}. */
    Path file() {
        try {
            List<Path> files = Files.isDirectory(path) ? entries().stream().filter(Files::isRegularFile).toList()
                    : List.of(path);
            if (files.size() != 1) {
                throw refused(path, "it has " + files.size() + " files. Name one of them, or remove the others");
            }
            return files.getFirst();
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    /** Checks the beginning first, because another file may not fit into the heap. A pipe can be read only once. */
    Backup read(Path file) {
        try {
            if (Files.isRegularFile(file)) {
                try (InputStream in = Files.newInputStream(file)) {
                    Backup.requireBeginning(in.readNBytes(8));
                }
            }
            return Backup.read(Files.readAllBytes(file));
        } catch (IOException e) {
            throw unreadable(file, e);
        } catch (MalformedStateException e) {
            throw refused(file, String.valueOf(e.getMessage()));
        }
    }

    RuntimeException refused(Path file, String why) {
        return StartErrors.wrong(setting, "The start failed, because " + file + " (" + key(setting) + ") can't be restored: "
                + why + ". Nothing was restored, so you can correct that and start again.");
    }

    private RuntimeException unreadable(Path file, IOException e) {
        return refused(file, "it can't be read (" + e.getClass().getSimpleName() + ")");
    }

    private String entryNames() {
        try {
            return PropertyName.shortened(entries().stream().map(BackupLocation::name).toList(), name -> name);
        } catch (IOException e) {
            return "other entries";
        }
    }

    /** Without the hidden files that Kubernetes keeps in the directory of a Secret, and what a new file system has. */
    private List<Path> entries() throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(it -> !name(it).startsWith(".") && !name(it).equals("lost+found")).sorted().toList();
        }
    }

    private static String name(Path entry) {
        return String.valueOf(entry.getFileName());
    }
}
