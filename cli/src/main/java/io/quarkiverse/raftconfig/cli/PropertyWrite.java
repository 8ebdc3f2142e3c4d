package io.quarkiverse.raftconfig.cli;

import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;

/** Sends the write of one property, and shows it with the old value, which the response lacks. */
final class PropertyWrite {
    private PropertyWrite() {
    }

    static void send(CommandContext context, String name, Request request) {
        Json response = context.store().send(request).json();
        context.show(response, () -> context.writeReport(context.store()).of(withOldValue(context, name, response)));
    }

    private static Json withOldValue(CommandContext context, String name, Json response) {
        boolean removes = response.has("removed");
        if (!response.has("name") || (!removes && response.number("version", 0) <= 1 && !response.has("planned"))) {
            return response;
        }
        Json old = context.store().tryToRead(context.request("GET", "properties", name).with("revision",
                response.has("dryRun") ? null : response.number("revision", 1) - 1));
        if (old.isMissing()) {
            return response;
        }
        return response.with("type", removes ? "REMOVE" : "UPDATE").with("old", old.at("value")).with("oldMasked",
                old.at("masked"));
    }
}
