package io.quarkiverse.raftconfig.openfeature.deployment;

import io.quarkiverse.raftconfig.deployment.schema.DeclaredPrefixBuildItem;
import io.quarkiverse.raftconfig.openfeature.Flag;
import io.quarkiverse.raftconfig.openfeature.FlagConverter;
import io.quarkiverse.raftconfig.openfeature.FlagProvider;
import io.quarkiverse.raftconfig.openfeature.OpenFeatureBeans;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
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
    AdditionalBeanBuildItem beans() {
        return AdditionalBeanBuildItem.unremovableOf(OpenFeatureBeans.class);
    }

    @BuildStep
    DeclaredPrefixBuildItem flags() {
        return new DeclaredPrefixBuildItem(FlagProvider.PREFIX, Flag.class, FlagConverter.class);
    }

    /** The global instance of OpenFeature has thread pools. */
    @BuildStep
    RuntimeInitializedClassBuildItem globalInstance() {
        return new RuntimeInitializedClassBuildItem("dev.openfeature.sdk.OpenFeatureAPI$SingletonHolder");
    }
}
