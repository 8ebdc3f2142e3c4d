package io.quarkiverse.raftconfig.rest.applications;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.rest.cluster.ConsoleSettings;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.usage.DeployedValues;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;

/** Builds the JSON for the {@link DeployedValues} of the application on this node. */
public final class DeployedValueViews {

    private final DeployedValues deployed;
    private final OverrideResolver overrideResolver;
    private final boolean areShown;
    private final Predicate<String> isSecret;

    public DeployedValueViews(UsageReporter usageReporter, ConfigClient client, ConsoleSettings settings) {
        this.isSecret = name -> client.writer().secrets().isDeployedSecret(settings.profiles(), name, null);
        this.deployed = new DeployedValues(usageReporter);
        this.overrideResolver = usageReporter.overrideResolver();
        this.areShown = settings.otherValues();
    }

    /** Those of {@link DeployedValues#names} that follow {@code after}. */
    SortedSet<String> names(String prefix, @Nullable String after) {
        return !areShown ? new TreeSet<>()
                : deployed.names(prefix).filter(it -> after == null || it.compareTo(after) > 0)
                        .collect(Collectors.toCollection(TreeSet::new));
    }

    /** A property that is not stored, with the value that the application gets. */
    ObjectNode view(String name, boolean environment) {
        ObjectNode view = Json.object().put("name", name);
        add(view, name, environment);
        return view;
    }

    /**
     * Adds the value that the application gets for a name, and its source. Only some callers may see the environment of this
     * process.
     */
    void add(ObjectNode view, String name, boolean environment) {
        if (areShown && deployed.isKnown(name)) {
            add(view, name, overrideResolver.value(name), environment);
        }
    }

    /** Adds to a stored property what the application would get without it. */
    void addDeployed(ObjectNode property, String name, boolean environment) {
        if (areShown && deployed.isKnown(name)) {
            add(property.putObject("deployed"), name, overrideResolver.deployedValue(name), environment);
        }
    }

    private void add(ObjectNode view, String name, OverrideResolver.@Nullable Value found, boolean environment) {
        OverrideResolver.Value value = deployed.orDefault(name, found);
        if (value == null) {
            view.putNull("value").putNull("source");
            return;
        }
        OverrideResolver.Winner winner = value.winner();
        view.put("source", winner.source()).put("ordinal", winner.ordinal());
        if (winner.isReplicated()) {
            // From a property with a profile in front, or from another form of a list, which has its own place in the responses.
            if (!winner.name().equals(view.path("name").textValue())) {
                view.put("storedAs", winner.name());
            }
            return;
        }
        PropertyViews.putValue(view, value.text(), deployed.isHidden(name, value, environment) || isSecret.test(name));
    }
}
