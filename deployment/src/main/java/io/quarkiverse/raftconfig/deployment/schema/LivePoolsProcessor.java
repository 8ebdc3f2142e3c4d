package io.quarkiverse.raftconfig.deployment.schema;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jboss.jandex.DotName;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;

/** {@code quarkus.raft-config.live=pools}. Classes of Agroal are only named: the application may not have them. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class LivePoolsProcessor {

    private static final DotName POOL = DotName.createSimple("io.agroal.api.AgroalDataSource");
    private static final DotName QUALIFIER = DotName.createSimple("io.quarkus.agroal.DataSource");
    private static final String PREFIX = "quarkus.datasource.";
    /** All that Agroal can change in a running pool. */
    private static final Map<String, Class<?>> SETTINGS = Map.of("min-size", Integer.class, "max-size", Integer.class,
            "acquisition-timeout", Duration.class);

    private static boolean areLive(RaftConfigBuildTimeConfig config, Capabilities capabilities) {
        return config.makesLive(RaftConfigBuildTimeConfig.Live.POOLS) && capabilities.isPresent(Capability.AGROAL);
    }

    @BuildStep
    void bean(RaftConfigBuildTimeConfig config, Capabilities capabilities, BuildProducer<AdditionalBeanBuildItem> beans) {
        if (areLive(config, capabilities)) {
            beans.produce(
                    AdditionalBeanBuildItem.builder().addBeanClass("io.quarkiverse.raftconfig.runtime.extensions.LivePools")
                            .setDefaultScope(DotNames.SINGLETON).setUnremovable().build());
        }
    }

    /** A pool that the application produces itself is not synthetic, and has no settings. */
    @BuildStep
    void settings(RaftConfigBuildTimeConfig config, Capabilities capabilities, ValidationPhaseBuildItem beans,
            BuildProducer<SettingBuildItem> settings) {
        if (!areLive(config, capabilities)) {
            return;
        }
        for (BeanInfo pool : beans.getContext().beans().syntheticBeans().withBeanType(POOL)) {
            String name = pool.getQualifier(QUALIFIER).map(it -> it.value().asString()).orElse("");
            List<String> prefixes = name.isEmpty() ? List.of(PREFIX)
                    : ParsedName.formsOf(name).stream().map(it -> PREFIX + it + ".").toList();
            SETTINGS.forEach((setting, type) -> settings.produce(
                    new SettingBuildItem(POOL.toString(), (name.isEmpty() ? "<default>" : name) + "(" + setting + ")",
                            ValueType.of(type), true, prefixes.stream().map(it -> it + "jdbc." + setting).toList(),
                            List.of())));
        }
    }
}
