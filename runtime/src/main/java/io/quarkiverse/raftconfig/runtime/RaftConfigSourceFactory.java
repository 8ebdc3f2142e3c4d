package io.quarkiverse.raftconfig.runtime;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;

import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.runtime.boot.EmbeddedNode;
import io.quarkiverse.raftconfig.runtime.boot.NodeStart;
import io.quarkiverse.raftconfig.runtime.boot.SecuritySettingsInterceptor;
import io.quarkiverse.raftconfig.runtime.boot.SourceReadyPhase;
import io.quarkiverse.raftconfig.runtime.boot.TrainingRun;
import io.quarkiverse.raftconfig.runtime.boot.UnreadableSecrets;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.SecretTypeCheck;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.runtime.settings.SettingsReader;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.NameListingInterceptor;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * Starts the node, and adds its properties to the application's configuration. Called once for each start of the application,
 * while its configuration is created. So replicated values are there for mappings and required properties, before any code of
 * the application runs. This call waits as {@code startup.mode} requires.
 */
public final class RaftConfigSourceFactory implements ConfigSourceFactory {
    /**
     * Gives the node of a packaged application the defaults of test mode. Quarkus sets it for a
     * {@code @QuarkusIntegrationTest}, and so does {@code k8s/Dockerfile} while it makes an archive of classes.
     */
    public static final String INTEGRATION_TEST = "raft-config.integration-test";

    private final SecuritySettingsInterceptor security = new SecuritySettingsInterceptor();
    private final ConfigReadTracker reads = new ConfigReadTracker();
    private final NameListingInterceptor listing = new NameListingInterceptor();
    private final SmallRyeConfigBuilder builder;

    /** @param builder of the application's configuration; gets the interceptors that the sources need */
    public RaftConfigSourceFactory(SmallRyeConfigBuilder builder) {
        this.builder = builder.withInterceptors(security, reads, listing);
    }

    @Override
    public Iterable<ConfigSource> getConfigSources(ConfigSourceContext context) {
        // A failed start in dev mode may have left a node, which still uses the directory and the port.
        RaftConfigHolder.stop();
        if (ApplicationLifecycleManager.isAppCDSGeneration()) {
            // Quarkus ends this run before the application starts.
            rehearse(context);
            return List.of();
        }
        boolean isIntegrationTest = isTrue(context, INTEGRATION_TEST, false);
        if (isIntegrationTest && TrainingRun.isRecording()) {
            rehearse(context);
        }
        LaunchMode launchMode = isIntegrationTest ? LaunchMode.TEST : LaunchMode.current();
        Schema schema = Schema.of(Thread.currentThread().getContextClassLoader());
        ValidatedSettings settings = SettingsReader.read(context, launchMode);
        EmbeddedNode node = NodeStart.start(settings,
                schema.declaredNames(RecordKind::propertyOf, settings.application().orElse(null)));
        RaftConfigHolder.set(node);
        return sourcesOf(node, schema, context);
    }

    /** Creates the config sources of a node that runs, and enters the {@link SourceReadyPhase}. */
    public List<ConfigSource> sourcesOf(EmbeddedNode node, Schema schema, ConfigSourceContext context) {
        ValidatedSettings settings = node.settings();
        // Before the source exists, so that the application never sees a value that is protected.
        security.reportsTo(node.nameRules());
        SecuritySettingsInterceptor.readAll(context.iterateNames(), context::getValue);
        ConfigBuilderSettings builderSettings = ConfigBuilderSettings.of(builder);
        SourceReadyPhase sourcePhase = SourceReadyPhase.of(node, schema, builderSettings, reads, context.getProfiles(),
                notMapped(context, schema).and(name -> !builderSettings.ignores(name)),
                isTrue(context, Config.PROPERTY_EXPRESSIONS_ENABLED, true));
        node.startReporter().begin(build(context, settings, schema), sourcePhase.attempt().first().revision());
        // Before any extension connects with a wrong password.
        UnreadableSecrets secrets = new UnreadableSecrets(sourcePhase, settings.profiles(context.getProfiles()),
                context::getValue, context::iterateNames);
        node.role().checkAtStart(secrets);
        secrets.requireDeclaredTypes(new SecretTypeCheck(schema, builder, Thread.currentThread().getContextClassLoader()));
        node.enter(sourcePhase);
        RaftConfigSource source = sourcePhase.source();
        security.guardsAgainst(source);
        listing.protects(source);
        return List.of(source, source.lastValues());
    }

    /** As {@link ApplicationReadyPhase#build}, which a start that fails may never reach. */
    private static ApplicationBuild build(ConfigSourceContext context, ValidatedSettings settings, Schema schema) {
        String name = settings.application()
                .or(() -> Optional.ofNullable(SettingsReader.value(context, "quarkus.application.name"))).orElse("application");
        return new ApplicationBuild(name, schema.fingerprint(), settings.profiles(context.getProfiles()));
    }

    private static void rehearse(ConfigSourceContext context) {
        TrainingRun.rehearse(SettingsReader.value(context, RaftConfigSettings.key("follow")) != null);
    }

    /**
     * True for names below a {@code @ConfigMapping} that it does not map: no application starts with one. During an update or a
     * downgrade of the application, the store may have names that only the other version maps.
     */
    private static Predicate<String> notMapped(ConfigSourceContext context, Schema schema) {
        boolean isValidated = isTrue(context, SmallRyeConfig.SMALLRYE_CONFIG_MAPPING_VALIDATE_UNKNOWN, true);
        return name -> isValidated && !schema.notMappedBy(name).isEmpty();
    }

    private static boolean isTrue(ConfigSourceContext context, String name, boolean defaultValue) {
        String value = SettingsReader.value(context, name);
        return value == null ? defaultValue : Boolean.parseBoolean(value);
    }
}
