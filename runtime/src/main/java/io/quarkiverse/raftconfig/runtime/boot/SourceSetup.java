package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.eclipse.microprofile.config.Config;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.settings.SettingsReader;
import io.quarkiverse.raftconfig.runtime.settings.StartupValues;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.CollectionSyntax;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkiverse.raftconfig.runtime.source.ListedNames;
import io.quarkiverse.raftconfig.runtime.source.OwnProperties;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.SmallRyeConfig;

/**
 * Sets up the config source, while the application's configuration is still being created.
 *
 * @param isUnmapped true for names below a {@code @ConfigMapping} that it does not map: no application starts with one. During
 *        an update or a downgrade of the application, the store may have names that only the other version maps
 */
record SourceSetup(ValidatedSettings settings, Schema schema, ConfigSourceContext context, List<String> profiles,
        Predicate<String> isUnmapped) {

    static SourceSetup of(ValidatedSettings settings, Schema schema, ConfigBuilderSettings builderSettings,
            ConfigSourceContext context) {
        boolean isValidated = SettingsReader.isTrue(context, SmallRyeConfig.SMALLRYE_CONFIG_MAPPING_VALIDATE_UNKNOWN, true);
        return new SourceSetup(settings, schema, context, settings.profiles(context.getProfiles()),
                name -> isValidated && !schema.notMappedBy(name).isEmpty() && !builderSettings.ignores(name));
    }

    RaftConfigSource createSource(StartupValues values, NameRules names, Node node, Executor notifier) {
        if (!values.areAll()) {
            RaftConfigLog.LOG.valuesLeftOut(node.status().nodeName(), values.setting());
        }
        return createSource(values.state(), names, notifier, node.limits());
    }

    RaftConfigSource createSource(Supplier<StateWithTrial> state, NameRules names, Executor notifier, TimeLimits limits) {
        CollectionSyntax syntax = new CollectionSyntax(schema::isMap, schema::isMappedMap, schema::isSingle);
        OwnProperties own = settings.application()
                .map(name -> new OwnProperties(name, context.getProfiles(), syntax, names::namesOfSetting)).orElse(null);
        ListedNames listed = new ListedNames(
                settings.mapping().listOtherApplications() ? null : PropertyOwners.readWith(profiles.stream()), isUnmapped);
        return new RaftConfigSource(state, names::isProtected, listed, syntax, own, settings.mapping().ordinal(),
                SettingsReader.isTrue(context, Config.PROPERTY_EXPRESSIONS_ENABLED, true), notifier, limits);
    }

    void warnOfUnmapped(StateWithTrial state, String nodeId) {
        List<String> unlisted = state.properties().keySet().stream().filter(name -> ParsedName.of(name).isReadWith(profiles))
                .filter(isUnmapped).toList();
        if (!unlisted.isEmpty()) {
            RaftConfigLog.LOG.notMapped(nodeId, unlisted.size(), unlisted.getFirst());
        }
    }

    boolean isInitJob() {
        return SettingsReader.isTrue(context, "quarkus.init-and-exit", false);
    }

    /** For the report of a start, which may fail before the configuration is complete. */
    ApplicationBuild build() {
        String name = settings
                .applicationOr(() -> Optional.ofNullable(SettingsReader.value(context, "quarkus.application.name")));
        return new ApplicationBuild(name, schema.fingerprint(), profiles);
    }
}
