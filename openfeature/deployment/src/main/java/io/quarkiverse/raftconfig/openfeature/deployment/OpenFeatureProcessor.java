package io.quarkiverse.raftconfig.openfeature.deployment;

import io.quarkiverse.raftconfig.deployment.schema.FlagsBuildItem;
import io.quarkiverse.raftconfig.openfeature.Flag;
import io.quarkiverse.raftconfig.openfeature.FlagConverter;
import io.quarkiverse.raftconfig.openfeature.FlagProviderLifecycle;
import io.quarkiverse.raftconfig.openfeature.ProviderProducer;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.FeatureBuildItem;
import io.quarkus.deployment.builditem.nativeimage.RuntimeInitializedClassBuildItem;

/** These steps also run with {@code quarkus.raft-config.enabled=false}: the application then has the flags of its files. */
public final class OpenFeatureProcessor {
    @BuildStep
    FeatureBuildItem feature() {
        return new FeatureBuildItem("raft-config-openfeature");
    }

    @BuildStep
    void beans(RaftConfigBuildTimeConfig config, BuildProducer<AdditionalBeanBuildItem> beans) {
        if (config.evaluateFlags()) {
            beans.produce(AdditionalBeanBuildItem.builder().addBeanClasses(FlagProviderLifecycle.class, ProviderProducer.class)
                    .setUnremovable().build());
        }
    }

    @BuildStep
    FlagsBuildItem flags() {
        return new FlagsBuildItem(Flag.class, FlagConverter.class);
    }

    /** The global instance of OpenFeature has thread pools. */
    @BuildStep
    RuntimeInitializedClassBuildItem globalInstance() {
        return new RuntimeInitializedClassBuildItem("dev.openfeature.sdk.OpenFeatureAPI$SingletonHolder");
    }
}
