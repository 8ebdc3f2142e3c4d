package io.quarkiverse.raftconfig.cli;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.zip.CRC32C;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.Response;
import io.quarkiverse.raftconfig.cli.terminal.StreamKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config backup config.backup",
        "raft-config backup - | gzip > config.backup.gz" }, description = "Save the whole store to a file. For administrators.", footer = "%nThe file contains secrets, so only you can read it.")
final class BackupCommand implements Runnable {
    @Parameters(paramLabel = "FILE", description = "A file that does not exist yet. - is standard output.")
    Path file = Path.of("");

    @Option(names = "--local", description = "Read what one node has, also without a leader.")
    boolean isLocal;

    private final CommandContext context;

    BackupCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        context.requireWholeStore();
        boolean isPrinted = new FileArgument(file).isStandard();
        if (isPrinted && context.terminal().outputKind().get() == StreamKind.TERMINAL) {
            throw CommandFailure.usage("A backup is not text. Name a file, or redirect standard output.");
        }
        Response backup = context.store().send(Request.get("backup").with("consistency", isLocal ? "local" : null)
                .header("Accept", "application/octet-stream"));
        if (!isIntact(backup.body())) {
            throw new CommandFailure(ExitCode.NOT_REACHABLE,
                    "The backup was not saved, because its checksum does not match. Try again, and check any proxy.");
        }
        if (isPrinted) {
            context.terminal().printBytes(backup.body());
            context.requirePrinted();
            return;
        }
        try {
            save(backup.body());
        } catch (IOException e) {
            throw CommandFailure.ofFile("write", file, e);
        }
        context.showSaved(backup, file);
    }

    /** Every version of the format ends with its checksum. A proxy may cut a response without an error. */
    private static boolean isIntact(byte[] backup) {
        int end = backup.length - Integer.BYTES;
        if (end <= 0) {
            return false;
        }
        CRC32C checksum = new CRC32C();
        checksum.update(backup, 0, end);
        return ByteBuffer.wrap(backup).getInt(end) == (int) checksum.getValue();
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
