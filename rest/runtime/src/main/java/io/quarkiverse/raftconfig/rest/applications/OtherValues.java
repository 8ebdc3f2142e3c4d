package io.quarkiverse.raftconfig.rest.applications;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.properties.name.LogLevel;
import io.quarkiverse.raftconfig.properties.name.Name;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.rest.cluster.ConsoleSettings;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.Views;
import io.quarkiverse.raftconfig.runtime.schema.Declaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.Shadows;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;

/**
 * The values that the application on this node gets from other config sources, for properties that it declares and log levels.
 */
public final class OtherValues {
    /** {@code application.properties} in the application has 250, and a file beside it 260. Above are environment variables. */
    private static final int ENVIRONMENT_ORDINAL = 260;
    private static final String LOG_LEVEL = "quarkus.log.level";
    private static final String DEFAULTS = "DefaultValuesConfigSource";

    private final Schema schema;
    private final Shadows shadows;
    private final NameRules names;
    private final boolean areShown;

    public OtherValues(Schema schema, Shadows shadows, ConfigClient client, ConsoleSettings settings) {
        this.schema = schema;
        this.shadows = shadows;
        this.names = client.validator().names();
        this.areShown = settings.otherValues();
    }

    /**
     * The declared names after {@code after}, and those of the elements of declared lists and maps. If the prefix is an
     * element, also those that it could have.
     */
    SortedSet<String> names(String prefix, @Nullable String after) {
        if (!areShown) {
            return new TreeSet<>();
        }
        Stream<String> declared = Stream.concat(Stream.of(LOG_LEVEL),
                schema.declarations().stream().map(Declaration::name).filter(it -> !it.contains("*")));
        Stream<String> configured = StreamSupport
                .stream(ConfigProvider.getConfig().getPropertyNames().spliterator(), false)
                .filter(it -> it.startsWith(prefix) && Name.of(it).profile() == null && isKnown(it));
        return Stream.of(declared, configured, schema.partsBelow(prefix)).flatMap(it -> it)
                .filter(it -> it.startsWith(prefix) && (after == null || it.compareTo(after) > 0) && !names.isProtected(it))
                .filter(it -> !schema.isOtherName(it)).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Log levels can be changed, though the schema does not have them. */
    private boolean isKnown(String name) {
        return !schema.declarationsOf(name).isEmpty() || LogLevel.category(name) != null;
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
        if (areShown && isKnown(name)) {
            add(view, name, shadows.value(name), environment);
        }
    }

    /** Adds to a stored property what the application would get without it. */
    void addDeployed(ObjectNode property, String name, boolean environment) {
        if (areShown && isKnown(name)) {
            add(property.putObject("deployed"), name, shadows.deployedValue(name), environment);
        }
    }

    private void add(ObjectNode view, String name, Shadows.@Nullable Value found, boolean environment) {
        Shadows.Value value = found;
        if (value == null) {
            value = schema.declarationsOf(name).stream().flatMap(it -> Stream.ofNullable(it.defaultValue())).findFirst()
                    .map(it -> new Shadows.Value(it, new Shadows.Winner(name, DEFAULTS, Integer.MIN_VALUE))).orElse(null);
        }
        if (value == null) {
            view.putNull("value").putNull("source");
            return;
        }
        Shadows.Winner winner = value.winner();
        view.put("source", winner.source()).put("ordinal", winner.ordinal());
        if (winner.isReplicated()) {
            // From a property with a profile in front, or from another form of a list, which has its own place in the responses.
            if (!winner.name().equals(view.path("name").textValue())) {
                view.put("storedAs", winner.name());
            }
            return;
        }
        boolean isHidden = value.text() == null || names.isSecret(name) || names.isProtected(name)
                || (winner.ordinal() >= ENVIRONMENT_ORDINAL && !environment);
        Views.putValue(view, value.text(), isHidden);
    }
}
