package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;

import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.source.LiveValues;
import io.quarkiverse.raftconfig.runtime.source.LogLevels;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.SmallRyeConfig;

/**
 * What exists once the configuration of the application is complete.
 *
 * @param profiles whose stored properties the application reads; the first one wins
 */
record ConfigParts(SmallRyeConfig config, ClassLoader classes, String name, List<String> profiles, LiveValues liveValues,
        LiveComponentRegistry components, SettingWarnings warnings, UnreadableSecrets unreadable) {

    /** See {@link StartSequence#configIsComplete}. */
    static ConfigParts connect(EmbeddedNode node, SourceParts parts, SmallRyeConfig config, ClassLoader classes,
            ConfigValidator validator) {
        ValidatedSettings settings = node.settings();
        RaftConfigSource source = parts.source();
        CompleteConfigChecks checks = new CompleteConfigChecks(config, source, settings, node.node());
        checks.protectReferences(node.nameRules(), parts.schema());
        checks.rejectLateSettings();
        ApplicationStateProvider state = parts.state();
        LiveValues liveValues = new LiveValues(source, state, config, parts.builderSettings(), classes, validator);
        List<String> profiles = source.profiles(config);
        UnreadableSecrets secrets = parts.unreadableSecrets(node, profiles,
                name -> source.without(() -> config.getConfigValue(name)), () -> config.getPropertyNames().iterator());
        LiveComponentRegistry components = new LiveComponentRegistry(state, profiles, node::onNotifier, liveValues,
                new LogLevels(config, source), secrets);
        state.afterEachChange(after -> {
            var _ = components.update(after);
        });
        var _ = components.update(state.get());
        String name = settings.applicationOr(() -> config.getOptionalValue("quarkus.application.name", String.class));
        SettingWarnings warnings = new SettingWarnings(node.node(), settings, name, profiles);
        // Logs the warnings at the start.
        warnings.find();
        return new ConfigParts(config, classes, name, profiles, liveValues, components, warnings, secrets);
    }
}
