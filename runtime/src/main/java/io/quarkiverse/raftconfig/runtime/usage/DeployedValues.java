package io.quarkiverse.raftconfig.runtime.usage;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.SourceNames;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;

/**
 * What the application on this node gets from other config sources, for the properties that it declares or reads, and for log
 * levels.
 */
public record DeployedValues(UsageReporter usageReporter) {

    private static final String LOG_LEVEL = "quarkus.log.level";

    /**
     * The declared names, and those of the elements of declared lists and maps, some twice. If the prefix is an element, also
     * those that it could have.
     */
    public Stream<String> names(String prefix) {
        Stream<String> configured = usageReporter.overrideResolver().names()
                .filter(it -> it.startsWith(prefix) && ParsedName.of(it).profile() == null && isKnown(it));
        return Stream.of(declared(), configured, usageReporter.schema().partsBelow(prefix)).flatMap(it -> it)
                .filter(it -> it.startsWith(prefix) && usageReporter.names().canBeStored(it)
                        && !usageReporter.schema().isOtherName(it));
    }

    private Stream<String> declared() {
        Stream<PropertyDeclaration> places = Stream.of(usageReporter.schema().declarations().stream(),
                usageReporter.schema().readsByName(), new NamedSettings(usageReporter).all()).flatMap(it -> it);
        return Stream.concat(Stream.of(LOG_LEVEL), places.map(PropertyDeclaration::name).filter(it -> !it.contains("*")));
    }

    /** Log levels can be changed, though the schema does not have them. */
    public boolean isKnown(String name) {
        return !usageReporter.schema().declarationsOf(name).isEmpty() || LogLevelNames.isSetBy(name)
                || new UndeclaredReads(usageReporter).include(name);
    }

    /** {@code found}, or else the default in the code; null if there is none. */
    public OverrideResolver.@Nullable Value orDefault(String name, OverrideResolver.@Nullable Value found) {
        return found != null ? found
                : usageReporter.schema().declarationsOf(name).stream().flatMap(it -> Stream.ofNullable(it.defaultValue()))
                        .findFirst()
                        .map(it -> new OverrideResolver.Value(it,
                                new OverrideResolver.Winner(name, SourceNames.DEFAULTS, Integer.MIN_VALUE)))
                        .orElse(null);
    }

    /** Whether nobody may see the value, or find out whether it equals another one. */
    boolean isSecret(String name, OverrideResolver.Value value) {
        return value.text() == null || usageReporter.names().isSecret(name, value.text())
                || !usageReporter.names().canBeStored(name);
    }

    /** @param environment whether the reader may see the values that were not packaged with the application */
    public boolean isHidden(String name, OverrideResolver.Value value, boolean environment) {
        return isSecret(name, value) || (!value.winner().isReplicated()
                && (EmbeddedPasswords.areIn(String.valueOf(value.text())) || !(environment || isPackaged(value))));
    }

    boolean isPackaged(OverrideResolver.Value value) {
        return usageReporter.overrideResolver().isPackaged(value.winner());
    }

    /**
     * The values as if nothing were stored. Of a value that was not packaged, it shows only that a declared name or a log
     * level has one.
     *
     * @param wasSecret true for further names whose values are hidden
     */
    public List<SchemaDescription.Deployed> forOtherNodes(Predicate<String> wasSecret) {
        Set<String> declared = declared().collect(Collectors.toSet());
        List<SchemaDescription.Deployed> all = new ArrayList<>();
        names("").distinct().sorted().forEach(name -> {
            OverrideResolver.Value value = orDefault(name,
                    declared.contains(name) ? inAnyForm(name) : usageReporter.overrideResolver().deployedValue(name));
            if (value != null && (declared.contains(name) || LogLevelNames.isSetBy(name) || isPackaged(value))) {
                boolean isHidden = isHidden(name, value, false) || wasSecret.test(name);
                all.add(new SchemaDescription.Deployed(name, isHidden ? null : value.text(),
                        withoutDirectory(String.valueOf(value.winner().source())), value.winner().ordinal()));
            }
        });
        return all;
    }

    /**
     * Other nodes don't get the elements of a list from the environment, nor the other names of a setting. So these count for
     * {@code name}, which would otherwise seem to have no value, or a weaker one.
     */
    private OverrideResolver.@Nullable Value inAnyForm(String name) {
        OverrideResolver.Value used = usageReporter.overrideResolver().deployedValueInAnyForm(name);
        boolean isSentItself = used != null && isPackaged(used) && ParsedName.of(used.winner().name()).list() != null;
        return isSentItself ? usageReporter.overrideResolver().deployedValue(name) : used;
    }

    /** The name of a source has the URL of its file. */
    private static String withoutDirectory(String source) {
        return source.replaceFirst("=.*/", "=");
    }
}
