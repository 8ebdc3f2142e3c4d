package io.quarkiverse.raftconfig.cli;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

import io.quarkiverse.raftconfig.cli.client.Failure;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.Response;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(description = "Save the whole store to a file. For administrators.", footer = "%nThe file contains secrets, so only you can read it.")
final class BackupCommand implements Runnable {
    @Parameters(paramLabel = "FILE", description = "A file that does not exist yet.")
    Path file = Path.of("");

    @Option(names = "--local", description = "Read what one node has, also without a leader.")
    boolean isLocal;

    private final Session session;

    BackupCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        session.requireWholeStore();
        Response backup = session.store().send(Request.get("backup").with("consistency", isLocal ? "local" : null)
                .header("Accept", "application/octet-stream"));
        try {
            save(backup.body());
        } catch (IOException e) {
            throw Failure.ofFile("write", file, e);
        }
        session.showSaved(backup, file);
    }

    private void save(byte[] content) throws IOException {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else {
            Files.createFile(file);
        }
        try {
            Files.write(file, content);
            try (FileChannel written = FileChannel.open(file, StandardOpenOption.WRITE)) {
                written.force(true);
            }
        } catch (IOException e) {
            // A part must not pass for a backup.
            Files.delete(file);
            throw e;
        }
    }
}
