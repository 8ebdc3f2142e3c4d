package io.quarkiverse.raftconfig.cli;

import java.util.List;

import io.quarkiverse.raftconfig.cli.client.DeviceLogin;
import io.quarkiverse.raftconfig.cli.client.Json;
import picocli.CommandLine.Command;

@Command(header = { "raft-config logout",
        "raft-config logout --store production" }, description = "End the session of login, and remove its tokens.")
final class LogoutCommand implements Runnable {
    private final CommandContext context;

    LogoutCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        boolean wasLoggedIn = new DeviceLogin(context.store(), context.terminal()).logOut();
        context.show(Json.EMPTY.with("wasLoggedIn", wasLoggedIn),
                () -> List.of((wasLoggedIn ? "Logged out at " : "You were not logged in at ") + context.store().name() + "."));
    }
}
