package io.quarkiverse.raftconfig.runtime.boot;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.schema.PropertyReferences;
import io.quarkiverse.raftconfig.runtime.settings.PrefixRightsSettings;
import io.quarkiverse.raftconfig.runtime.settings.SettingsReader;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.source.LiveValues;
import io.quarkiverse.raftconfig.runtime.source.LogLevels;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/**
 * The second {@link StartPhase}: the application's configuration is complete. Its cached names, live values and log levels are
 * updated after each change.
 *
 * @param classes loads the application's classes
 */
public record ConfigReadyPhase(SourceReadyPhase sourcePhase, SmallRyeConfig config, ClassLoader classes, LiveValues liveValues,
        LiveComponentRegistry components, SettingWarnings settingWarnings) implements StartPhase {

    /**
     * @param validator checks the constraints of live mappings
     * @throws ConfigurationException if {@code config} has settings of this node that were not visible when the node started
     */
    public static ConfigReadyPhase of(SourceReadyPhase sourcePhase, SmallRyeConfig config, ClassLoader classes,
            ConfigValidator validator) {
        protectReferences(sourcePhase, config);
        rejectLateSettings(sourcePhase, config);
        Supplier<StateWithTrial> state = sourcePhase.values().state();
        LiveValues liveValues = new LiveValues(sourcePhase.source(), state, config, sourcePhase.builderSettings(), classes,
                validator);
        RaftConfigSource source = sourcePhase.source();
        List<String> profiles = source.profiles(config);
        LiveComponentRegistry components = new LiveComponentRegistry(state, profiles, sourcePhase.embedded()::onNotifier,
                liveValues,
                new LogLevels(config, source),
                new UnreadableSecrets(sourcePhase, profiles, name -> source.without(() -> config.getConfigValue(name)),
                        () -> config.getPropertyNames().iterator()));
        sourcePhase.afterEachChange(after -> {
            var unused = components.update(after);
        });
        var unused = components.update(state.get());
        SettingWarnings missed = new SettingWarnings(sourcePhase.embedded(), name(sourcePhase, config), profiles);
        // Logs the warnings at the start.
        missed.find();
        return new ConfigReadyPhase(sourcePhase, config, classes, liveValues, components, missed);
    }

    /** The name of the application. */
    public String name() {
        return name(sourcePhase, config);
    }

    private static String name(SourceReadyPhase sourcePhase, SmallRyeConfig config) {
        return sourcePhase.embedded().settings().application()
                .or(() -> config.getOptionalValue("quarkus.application.name", String.class)).orElse("application");
    }

    /** The profiles whose stored properties the application reads; the first one wins. */
    List<String> profiles() {
        return sourcePhase.source().profiles(config);
    }

    /**
     * Finds the names to which settings refer. Those of security settings become protected. Warns if there are values of
     * such names: an older version may have stored them.
     */
    private static void protectReferences(SourceReadyPhase sourcePhase, SmallRyeConfig config) {
        NameRules names = sourcePhase.embedded().nameRules();
        SecuritySettingsInterceptor.readAll(config.getPropertyNames().iterator(), config::getConfigValue);
        sourcePhase.source().protectedNamesChanged();
        PropertyReferences.restrict(config, sourcePhase.source(), names, sourcePhase.schema());
        EmbeddedNode embedded = sourcePhase.embedded();
        Set<String> stored = embedded.node().state().visible().table().properties().keySet();
        String ignored = stored.stream()
                .filter(name -> names.referringSetting(name) != null)
                .map(name -> name + " by " + names.referringSetting(name)).collect(Collectors.joining(", "));
        if (!ignored.isEmpty()) {
            RaftConfigLog.LOG.referencesIgnored(embedded.id(), ignored);
        }
        List<String> notOpened = stored.stream().filter(name -> embedded.settings().application()
                .filter(own -> own.equals(ParsedName.of(name).profile())).isPresent() && names.needsOpening(name)
                && names.isProtected(name))
                .toList();
        if (!notOpened.isEmpty()) {
            RaftConfigLog.LOG.settingsNotOpened(embedded.id(), PropertyName.shortened(notOpened, name -> name));
        }
        String ofLibraries = stored.stream().filter(names::isProtectedForLibrary).collect(Collectors.joining(", "));
        if (!ofLibraries.isEmpty()) {
            RaftConfigLog.LOG.securityOfLibrariesIgnored(embedded.id(), ofLibraries);
        }
    }

    private static void rejectLateSettings(SourceReadyPhase sourcePhase, SmallRyeConfig config) {
        // Otherwise a setting whose expression refers to a replicated property would seem to have been set too late.
        sourcePhase.source().without(() -> SettingsReader.names().stream().map(config::getConfigValue).toList())
                .forEach(setting -> rejectIfLate(setting, sourcePhase.embedded()));
        PrefixRightsSettings.among(config.getPropertyNames().iterator())
                .forEach(name -> rejectIfLate(config.getConfigValue(name), sourcePhase.embedded()));
    }

    /** Rejects a setting that has no effect, because it was not visible when the node started. */
    private static void rejectIfLate(ConfigValue setting, EmbeddedNode node) {
        boolean isDefault = setting.getConfigSourceOrdinal() == Integer.MIN_VALUE;
        if (!isDefault && !Objects.equals(setting.getValue(), node.settings().initial().get(setting.getName()))) {
            Path directory = node.settings().dataDir();
            throw new ConfigurationException(setting.getName() + " is set in " + setting.getConfigSourceName()
                    + ", which is read after the node has started, so it has no effect. Set it as a system property, as an "
                    + "environment variable, in .env or in application.properties."
                    + (directory == null ? "" : node.role().adviceAfterLateSetting(directory)),
                    Set.of(setting.getName()));
        }
    }
}
