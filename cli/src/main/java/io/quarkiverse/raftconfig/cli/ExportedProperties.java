package io.quarkiverse.raftconfig.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Response;
import io.quarkiverse.raftconfig.cli.client.StoreClient;

/**
 * The properties of one store, for a comparison with another one. A store exports no values of secrets, and no temporary
 * values.
 *
 * @param response the file, in JSON
 */
record ExportedProperties(CommandContext context, Response response) {

    static ExportedProperties of(CommandContext context, StoreClient store, @Nullable String prefix) {
        return new ExportedProperties(context,
                store.send(context.request("GET", "export").with("prefix", prefix).with("format", "json")));
    }

    Set<String> names() {
        return Set.copyOf(response.json().fieldNames());
    }

    /** False for a secret, and for a name that the store lacks. */
    boolean hasValue(String name) {
        return response.json().has(name);
    }

    /** The changes that would make {@code target} equal to this. A secret differs only if one of the stores lacks its name. */
    List<Json> differencesFrom(ExportedProperties target) {
        Set<String> here = names();
        Set<String> there = target.names();
        SortedSet<String> all = new TreeSet<>(here);
        all.addAll(there);
        List<Json> changes = new ArrayList<>();
        for (String name : all) {
            Json value = response.json().at(name);
            Json old = target.response.json().at(name);
            boolean isSecret = (here.contains(name) && value.isMissing()) || (there.contains(name) && old.isMissing());
            String type = !there.contains(name) ? "NEW" : !here.contains(name) ? "REMOVE" : "UPDATE";
            if (!type.equals("UPDATE") || (!isSecret && !value.text().equals(old.text()))) {
                Json change = Json.EMPTY.with("name", context.stored(name)).with("type", type).with("value", value).with("old",
                        old);
                changes.add(isSecret ? change.with("masked", true) : change);
            }
        }
        return changes;
    }
}
