package io.quarkiverse.raftconfig.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.BoundedInput;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Response;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config export orders.properties",
        "raft-config export --app orders --format yaml" }, description = "Write properties to a file, without the values of secrets.")
final class ExportCommand implements Runnable {
    /** A file without properties, in any format. That of flagd names its schema. */
    private static final Pattern EMPTY = Pattern
            .compile("[\\s{}]*+(\"?\\$schema\"?\\s*:\\s*\\S+\\s*)?(\"?flags\"?\\s*:[\\s{}]*)?");
    private static final int EMPTY_BYTES_MAX = 1 << 20;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The file to create or replace. Default: -, which is standard output.")
    @Nullable
    Path file;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only names that begin with this.")
    @Nullable
    String prefix;

    @Option(names = "--format", paramLabel = "FORMAT", description = "properties, yaml, json or flagd. Default: the extension of the file, or properties.")
    @Nullable
    String format;

    @Option(names = "--standalone", description = "Write a .properties file with which the running application has the same values without the store, or list what would differ. FILE defaults to src/main/resources/META-INF/microprofile-config.properties.")
    boolean isStandalone;

    @Mixin
    ReadOptions read = new ReadOptions();

    private final CommandContext context;

    ExportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        FileArgument target = file != null ? new FileArgument(file)
                : isStandalone ? new FileArgument(StandaloneFile.inProject()) : FileArgument.STANDARD;
        if (target.isEnv() && format == null) {
            throw CommandFailure.usage("The store can't export a .env file. Choose another name, or add --format properties.");
        }
        if (isStandalone) {
            writeStandalone(target);
            return;
        }
        String type = target.isStandard() && context.printsJson ? "application/json" : target.mediaType();
        Response export = context.store().send(read.addTo(context.request("GET", "export")).with("prefix", prefix)
                .with("format", format).header("Accept", type + ", */*;q=0.5"));
        String text = new String(export.body(), StandardCharsets.UTF_8);
        if (EMPTY.matcher(text).matches()) {
            KnownApplications.require(context, context.store());
            requireNothingToLose(target);
        }
        if (target.isStandard()) {
            context.terminal().printDocument(text);
            context.requirePrinted();
            return;
        }
        // JSON has no comments.
        String note = export.json().isMissing() ? note(target.path(), export) : "";
        save(target, note.isEmpty() ? text : note + "\n" + text);
        context.showSaved(export, target.path());
    }

    private void writeStandalone(FileArgument target) {
        boolean isProperties = format == null ? target.mediaType().equals("text/plain") : format.equals("properties");
        if (target.isStandard() || !isProperties) {
            throw CommandFailure.usage(
                    "--standalone writes a .properties file. Leave out its name, or choose one such as stored.properties.");
        } else if (prefix != null || read.revision != null || read.isLocal) {
            throw CommandFailure
                    .usage("--standalone has all that the application reads now. Leave out --prefix, --revision and --local.");
        }
        StandaloneFile standalone = StandaloneFile.read(context);
        standalone.save(target.path());
        context.show(standalone.summary().with("file", target.path().toString()), () -> standalone.report(target.path()));
    }

    private static void save(FileArgument target, String text) {
        try {
            Files.writeString(target.path(), text);
        } catch (IOException e) {
            throw CommandFailure.ofFile("write", target.path(), e);
        }
    }

    /** A file that has these properties keeps its first line as long as that covers all changes by others. */
    private String note(Path target, Response export) {
        // A proxy may have removed the ETag.
        if (!export.revision().matches("\\d{1,18}")) {
            return "";
        }
        long exported = Long.parseLong(export.revision());
        LastChanges changes = LastChanges.read(context, read.isLocal,
                "flagd".equals(format) && (prefix == null || prefix.isEmpty()) ? "flags." : prefix, exported);
        String earlier = ExportNote.revisionOfSame(target, export.body(), context, prefix);
        long noted = earlier == null ? Long.MAX_VALUE : Long.parseLong(earlier);
        boolean staysTrue = noted <= exported && noted >= changes.revisionExcept(GitFile.of(target, true).path());
        return ExportNote.line(context, String.valueOf(staysTrue ? noted : changes.revision()), prefix);
    }

    private void requireNothingToLose(FileArgument target) {
        if (!target.isStandard() && Files.isRegularFile(target.path()) && hasProperties(target.path())) {
            throw new CommandFailure(ExitCode.NOT_FOUND, "There are no properties to export, so " + target.path()
                    + " was not replaced. Check --store, --app and --prefix, or remove the file.");
        }
    }

    private static boolean hasProperties(Path existing) {
        try {
            return !EMPTY.matcher(new String(BoundedInput.read(existing, EMPTY_BYTES_MAX), StandardCharsets.UTF_8)).matches();
        } catch (BoundedInput.TooLarge e) {
            return true;
        } catch (IOException e) {
            throw CommandFailure.ofFile("read", existing, e);
        }
    }
}
