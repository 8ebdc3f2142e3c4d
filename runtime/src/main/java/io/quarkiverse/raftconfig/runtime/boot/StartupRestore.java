package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.RequestFingerprint;
import io.quarkiverse.raftconfig.properties.command.RestorePart;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.writes.steps.BackupRestorer;

/**
 * Restores {@code startup.backup} into a store without data, before the application reads a value (docs/design/node.md). All
 * members may do that at once: they send the same parts, and the state rejects them as soon as it has data.
 */
final class StartupRestore {
    private static final String SETTING = "startup.backup";
    private static final long PAUSE_MILLIS = 250;

    private final ValidatedSettings settings;
    private final Node node;
    private final SecretEncryption encryption;
    private final Path path;
    /** Null until the file is there. One attempt runs at a time. */
    private volatile @Nullable Loaded loaded;

    private record Loaded(Path file, Backup backup, List<RestorePart> parts) {
    }

    /** @param path a file, or a directory */
    StartupRestore(ValidatedSettings settings, Node node, SecretEncryption encryption, Path path) {
        this.settings = settings;
        this.node = node;
        this.encryption = encryption;
        this.path = path;
    }

    /** Returns when the store has data, or if there is no backup. Otherwise the start fails. */
    void restoreIfStoreIsEmpty() {
        if (Files.isDirectory(path) && files().isEmpty()) {
            return;
        }
        StartWait wait = new StartWait(settings, node);
        wait.awaitState();
        if (node.state().isFresh()) {
            wait.await(node.caughtUp(), "a leader, to learn whether the store needs the backup in " + key(SETTING));
        }
        if (node.state().isFresh()) {
            wait.await(repeatUntilRestored(), "the restore of " + path.toAbsolutePath() + " (" + key(SETTING)
                    + "). That file must be there on this node, or on another member");
        } else {
            RaftConfigLog.LOG.backupNotRestored(node.status().nodeName(), path.toString(), node.state().revision());
        }
    }

    private CompletableFuture<Void> repeatUntilRestored() {
        Executor afterPause = CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, node.workers());
        return CompletableFuture.supplyAsync(this::tryToRestore, afterPause)
                .thenCompose(isDone -> isDone ? CompletableFuture.completedFuture(null) : repeatUntilRestored());
    }

    /** Returns whether this node has the restored state, which any member may have sent. Blocks. */
    private boolean tryToRestore() {
        PublishedState state = node.state();
        if (!state.isFresh()) {
            return true;
        } else if (node.status().stopping()) {
            throw new IllegalStateException("The node has stopped before " + path.toAbsolutePath() + " was restored.");
        } else if (loaded == null) {
            loaded = file().map(it -> load(it, state)).orElse(null);
        }
        Loaded present = loaded;
        if (present == null || !send(present)) {
            return false;
        }
        Backup backup = present.backup;
        RaftConfigLog.LOG.backupRestored(node.status().nodeName(), present.file.toString(), backup.revision(),
                Instant.ofEpochMilli(backup.takenAtMillis()).truncatedTo(ChronoUnit.SECONDS).toString());
        encryption.broughtBack("the restored backup", node.state());
        return backup.state().isFresh() || !node.state().isFresh();
    }

    /** Returns whether these parts have completed the restore. */
    private boolean send(Loaded backup) {
        for (RestorePart part : backup.parts) {
            Outcome outcome;
            try {
                outcome = node.propose(part, node.limits().request().toMillis()).toCompletableFuture().join();
            } catch (CompletionException e) {
                // Such as after a change of the leader. A part may be sent again.
                return false;
            }
            if (outcome instanceof Outcome.NotRestored not && not.reason() == Outcome.NotRestored.Reason.MALFORMED) {
                throw refused(backup.file, "the members can't read it");
            } else if (!(outcome instanceof Outcome.PartTaken)) {
                return outcome instanceof Outcome.Restored;
            }
        }
        return false;
    }

    private Loaded load(Path file, PublishedState state) {
        try {
            Backup backup = read(file);
            Set<String> keys = encryption.missingKeys(backup.state());
            if (!keys.isEmpty()) {
                throw refused(file, "its secrets need the key " + String.join(", ", keys) + ". Give all members the "
                        + key("secrets.key") + " of the old store");
            }
            return new Loaded(file, backup, BackupRestorer.partsOf(backup, it -> RequestFingerprint.sha256(it.toBytes()),
                    node.status(), state, settings.writeLimits().store()));
        } catch (IOException e) {
            throw refused(file, "it can't be read (" + e.getClass().getSimpleName() + ")");
        } catch (MalformedStateException | RejectedWrite | LimitExceeded e) {
            throw refused(file, String.valueOf(e.getMessage()));
        }
    }

    /** Checks the beginning first, because another file may not fit into the heap. A pipe can be read only once. */
    private static Backup read(Path file) throws IOException {
        if (Files.isRegularFile(file)) {
            try (InputStream in = Files.newInputStream(file)) {
                Backup.requireBeginning(in.readNBytes(8));
            }
        }
        return Backup.read(Files.readAllBytes(file));
    }

    /** Empty if it is not there yet. */
    private Optional<Path> file() {
        List<Path> files = Files.isDirectory(path) ? files() : List.of(path);
        if (files.size() > 1) {
            throw refused(path, "it has " + files.size() + " files. Name one of them, or remove the others");
        }
        return files.stream().filter(it -> !Files.notExists(it)).findFirst();
    }

    /** Kubernetes keeps hidden files in the directory of a Secret. */
    private List<Path> files() {
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(Files::isRegularFile).filter(it -> !it.getFileName().toString().startsWith(".")).toList();
        } catch (IOException e) {
            throw refused(path, "it can't be read (" + e.getClass().getSimpleName() + ")");
        }
    }

    private static RuntimeException refused(Path file, String why) {
        return StartErrors.wrong(SETTING, "The start failed, because " + file.toAbsolutePath() + " (" + key(SETTING)
                + ") can't be restored: " + why + ". Nothing was restored, so you can correct that and start again.");
    }
}
