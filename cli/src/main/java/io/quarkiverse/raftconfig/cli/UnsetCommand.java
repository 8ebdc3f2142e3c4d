package io.quarkiverse.raftconfig.cli;

import io.quarkiverse.raftconfig.cli.client.Request;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(description = "Remove a property, so that its deployed value applies again.")
final class UnsetCommand implements Runnable {
    @Parameters(index = "0", paramLabel = "NAME", description = "The name of the property.")
    String name = "";

    @Mixin
    PlanOptions plan = new PlanOptions();

    @Mixin
    ChangeOptions change = new ChangeOptions();

    private final Session session;

    UnsetCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        Request request = plan.addTo(session.request("DELETE", "properties", name));
        session.showWrite(session.store().send(change.addTo(request, change.write.isDryRun, session.terminal())).json());
    }
}
