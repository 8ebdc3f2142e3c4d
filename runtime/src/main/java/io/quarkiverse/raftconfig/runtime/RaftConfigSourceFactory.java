package io.quarkiverse.raftconfig.runtime;

import java.util.List;

import org.eclipse.microprofile.config.spi.ConfigSource;

import io.quarkiverse.raftconfig.properties.name.DeclaredNames;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.runtime.boot.SecuritySettingsInterceptor;
import io.quarkiverse.raftconfig.runtime.boot.StartSequence;
import io.quarkiverse.raftconfig.runtime.boot.TrainingRun;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.runtime.settings.SettingsReader;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.NameListingInterceptor;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkus.runtime.ApplicationLifecycleManager;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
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
        boolean isIntegrationTest = SettingsReader.isTrue(context, INTEGRATION_TEST, false);
        if (isIntegrationTest && TrainingRun.isRecording()) {
            rehearse(context);
        }
        LaunchMode launchMode = isIntegrationTest ? LaunchMode.TEST : LaunchMode.current();
        Schema ofBuild = Schema.of(Thread.currentThread().getContextClassLoader());
        ValidatedSettings settings = SettingsReader.read(context, launchMode);
        Schema schema = settings.isFollower() ? ofBuild : ofBuild.ofMember();
        DeclaredNames declared = schema.declaredNames(RecordKind::propertyOf, settings.application().orElse(null));
        StartSequence start = new StartSequence(StartSequence.startNode(settings, declared));
        RaftConfigHolder.set(start);
        return sourcesOf(start, schema, context);
    }

    /** Creates the config sources of a node that runs, and connects the interceptors to them. */
    public List<ConfigSource> sourcesOf(StartSequence start, Schema schema, ConfigSourceContext context) {
        // Before the source exists, so that the application never sees a value that is protected.
        security.reportsTo(start.node().nameRules());
        SecuritySettingsInterceptor.readAll(context.iterateNames(), context::getValue);
        RaftConfigSource source = start.createSource(schema, builder, reads, context);
        security.guardsAgainst(source);
        listing.protects(source);
        return List.of(source, source.lastValues());
    }

    private static void rehearse(ConfigSourceContext context) {
        TrainingRun.rehearse(SettingsReader.value(context, RaftConfigSettings.key("follow")) != null);
    }
}
