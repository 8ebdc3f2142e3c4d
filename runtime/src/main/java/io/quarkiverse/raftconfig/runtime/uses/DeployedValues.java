package io.quarkiverse.raftconfig.runtime.uses;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.SchemaDescription;
import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SysPropConfigSource;

/** What the application on this node gets from other config sources, for properties that it declares and for log levels. */
public record DeployedValues(UsageReporter usageReporter) {

    /** {@code application.properties} in the application has 250, and a file beside it 260. Above are environment variables. */
    private static final int ENVIRONMENT_ORDINAL = 260;
    private static final String LOG_LEVEL = "quarkus.log.level";
    static final String DEFAULTS = "DefaultValuesConfigSource";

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
        return Stream.concat(Stream.of(LOG_LEVEL),
                usageReporter.schema().declarations().stream().map(PropertyDeclaration::name).filter(it -> !it.contains("*")));
    }

    /** Log levels can be changed, though the schema does not have them. */
    public boolean isKnown(String name) {
        return !usageReporter.schema().declarationsOf(name).isEmpty() || LogLevelNames.isSetBy(name);
    }

    /** {@code found}, or else the default in the code; null if there is none. */
    public OverrideResolver.@Nullable Value orDefault(String name, OverrideResolver.@Nullable Value found) {
        return found != null ? found
                : usageReporter.schema().declarationsOf(name).stream().flatMap(it -> Stream.ofNullable(it.defaultValue()))
                        .findFirst()
                        .map(it -> new OverrideResolver.Value(it,
                                new OverrideResolver.Winner(name, DEFAULTS, Integer.MIN_VALUE)))
                        .orElse(null);
    }

    /** @param environment whether the reader may see the environment of this process */
    public boolean isHidden(String name, OverrideResolver.Value value, boolean environment) {
        return value.text() == null || usageReporter.names().isSecret(name, value.text())
                || !usageReporter.names().canBeStored(name)
                || (isOfEnvironment(value) && !environment);
    }

    static boolean isOfEnvironment(OverrideResolver.Value value) {
        String source = String.valueOf(value.winner().source());
        // CONFIG_ORDINAL can give them a lower one.
        return value.winner().ordinal() >= ENVIRONMENT_ORDINAL || source.startsWith(EnvConfigSource.NAME)
                || source.startsWith(SysPropConfigSource.NAME);
    }

    /** The values as if nothing were stored. Of the environment, it shows only that a declared name is set there. */
    public List<SchemaDescription.Deployed> forOtherNodes() {
        Set<String> declared = declared().collect(Collectors.toSet());
        List<SchemaDescription.Deployed> all = new ArrayList<>();
        names("").distinct().sorted().forEach(name -> {
            OverrideResolver.Value value = orDefault(name, usageReporter.overrideResolver().deployedValue(name));
            if (value != null && (declared.contains(name) || !isOfEnvironment(value))) {
                all.add(new SchemaDescription.Deployed(name, isHidden(name, value, false) ? null : value.text(),
                        withoutDirectory(String.valueOf(value.winner().source())), value.winner().ordinal()));
            }
        });
        return all;
    }

    /** The name of a source has the URL of its file. */
    private static String withoutDirectory(String source) {
        return source.replaceFirst("=.*/", "=");
    }
}
