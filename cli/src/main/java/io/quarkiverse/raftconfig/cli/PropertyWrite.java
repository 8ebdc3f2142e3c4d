package io.quarkiverse.raftconfig.cli;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.api.writes.WriteRequests;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.Change;
import io.quarkiverse.raftconfig.cli.report.OwnNames;
import io.quarkiverse.raftconfig.cli.report.WriteResponse;

/** Sends the write of the properties that the user has named, and shows it with their old values, which the response lacks. */
final class PropertyWrite {
    private PropertyWrite() {
    }

    /** A request that makes all {@code changes} in one revision. */
    static Request ofSeveral(CommandContext context, List<WriteRequests.Change> changes) {
        // HttpURLConnection can't send PATCH.
        return context.request("POST", "transactions").body(new WriteRequests.Transaction(null, List.of(), List.of(), changes));
    }

    /** Rejects what can't be one write. */
    static void check(List<String> names, PlanOptions plan, WriteOptions write) {
        if (new HashSet<>(names).size() < names.size()) {
            throw CommandFailure.usage("A property is named twice. Name each one once.");
        } else if (names.size() > 1 && (plan.at != null || plan.until != null)) {
            throw CommandFailure.usage("--at and --for plan the change of one property. Leave them out, or name only one.");
        } else if (plan.at != null && write.restarts) {
            throw CommandFailure
                    .usage("--restart can't wait for --at. Leave it out, and run raft-config restart at that time.");
        }
    }

    /** Empty if the property does not exist. */
    static Optional<PropertyView> find(CommandContext context, String name) {
        try {
            return Optional.of(context.store().send(context.request("GET", "properties", name)).as(PropertyView.class));
        } catch (CommandFailure failure) {
            if (failure.is("not-found")) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    static void send(CommandContext context, List<String> names, Request request) {
        StoreWrite write = new StoreWrite(context, context.store());
        // Without it, a store of the previous release treats a return to the earlier values as an undo.
        WriteResponse response = write.send(request.prefer("intent=change"));
        write.finish(response,
                () -> context.writeReport(context.store()).of(response.withOldValues(oldValues(context, names, response))));
    }

    /** By their stored names. */
    private static Map<String, PropertyView> oldValues(CommandContext context, List<String> names, WriteResponse response) {
        Map<String, PropertyView> values = new HashMap<>();
        for (Change change : response.changes()) {
            boolean mayHaveExisted = change.isRemoval() || change.version() > 1 || change.planned() != null;
            names.stream()
                    .filter(name -> mayHaveExisted && (response.single() != null || context.stored(name).equals(change.name())
                            || (name.equals(OwnNames.withoutProfile(change.name())) && !names.contains(change.name()))))
                    .findFirst()
                    .map(name -> context.store().tryToRead(context.request("GET", "properties", name)
                            .with("revision", response.isDryRun() ? null : response.revision() - 1), PropertyView.class))
                    .ifPresent(old -> values.put(change.name(), old));
        }
        return values;
    }
}
