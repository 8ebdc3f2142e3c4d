package io.quarkiverse.raftconfig.deployment.schema;

import org.jboss.jandex.DotName;
import org.jboss.logging.Logger;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.runtime.extensions.SchedulerInternals;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.UnremovableBeanBuildItem;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.nativeimage.NativeImageProxyDefinitionBuildItem;
import io.quarkus.deployment.builditem.nativeimage.ReflectiveClassBuildItem;

/** {@code quarkus.raft-config.live=jobs}. Classes of the scheduler are only named: the application may not have them. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class LiveJobsProcessor {

    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY + ".deployment.LiveJobsProcessor");
    private static final String JOBS = "io.quarkiverse.raftconfig.runtime.extensions.LiveJobs";

    /** Not with Quartz: it can store its jobs, and share them with other instances. */
    private static boolean areWanted(RaftConfigBuildTimeConfig config, Capabilities capabilities) {
        return config.makesLive(RaftConfigBuildTimeConfig.Live.JOBS) && capabilities.isPresent(Capability.SCHEDULER)
                && capabilities.isMissing(Capability.QUARTZ);
    }

    static boolean areLive(RaftConfigBuildTimeConfig config, Capabilities capabilities) {
        return areWanted(config, capabilities) && SchedulerInternals.areKnown();
    }

    @BuildStep
    void beans(RaftConfigBuildTimeConfig config, Capabilities capabilities, BuildProducer<AdditionalBeanBuildItem> beans,
            BuildProducer<UnremovableBeanBuildItem> kept, BuildProducer<ReflectiveClassBuildItem> reflection,
            BuildProducer<NativeImageProxyDefinitionBuildItem> proxies) {
        if (areLive(config, capabilities)) {
            beans.produce(AdditionalBeanBuildItem.builder().addBeanClass(JOBS)
                    .setDefaultScope(DotNames.SINGLETON).setUnremovable().build());
            kept.produce(UnremovableBeanBuildItem.beanTypes(DotName.createSimple("io.quarkus.scheduler.Scheduler"),
                    DotName.createSimple("io.quarkus.scheduler.common.runtime.SchedulerContext")));
            reflection.produce(ReflectiveClassBuildItem.builder(SchedulerInternals.classes().toArray(String[]::new))
                    .constructors().methods().fields().build());
            proxies.produce(new NativeImageProxyDefinitionBuildItem("io.quarkus.scheduler.Scheduled"));
        } else if (areWanted(config, capabilities)) {
            LOG.warn("Jobs can't be live with this version of Quarkus, so a new schedule needs a restart. "
                    + "Update quarkus-raft-config.");
        }
    }
}
