package io.quarkiverse.raftconfig.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.cli.client.Json;

/**
 * The properties of one store, for a comparison with another one. A store exports no values of secrets, and no temporary
 * values.
 *
 * @param file the values by name
 */
record ExportedProperties(CommandContext context, Json file, String revision) {

    Set<String> names() {
        return Set.copyOf(file.fieldNames());
    }

    /** False for a secret, and for a name that the store lacks. */
    boolean hasValue(String name) {
        return file.has(name);
    }

    /** The changes that would make {@code target} equal to this. A secret differs only if one of the stores lacks its name. */
    List<ChangeView> differencesFrom(ExportedProperties target) {
        Set<String> here = names();
        Set<String> there = target.names();
        SortedSet<String> all = new TreeSet<>(here);
        all.addAll(there);
        List<ChangeView> changes = new ArrayList<>();
        for (String name : all) {
            Json value = file.at(name);
            Json old = target.file.at(name);
            boolean isSecret = (here.contains(name) && value.isMissing()) || (there.contains(name) && old.isMissing());
            String type = !there.contains(name) ? "NEW" : !here.contains(name) ? "REMOVE" : "UPDATE";
            if (!type.equals("UPDATE") || (!isSecret && !value.text().equals(old.text()))) {
                changes.add(new ChangeView(context.stored(name), type, null, value.isMissing() ? null : value.text(),
                        old.isMissing() ? null : old.text(), isSecret, false, false, null, null));
            }
        }
        return changes;
    }
}
