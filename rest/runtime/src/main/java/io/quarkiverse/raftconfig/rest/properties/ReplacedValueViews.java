package io.quarkiverse.raftconfig.rest.properties;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.api.properties.NotesView;
import io.quarkiverse.raftconfig.api.properties.ValueView;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.checks.model.ReplacedValue;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.runtime.usage.ReplacedValueFinder;
import io.quarkiverse.raftconfig.runtime.usage.ReplacedValueFinder.Shown;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;

/**
 * Shows the deployed values that a new property replaces. It shows no value that the caller could not read from
 * the schema of that application, or from the effective properties of this node.
 *
 * @param build of the application on this node
 * @param areShown the setting {@code console.other-values}
 */
record ReplacedValueViews(Node node, UsageReporter usageReporter, ApplicationBuild build, boolean areShown) {

    /** For the application on this node. */
    ReplacedValueFinder finder(HypotheticalState before, HypotheticalState after, Rights rights) {
        return new ReplacedValueFinder(usageReporter, before, after,
                !areShown ? Shown.NONE : rights.have(Right.ADMIN) ? Shown.ALL : Shown.PACKAGED);
    }

    /** Overrides come first. */
    List<NotesView.Replaced> of(Property property, ReplacedValueFinder here, CombinedCheckResults checkResults, Rights rights) {
        String name = property.name();
        List<NotesView.Replaced> entries = new ArrayList<>();
        ReplacedValue own = here.replacedBy(name, () -> isSecret(property, build, null));
        if (own != null) {
            entries.add(entry(build, own, property, rights.mayRead(name)));
        }
        checkResults.propertyResults(name).forEach((other, propertyResult) -> {
            ReplacedValue replaced = propertyResult.replaced();
            if (replaced != null) {
                entries.add(entry(other, replaced.packagedOnly(), property,
                        rights.coverAll(Right.READ, ParsedName.withProfile(other.application(), ""))));
            }
        });
        return entries.stream().distinct().sorted(Comparator.comparing(it -> !it.override())).toList();
    }

    /** This node may know a secret that the instance does not. */
    private NotesView.Replaced entry(ApplicationBuild of, ReplacedValue replaced, Property property, boolean mayRead) {
        String value = replaced.value();
        boolean isHidden = value == null || !mayRead || isSecret(property, of, value);
        return new NotesView.Replaced(of.application(), ValueView.of(value, isHidden), replaced.source(),
                replaced.isOverride());
    }

    /** @param deployed the value that {@code property} replaces; null if it is not known */
    private boolean isSecret(Property property, ApplicationBuild reader, @Nullable String deployed) {
        NameRules names = usageReporter.names();
        return SecretClassifier.isStoredSecret(property, names) || new SecretClassifier(names, node.state())
                .isDeployedSecret(reader.profiles(), ParsedName.of(property.name()).withoutProfile(), deployed);
    }
}
