package io.quarkiverse.raftconfig.runtime.boot;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.runtime.schema.PropertyReferences;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.settings.PrefixRightsSettings;
import io.quarkiverse.raftconfig.runtime.settings.SettingsReader;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/** The checks of a start that need all sources of the application's configuration. */
record CompleteConfigChecks(SmallRyeConfig config, RaftConfigSource source, ValidatedSettings settings, Node node) {
    /**
     * Finds the names to which settings refer. Those of security settings become protected. Warns if there are values of
     * such names: an older version may have stored them.
     */
    void protectReferences(NameRules names, Schema schema) {
        SecuritySettingsInterceptor.readAll(config.getPropertyNames().iterator(), config::getConfigValue);
        source.protectedNamesChanged();
        PropertyReferences.restrict(config, source, names, schema);
        String nodeId = node.status().nodeName();
        Set<String> stored = node.state().visible().table().properties().keySet();
        String ignored = stored.stream().filter(name -> names.referringSetting(name) != null)
                .map(name -> name + " by " + names.referringSetting(name)).collect(Collectors.joining(", "));
        if (!ignored.isEmpty()) {
            RaftConfigLog.LOG.referencesIgnored(nodeId, ignored);
        }
        Predicate<String> isOwn = name -> settings.application().filter(it -> it.equals(ParsedName.of(name).profile()))
                .isPresent() || (names.embedding().isEmbedded() && names.isSettingOfEmbedding(name));
        List<String> notOpened = stored.stream().filter(isOwn).filter(names::needsOpening).filter(names::isProtected).toList();
        if (!notOpened.isEmpty()) {
            RaftConfigLog.LOG.settingsNotOpened(nodeId, PropertyName.shortened(notOpened, name -> name));
        }
        String ofLibraries = stored.stream().filter(names::isProtectedForLibrary).collect(Collectors.joining(", "));
        if (!ofLibraries.isEmpty()) {
            RaftConfigLog.LOG.securityOfLibrariesIgnored(nodeId, ofLibraries);
        }
    }

    void rejectLateSettings() {
        // Otherwise a setting whose expression refers to a replicated property would seem to have been set too late.
        source.without(() -> SettingsReader.names().stream().map(config::getConfigValue).toList())
                .forEach(this::rejectIfLate);
        PrefixRightsSettings.among(config.getPropertyNames().iterator())
                .forEach(name -> rejectIfLate(config.getConfigValue(name)));
    }

    /** Rejects a setting that has no effect, because it was not visible when the node started. */
    private void rejectIfLate(ConfigValue setting) {
        boolean isDefault = setting.getConfigSourceOrdinal() == Integer.MIN_VALUE;
        if (!isDefault && !Objects.equals(setting.getValue(), settings.initial().get(setting.getName()))) {
            Path directory = settings.dataDir();
            String advice = directory == null || node.isFollower() ? ""
                    : " If this was the first start, empty " + directory.toAbsolutePath()
                            + " before the next one: the node may have founded a cluster without this setting.";
            throw new ConfigurationException(setting.getName() + " is set in " + setting.getConfigSourceName()
                    + ", which is read after the node has started, so it has no effect. Set it as a system property, as an "
                    + "environment variable, in .env or in application.properties." + advice, Set.of(setting.getName()));
        }
    }
}
