package io.quarkiverse.raftconfig.deployment;

import org.jboss.jandex.DotName;

import io.quarkiverse.raftconfig.settings.RaftConfigBuildTimeConfig;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.UnremovableBeanBuildItem;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;

/** {@code quarkus.raft-config.live=jobs}. Classes of the scheduler are only named: the application may not have them. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class LiveJobsProcessor {

    private static final String JOBS = "io.quarkiverse.raftconfig.platform.LiveJobs";

    /** Not with Quartz: it can store its jobs, and share them with other instances. */
    static boolean follow(RaftConfigBuildTimeConfig config, Capabilities capabilities) {
        return config.follows(RaftConfigBuildTimeConfig.Live.JOBS) && capabilities.isPresent(Capability.SCHEDULER)
                && capabilities.isMissing(Capability.QUARTZ);
    }

    @BuildStep
    void beans(RaftConfigBuildTimeConfig config, Capabilities capabilities, BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<UnremovableBeanBuildItem> kept) {
        if (follow(config, capabilities)) {
            beans.produce(AdditionalBeanBuildItem.builder().addBeanClasses(JOBS, JOBS + "$OtherMethods")
                    .setDefaultScope(DotNames.SINGLETON).setUnremovable().build());
            kept.produce(UnremovableBeanBuildItem.beanTypes(DotName.createSimple("io.quarkus.scheduler.Scheduler"),
                    DotName.createSimple("io.quarkus.scheduler.common.runtime.SchedulerContext")));
        }
    }
}
