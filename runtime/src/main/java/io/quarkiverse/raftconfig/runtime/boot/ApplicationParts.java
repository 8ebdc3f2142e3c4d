package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.runtime.checks.InvalidValueFinder;
import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.live.EarlyReads;
import io.quarkiverse.raftconfig.runtime.schema.HypotheticalConfig;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDependents;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.usage.HeldValues;
import io.quarkiverse.raftconfig.runtime.usage.OutdatedValueFinder;
import io.quarkiverse.raftconfig.runtime.usage.OverriddenNameFinder;
import io.quarkiverse.raftconfig.runtime.usage.PropertyReaderFinder;
import io.quarkiverse.raftconfig.runtime.usage.PropertyUsageAnalyzer;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.runtime.usage.WaitingNames;
import io.smallrye.config.SmallRyeConfig;

/** What knows who reads which property, and checks new values. */
record ApplicationParts(PropertyReaderFinder readers, HeldValues held, UsageReporter usage, InvalidValueFinder invalidValues,
        ValueCheckFactory checks, InstanceReports reports) {

    static ApplicationParts analyze(EmbeddedNode node, SourceParts parts, ConfigParts complete) {
        ValidatedSettings settings = node.settings();
        Schema schema = parts.schema();
        ConfigReadTracker reads = parts.reads();
        SmallRyeConfig config = complete.config();
        List<String> profiles = complete.profiles();
        NameRules names = node.nameRules();
        var dependents = new PropertyDependents(schema, config, parts.source(), reads, ArcBeans::extensionValidators);
        var readers = new PropertyReaderFinder(schema, reads, dependents, complete.components(),
                parts.attempt().first().hypothetical(), parts.earlyPlaces(),
                config.getConfigMapping(RaftConfigBuildTimeConfig.class).holdsNames());
        EarlyReads.ofApplication().reportTo(readers, schema);
        var analyzer = new PropertyUsageAnalyzer(schema, reads, dependents, readers, names, profiles);
        var hypothetical = new HypotheticalConfig(schema, config, parts.source(), reads, parts.builderSettings(),
                complete.classes());
        var waiting = new WaitingNames(dependents, readers, hypothetical, profiles, parts.attempt().first(), parts.state(),
                () -> ConfigScopeContext.ofApplication().readTogether(schema));
        var outdated = new OutdatedValueFinder(schema, dependents, readers, waiting, reads, hypothetical, parts.state());
        var overrides = new OverrideResolver(config, parts.source(),
                // Fault Tolerance is not live, and prefers its names in a fixed order.
                name -> schema.effect(name) == ChangeEffect.LIVE ? names.namesOfSetting(name) : List.of());
        StartLog log = new StartLog(settings, node.node());
        log.warnOfSameOrdinal(overrides.tie());
        var usage = new UsageReporter(schema, analyzer, outdated, overrides, names, parts.state().values().areAll());
        var invalid = new InvalidValueFinder(node.status().nodeName(), usage, dependents, hypothetical);
        var checks = new ValueCheckFactory(node.fleet(), settings, config, parts.builderSettings(), complete.classes(),
                profiles,
                usage, dependents, hypothetical);
        var reports = new InstanceReports(node.fleet(), node.encryption(), parts.state().values(), profiles,
                complete.components(), complete.warnings(), readers, usage, invalid, new OverriddenNameFinder(usage, reads),
                node::hasFailedLastProbe);
        log.warnOfOverriddenFiles(usage);
        var held = new HeldValues(schema, dependents, readers, waiting, hypothetical);
        return new ApplicationParts(readers, held, usage, invalid, checks, reports);
    }
}
