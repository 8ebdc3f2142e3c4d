package io.quarkiverse.raftconfig.cli;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.webhooks.DeliveryView;
import io.quarkiverse.raftconfig.api.webhooks.WebhookRequest;
import io.quarkiverse.raftconfig.api.webhooks.WebhookResults;
import io.quarkiverse.raftconfig.api.webhooks.WebhookView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;
import io.quarkiverse.raftconfig.cli.terminal.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(header = { "raft-config webhook add --app orders --format slack",
        "raft-config webhook list --app orders" }, description = "Manage the webhooks to which the store sends the events of an application.", synopsisSubcommandLabel = "COMMAND")
final class WebhookCommand {

    private static final String ID = "From the list of webhooks.";

    private final CommandContext context;

    WebhookCommand(CommandContext context) {
        this.context = context;
    }

    @Command(header = { "raft-config webhook add --app orders --format slack",
            "raft-config webhook add https://audit.example.com/events --app orders" }, description = "Add a webhook. Without --app it gets the events of the whole store, which needs an administrator.")
    void add(
            @Parameters(arity = "0..1", paramLabel = "URL", description = "Without it, the URL is read from a prompt or from standard input, so that your shell does not keep it.") @Nullable String url,
            @Option(names = "--format", paramLabel = "FORMAT", description = "standard, or slack for Slack and compatible chats. Default: slack for hooks.slack.com, otherwise standard.") @Nullable String format,
            @Option(names = { "-m",
                    "--comment" }, paramLabel = "TEXT", description = "What it is for.") @Nullable String comment) {
        String target = url != null ? url : InputValue.read(context);
        Json response = send(context.request("POST", "webhooks").body(new WebhookRequest(target, format, comment)));
        context.show(response, () -> {
            WebhookView added = response.as(WebhookView.class);
            String line = "Added the webhook " + added.id() + " at " + added.origin() + ".";
            return added.format().equals("slack") ? List.of(line)
                    : List.of(line, "Its signing key, which the store can't show again: " + added.signingKey());
        });
        context.requirePrinted();
        KnownApplications.warnIfUnknown(context);
    }

    @Command(header = { "raft-config webhook list --app orders",
            "raft-config webhook list --json" }, description = "List the webhooks, with the result of the last event of each.")
    void list() {
        Json webhooks = send(context.request("GET", "webhooks"));
        context.show(webhooks, () -> {
            Table table = new Table("ID", "APPLICATION", "ORIGIN", "FORMAT", "STATE", "LAST RESULT", "WAITING", "COMMENT");
            webhooks.as(WebhookResults.Listed.class).webhooks()
                    .forEach(it -> table.add(it.id(), Objects.requireNonNullElse(it.application(), "(all)"), it.origin(),
                            it.format(), it.state(),
                            lastResult(it.lastResult()), ValueFormat.orEmpty(it.waitingEvents()),
                            ValueFormat.cell(it.comment())));
            return table.lines();
        });
    }

    private static String lastResult(@Nullable DeliveryView result) {
        return result == null ? ""
                : (result.status() == null ? result.error() : result.status().toString()) + " at "
                        + ValueFormat.time(result.at());
    }

    @Command(header = { "raft-config webhook test 3fa9c1d2e07b55aa",
            "raft-config webhook test 3fa9c1d2e07b55aa --store production" }, description = "Send a test event. If the endpoint accepts it, the events that wait for it are sent at once.")
    void test(@Parameters(paramLabel = "ID", description = ID) String id) {
        Json tested = send(context.request("POST", "webhooks", checked(id), "test"));
        DeliveryView result = tested.as(WebhookResults.Tested.class).result();
        if (!result.ok()) {
            throw new CommandFailure(ExitCode.REJECTED, "The test event was not accepted: " + why(result));
        }
        context.show(tested,
                () -> List.of("The endpoint has accepted the test event, with status " + result.status() + "."));
    }

    private static String why(DeliveryView result) {
        return switch (result.error()) {
            case "" -> switch (ValueFormat.orEmpty(result.status())) {
                case "407" -> "the proxy needs a login (status 407). Put the right user and password into the store's "
                        + "https_proxy or http_proxy.";
                case "410" -> "the endpoint has returned status 410. The webhook is off until a test succeeds.";
                default -> "the endpoint has returned status " + result.status() + ".";
            };
            case "timeout" -> "the endpoint has not answered in time.";
            case "unreachable" -> "the store can't connect to the endpoint. Check its host and port, and the store's proxy.";
            case "tls-failed" -> "the TLS handshake has failed. If the endpoint has a private certificate authority, "
                    + "set quarkus.raft-config.webhooks.tls-configuration-name in the store.";
            case "proxy-failed" -> "the store's proxy is not reachable, or has refused to connect to the endpoint. "
                    + "Check the address and the login in https_proxy or http_proxy, and the log of the proxy.";
            case "proxy-invalid" -> "the store's variable https_proxy or http_proxy must have the form http://HOST:PORT or "
                    + "http://USER:PASSWORD@HOST:PORT.";
            case "host-not-allowed" -> "its host is not in quarkus.raft-config.webhooks.hosts of the leader.";
            case "key-missing" -> "the leader lacks the quarkus.raft-config.secrets.key with which its URL is encrypted.";
            case "internal-error" -> "the store has a bug. Report it, with the message RAFTCFG05403 from the leader's log.";
            default -> result.error() + ".";
        };
    }

    @Command(header = { "raft-config webhook remove 3fa9c1d2e07b55aa",
            "raft-config webhook remove 3fa9c1d2e07b55aa --store production" }, description = "Remove a webhook. The events that wait for it are not sent.")
    void remove(@Parameters(paramLabel = "ID", description = ID) String id) {
        context.show(send(context.request("DELETE", "webhooks", checked(id))),
                () -> List.of("The webhook " + id + " is removed."));
    }

    @Command(header = { "raft-config webhook resume",
            "raft-config webhook resume --store production" }, description = "Let all webhooks of a restored store send again. Needs an administrator.")
    void resume() {
        if (context.application != null) {
            throw CommandFailure.usage("This resumes the webhooks of all applications, so leave out --app.");
        }
        Json resumed = send(new Request("POST", "webhooks", "resume"));
        context.show(resumed, () -> List.of(
                "Resumed " + ValueFormat.count(resumed.as(WebhookResults.Resumed.class).resumed().size(), "webhook") + "."));
    }

    /** The URL of a webhook must not get into that of a request, which proxies log. */
    private static String checked(String id) {
        if (!id.matches("\\p{XDigit}{1,32}")) {
            throw CommandFailure.usage("This is not the id of a webhook. raft-config webhook list shows the ids.");
        }
        return id;
    }

    private Json send(Request request) {
        return context.store().send(request.checkedBy("raft-config webhook list")).json();
    }
}
