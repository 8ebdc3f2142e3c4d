package io.quarkiverse.raftconfig.deployment.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.SecuritySettings;
import io.quarkiverse.raftconfig.properties.name.StorableSettings;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.FixedSettings;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkus.deployment.configuration.BuildTimeConfigurationReader.ReadResult;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigMappings.ConfigClass;

/**
 * The settings of Quarkus and its extensions in this build. Only the build knows all of them: at run time, the mappings of
 * build-time settings are absent.
 *
 * @param artifacts the ids of the application's dependencies
 */
record PlatformSettings(ReadResult mappings, Set<String> artifacts, ConstraintTexts constraints) {

    private static final String QUARKUS = "quarkus.";
    private static final String SETTING = "quarkus.raft-config.open";
    /** By the artifact of an extension, the beginning of the names that it passes to its library. */
    private static final Map<String, String> LIBRARIES = Map.of("quarkus-kafka-client", "kafka", "camel-quarkus-core", "camel.",
            "quarkus-messaging-pulsar", "pulsar.", "quarkus-messaging-amqp", "amqp-", "quarkus-messaging-rabbitmq", "rabbitmq-",
            "quarkus-opentelemetry", "otel.", "quarkus-resteasy-common", "resteasy.");
    /** No mapping has these, but the build reads them. */
    private static final List<String> FIXED_CHANNELS = List.of("mp.messaging.incoming.*.connector",
            "mp.messaging.outgoing.*.connector");

    /** See {@link DeclarationTrait#LIBRARY}. */
    Stream<PropertyDeclaration> libraries() {
        return LIBRARIES.entrySet().stream().filter(it -> artifacts.contains(it.getKey()))
                .map(it -> text(it.getValue(), it.getKey()).with(DeclarationTrait.LIBRARY));
    }

    /** Whether an installed extension uses the first two segments of {@code name}, such as {@code quarkus.http}. */
    boolean hasExtensionFor(String name) {
        String extension = Schema.extensionOf(name);
        return mappings.getAllMappings().stream().anyMatch(it -> ParsedName.isBelow(extension, it.getPrefix())
                || (ParsedName.isBelow(it.getPrefix(), extension)
                        && it.getProperties().keySet().stream().anyMatch(known -> ParsedName.isBelow(extension, known))));
    }

    /**
     * The {@link TunableSettings}, without those that have a declaration already.
     *
     * @param declared includes the settings that are opened or live
     */
    List<PropertyDeclaration> tunable(List<PropertyDeclaration> declared) {
        Set<String> opened = declared.stream().filter(PropertyDeclaration::isBelowOpenedPrefix).map(PropertyDeclaration::name)
                .collect(Collectors.toSet());
        // The setting "live" declares these for each client, pool, cache or method, so that a wrong key is rejected.
        Set<String> live = declared.stream().filter(it -> it.has(DeclarationTrait.SETTING))
                .map(it -> Schema.extensionOf(it.name())).collect(Collectors.toSet());
        return tunable(mappings.getRunTimeMappings(), constraints).filter(it -> !opened.contains(it.name()))
                .filter(it -> !(StorableSettings.haveFormOf(it.name()) && live.contains(Schema.extensionOf(it.name()))))
                .toList();
    }

    static Stream<PropertyDeclaration> tunable(List<ConfigClass> atRunTime, ConstraintTexts constraints) {
        return atRunTime.stream()
                .flatMap(it -> MappedDeclarations.ofMapping(it.getType(), it.getPrefix(), false, constraints).stream())
                .flatMap(it -> Stream.ofNullable(TunableSettings.of(it)));
    }

    /** The content of {@link FixedSettings}. An extension without run-time settings needs only one declaration. */
    List<PropertyDeclaration> phases() {
        List<String> atRunTime = names(mappings.getRunTimeMappings()).toList();
        Set<String> extensions = atRunTime.stream().map(Schema::extensionOf).collect(Collectors.toSet());
        Stream<String> fixed = Stream.of(mappings.getBuildTimeMappings(), mappings.getBuildTimeRunTimeMappings())
                .flatMap(PlatformSettings::names).map(name -> {
                    String extension = Schema.extensionOf(name);
                    return extensions.contains(extension) || extension.equals(name) ? name : extension + ".*";
                });
        return Stream.concat(atRunTime.stream().map(it -> text(it, "").with(DeclarationTrait.OPENED)),
                fixed.distinct().map(it -> text(it, "").with(DeclarationTrait.FIXED)))
                .filter(it -> SecuritySettings.mayBeOpened(it.name())).toList();
    }

    /** A list has the name of its elements, and its own. */
    private static Stream<String> names(List<ConfigClass> classes) {
        return classes.stream().flatMap(it -> it.getProperties().keySet().stream())
                .flatMap(name -> Stream.of(name, name.replaceFirst("\\[\\*]$", ""))).distinct();
    }

    /** The settings below the {@code prefixes} in {@code quarkus.raft-config.open}. */
    List<PropertyDeclaration> opened(List<String> prefixes) {
        List<PropertyDeclaration> all = new ArrayList<>();
        for (String given : prefixes) {
            String prefix = given.replaceFirst("\\.\\*?$", "");
            List<PropertyDeclaration> found = prefix.startsWith(QUARKUS) ? mapped(prefix) : unmapped(prefix);
            if (found.stream().noneMatch(it -> it.has(DeclarationTrait.OPENED) && SecuritySettings.mayBeOpened(it.name()))) {
                throw new ConfigurationException(SETTING + " has " + given
                        + ", which opens nothing. Each prefix must cover "
                        + "run-time settings of an installed extension, such as quarkus.datasource. Authentication, TLS, logging and "
                        + "this extension can't be opened.", Set.of(SETTING));
            }
            all.addAll(found);
        }
        return all;
    }

    private List<PropertyDeclaration> mapped(String prefix) {
        Stream<PropertyDeclaration> atRunTime = below(prefix, mappings.getRunTimeMappings())
                .filter(it -> !SecuritySettings.isOfCors(it.name()) || SecuritySettings.isOfCors(prefix))
                .map(it -> it.with(DeclarationTrait.OPENED));
        // Without their types, of which the application may lack the classes.
        Stream<PropertyDeclaration> fixed = Stream.of(mappings.getBuildTimeMappings(), mappings.getBuildTimeRunTimeMappings())
                .flatMap(it -> below(prefix, it))
                .map(it -> new PropertyDeclaration(it.name(), ValueType.of(String.class), true, false, it.declaredIn(),
                        it.member(),
                        true,
                        null, List.of(), null, false, it.traits()).with(DeclarationTrait.FIXED));
        return Stream.concat(atRunTime, fixed).toList();
    }

    private Stream<PropertyDeclaration> below(String prefix, List<ConfigClass> classes) {
        return classes.stream()
                .filter(it -> ParsedName.isBelow(it.getPrefix(), prefix) || ParsedName.isBelow(prefix, it.getPrefix()))
                .flatMap(it -> MappedDeclarations.ofMapping(it.getType(), it.getPrefix(), false, constraints).stream())
                .flatMap(it -> Stream.ofNullable(within(prefix, it)));
    }

    /** Null unless it is below {@code prefix}. A key in the prefix, such as the name of a client, takes the place of a star. */
    private static @Nullable PropertyDeclaration within(String prefix, PropertyDeclaration setting) {
        List<String> wanted = ParsedName.of(prefix).segments().stream().map(ParsedName.Segment::upToHere).toList();
        String name = setting.name();
        for (int i = 1; i < wanted.size(); i++) {
            String wild = wanted.get(i - 1) + ".*";
            if (name.startsWith(wild + ".")) {
                name = wanted.get(i) + name.substring(wild.length());
            }
        }
        return !ParsedName.isBelow(prefix, name) ? null
                : new PropertyDeclaration(name, setting.type(), setting.optional(), false, setting.declaredIn(),
                        setting.member(), true,
                        setting.converter(), setting.constraints(), null, false, setting.traits());
    }

    /** Libraries such as Kafka's have no mappings, so any name may be one of theirs. */
    private static List<PropertyDeclaration> unmapped(String prefix) {
        if (prefix.contains("*") || NameRules.DEFAULTS.canBeStored(prefix + ".x") || prefix.equals("quarkus")) {
            return List.of();
        }
        return Stream.concat(Stream.of(text(prefix + ".*", prefix).with(DeclarationTrait.OPENED)),
                FIXED_CHANNELS.stream().map(it -> text(it, prefix).with(DeclarationTrait.FIXED))
                        .flatMap(it -> Stream.ofNullable(within(prefix, it))))
                .toList();
    }

    private static PropertyDeclaration text(String name, String library) {
        return new PropertyDeclaration(name, ValueType.of(String.class), true, false, library, "start()", false, null,
                List.of());
    }
}
