package io.quarkiverse.raftconfig.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.Response;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(description = "Write properties to a file, without the values of secrets.")
final class ExportCommand implements Runnable {
    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The file to create or replace. Default: standard output.")
    @Nullable
    Path file;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only names that begin with this.")
    @Nullable
    String prefix;

    @Option(names = "--format", paramLabel = "FORMAT", description = "properties, yaml, json or flagd. Default: the extension of the file, or properties.")
    @Nullable
    String format;

    @Mixin
    ReadOptions read = new ReadOptions();

    private final CommandContext context;

    ExportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        String type = file != null ? Request.mediaType(file) : context.printsJson ? "application/json" : "text/plain";
        Response export = context.store().send(read.addTo(context.request("GET", "export")).with("prefix", prefix)
                .with("format", format).header("Accept", type + ", */*;q=0.5"));
        if (file == null) {
            context.terminal().printDocument(new String(export.body(), StandardCharsets.UTF_8));
            context.requirePrinted();
            return;
        }
        try {
            Files.write(file, export.body());
        } catch (IOException e) {
            throw CommandFailure.ofFile("write", file, e);
        }
        context.showSaved(export, file);
    }
}
