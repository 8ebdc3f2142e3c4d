package io.quarkiverse.raftconfig.cli;

import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Failure;
import io.quarkiverse.raftconfig.cli.client.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(description = "Print the value of a property.", footer = "%nControl characters are escaped, except line feeds and tabs. --json has the exact value.")
final class GetCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the property.")
    String name = "";

    @Mixin
    ReadOptions read = new ReadOptions();

    private final Session session;

    GetCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        Json property = property();
        if (session.printsJson) {
            session.terminal().printJson(property.toString());
        } else if (property.has("masked")) {
            throw new Failure(ExitCode.REJECTED, property.text("name") + " is a secret. The store never shows its value.");
        } else {
            session.terminal().printDocument(property.text("value") + "\n");
        }
        session.requirePrinted();
    }

    private Json property() {
        try {
            return session.store().send(read.addTo(session.request("GET", "properties", name))).json();
        } catch (Failure failure) {
            if (failure.is("not-found") && session.application == null && !name.startsWith("%")) {
                session.terminal().note("Without --app, this looks only for the shared property.");
            }
            throw failure;
        }
    }
}
