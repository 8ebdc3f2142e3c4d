package io.quarkiverse.raftconfig.cli;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.CreatedToken;
import io.quarkiverse.raftconfig.api.applications.TokenList;
import io.quarkiverse.raftconfig.api.applications.TokenRequest;
import io.quarkiverse.raftconfig.api.applications.TokenView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import io.quarkiverse.raftconfig.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config token create --app orders",
        "raft-config token list --app orders" }, description = "Manage the tokens with which an application follows the store. Needs --app.", synopsisSubcommandLabel = "COMMAND")
final class TokenCommand {
    private final CommandContext context;

    TokenCommand(CommandContext context) {
        this.context = context;
    }

    @Command(header = { "raft-config token create --app orders",
            "raft-config token create --app orders --profile prod,eu -m 'For Frankfurt'" }, description = "Create a token, and print it. The store can't show it again.")
    void create(
            @Option(names = "--profile", split = ",", paramLabel = "PROFILE", description = "The profiles whose shared properties it reads. Default: prod.") @Nullable List<String> profiles,
            @Option(names = { "-m",
                    "--comment" }, paramLabel = "TEXT", description = "What it is for.") @Nullable String comment) {
        Json response = send(
                new Request("POST", "applications", application(), "tokens").body(new TokenRequest(profiles, comment)));
        CreatedToken token = response.as(CreatedToken.class);
        context.show(response, () -> List.of(token.token()));
        if (context.terminal().isClosed()) {
            throw new CommandFailure(ExitCode.OUTCOME_UNKNOWN,
                    "The token was created but not printed, because standard output is closed or its disk is full.",
                    "Run: raft-config token withdraw " + token.stored().id() + " --app " + application());
        }
        if (!token.sharedSecrets().isEmpty()) {
            context.terminal().note("This token also reads shared secrets: " + String.join(", ", token.sharedSecrets()));
        }
    }

    @Command(header = { "raft-config token list --app orders",
            "raft-config token list --app orders --json" }, description = "List the tokens, and how many instances use each.")
    void list() {
        Json tokens = send(Request.get("applications", application(), "tokens"));
        context.show(tokens, () -> {
            Table table = new Table("ID", "INSTANCES", "PROFILES", "BY", "AT", "COMMENT");
            for (TokenList.Entry entry : tokens.as(TokenList.class).tokens()) {
                TokenView token = entry.token();
                table.add(token.id(), entry.inUse() == null ? "unknown" : String.valueOf(entry.instances()),
                        String.join(",", token.profiles()),
                        token.by(), ValueFormat.time(token.at()), warning(entry) + ValueFormat.cell(token.comment()));
            }
            return table.lines();
        });
    }

    @Command(header = { "raft-config token withdraw 3fa9c1d2e07b55aa --app orders",
            "raft-config token withdraw 3fa9c1d2e07b55aa --app orders --store production" }, description = "Withdraw a token. Its running instances keep their values, and new ones don't start.")
    void withdraw(@Parameters(paramLabel = "ID", description = "From the list of tokens.") String id) {
        // The token itself must not get into a URL, which proxies log.
        if (!id.matches("\\p{XDigit}{1,32}")) {
            throw CommandFailure.usage("This is not the id of a token. raft-config token list shows the ids.");
        }
        // Afterwards, the store no longer counts its instances.
        TokenList.Entry token = context.store().tryToRead(Request.get("applications", application(), "tokens"))
                .as(TokenList.class).tokens().stream()
                .filter(it -> it.token().id().equals(id) && it.inUse() != null).findFirst().orElse(null);
        context.show(send(new Request("DELETE", "applications", application(), "tokens", id)),
                () -> List.of("The token " + id + " is withdrawn."));
        if (token == null || Boolean.TRUE.equals(token.inUse())) {
            context.terminal().note(List.of(token == null ? "It is not known whether it was in use."
                    : "It was in use by " + ValueFormat.count(token.instances(), "instance") + ".",
                    "An instance with this token keeps its values, but gets no changes, and can't start again. Give it another token."));
        }
    }

    private static String warning(TokenList.Entry token) {
        if (token.invalid()) {
            return "(invalid: of another peer secret) ";
        }
        return token.ofEarlierSecret() ? "(of an earlier peer secret) " : "";
    }

    private Json send(Request request) {
        return context.store().send(request.checkedBy("raft-config token list --app " + application())).json();
    }

    private String application() {
        if (context.application == null) {
            throw CommandFailure.usage("A token belongs to one application. Add its name, as in --app orders.");
        }
        return context.application;
    }
}
