package io.quarkiverse.raftconfig.rest.applications;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.OriginView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.api.properties.ValueView;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.rest.cluster.ConsoleSettings;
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

    /**
     * The value that the application gets for a name, and its source; null if that is not shown. Only some callers may see the
     * environment of this process.
     */
    @Nullable
    OriginView used(String name, boolean environment) {
        return isShown(name) ? origin(name, overrideResolver.value(name), name, environment) : null;
    }

    /** What the application would get without the stored property; null if that is not shown. */
    @Nullable
    OriginView withoutStored(String name, boolean environment) {
        return isShown(name) ? origin(name, overrideResolver.deployedValue(name), null, environment) : null;
    }

    /** What overrides a stored property, with its value if that is shown. */
    UsageView.Shadow shadow(OverrideResolver.Winner winner, boolean environment) {
        String name = ParsedName.of(winner.name()).withoutProfile();
        return switch (isShown(name) ? origin(name, overrideResolver.value(name), winner.name(), environment) : null) {
            case null -> PropertyViews.shadow(winner);
            case OriginView.None _ ->
                new UsageView.Shadow(null, winner.ordinal(), winner.name(), null, ValueView.of(null, false));
            case OriginView.Found(var source, var ordinal, var storedAs, var content) ->
                new UsageView.Shadow(source, ordinal, winner.name(), storedAs, content);
        };
    }

    private boolean isShown(String name) {
        return areShown && deployed.isKnown(name);
    }

    /** @param shownAs the name beside it in the response */
    private OriginView origin(String name, OverrideResolver.@Nullable Value found, @Nullable String shownAs,
            boolean environment) {
        OverrideResolver.Value value = deployed.orDefault(name, found);
        if (value == null) {
            return OriginView.NONE;
        }
        OverrideResolver.Winner winner = value.winner();
        if (winner.isReplicated()) {
            // From a property with a profile in front, or from another form of a list, which has its own place in the responses.
            return new OriginView.Found(winner.source(), winner.ordinal(), winner.name().equals(shownAs) ? null : winner.name(),
                    null);
        }
        return new OriginView.Found(winner.source(), winner.ordinal(), null,
                ValueView.of(value.text(), deployed.isHidden(name, value, environment) || isSecret.test(name)));
    }
}
