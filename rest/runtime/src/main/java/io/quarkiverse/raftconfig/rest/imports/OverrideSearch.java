package io.quarkiverse.raftconfig.rest.imports;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.rest.properties.WriteRequest;
import io.quarkiverse.raftconfig.runtime.usage.OutdatedValueFinder;
import io.quarkiverse.raftconfig.runtime.usage.ReplacedValueFinder;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.kinds.ImportWrite;
import io.quarkiverse.raftconfig.writes.model.ImportDrift;
import io.smallrye.mutiny.Uni;

/**
 * Finds the values of a file that would replace what somebody has overridden for a deployment, such as in a mounted
 * {@code config/application.properties}. They are drift (docs/design/imports.md).
 *
 * @param build of the application on this node
 */
public record OverrideSearch(ConfigClient client, UsageReporter usageReporter, ApplicationBuild build) {

    /** Asks the running applications about the names that the store lacks. */
    Uni<List<ImportDrift>> replacedBy(PropertyFiles.Import file, ClientVisibleState state) {
        WriteRequest request = file.request();
        List<Change> added = file.values().entrySet().stream()
                .filter(it -> it.getValue() != null && file.options().covers(it.getKey()) && state.find(it.getKey()) == null
                        && client.validator().canStore(it.getKey()))
                .map(it -> new Change(it.getKey(), it.getValue(), Expectation.none())).toList();
        if (added.isEmpty()) {
            return Uni.createFrom().item(List.of());
        }
        List<ImportDrift> here = inThisApplication(added);
        ImportOptions options = file.options();
        if (options.source() == null && options.safeguards().protectsOverrides() && !options.keepsDrift()) {
            // The check of the write finds the others, and there is no other drift to list with them.
            return Uni.createFrom().item(here);
        }
        return client.overridesOfOtherApplications(request.write(ImportWrite.KIND, request.transaction(null, added)))
                .map(others -> Stream.concat(here.stream(), others.stream()).distinct().toList());
    }

    private List<ImportDrift> inThisApplication(List<Change> added) {
        OutdatedValueFinder stored = usageReporter.outdatedValueFinder();
        ReplacedValueFinder finder = new ReplacedValueFinder(usageReporter, stored.after(List.of()), stored.after(added),
                ReplacedValueFinder.Shown.NONE);
        SecretClassifier secrets = client.writer().secrets();
        return added.stream().flatMap(change -> {
            String name = change.name();
            BooleanSupplier isSecret = () -> secrets.isSecret(name, change.value())
                    || secrets.isDeployedSecret(build.profiles(), ParsedName.of(name).withoutProfile(), null);
            return ImportDrift.ofOverride(name, build.application(), finder.replacedBy(name, isSecret));
        }).toList();
    }
}
