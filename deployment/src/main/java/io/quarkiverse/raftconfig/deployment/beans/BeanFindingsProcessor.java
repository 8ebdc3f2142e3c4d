package io.quarkiverse.raftconfig.deployment.beans;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.jboss.jandex.IndexView;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.runtime.RaftConfigRecorder;
import io.quarkiverse.raftconfig.runtime.live.BeanFindings;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig.Live;
import io.quarkus.arc.deployment.BeanContainerBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.annotations.Consume;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.ConfigClassBuildItem;

/** Gathers the {@link BeanFindings}, and hands them to the scope of the live beans. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class BeanFindingsProcessor {
    @BuildStep
    @Record(ExecutionTime.STATIC_INIT)
    @Consume(BeanContainerBuildItem.class)
    void findings(RaftConfigBuildTimeConfig config, RaftConfigRecorder recorder, CombinedIndexBuildItem index,
            ValidationPhaseBuildItem phase, NonReloadableBeansBuildItem nonReloadable, OwnedClassesBuildItem owned,
            List<ConfigClassBuildItem> classes) {
        if (!ConfigScopeProcessor.isUsed(config, index)) {
            return;
        }
        var finder = new Finder(config, index.getIndex(), new ApplicationCode(index.getIndex()),
                phase.getContext().beans().collect(), nonReloadable,
                classes.stream().filter(ConfigScopeProcessor::canBeLive).toList());
        List<BeanInfo> scoped = phase.getContext().beans().withScope(ConfigScopeProcessor.SCOPE).collect();
        recorder.useFindings(new BeanFindings(finder.listingBeans(scoped), owned.names, finder.readTogether(),
                finder.applicationPackages(), finder.heldFromTheStart(), finder.narrowCalls(scoped)));
    }

    /** @param mappings those that can be live */
    private record Finder(RaftConfigBuildTimeConfig config, IndexView index, ApplicationCode code, List<BeanInfo> beans,
            NonReloadableBeansBuildItem nonReloadable, List<ConfigClassBuildItem> mappings) {

        Set<String> listingBeans(List<BeanInfo> scoped) {
            return scoped.stream().filter(new ConfigCallFinder(index)::listsNames).map(BeanInfo::getIdentifier)
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        Map<String, List<String>> readTogether() {
            return config.holdsNames() ? ReadTogetherFinder.prefixesByPlace(code, beans, mappings) : Map.of();
        }

        Set<String> applicationPackages() {
            return config.live().isEmpty() ? Set.of()
                    : index.getKnownClasses().stream().filter(it -> !ReloadableClassCheck.isLibrary(it))
                            .map(it -> DotNames.packagePrefix(it.name())).collect(Collectors.toCollection(TreeSet::new));
        }

        /** The creation of a non-reloadable bean, a first call and a loop may come at any time. */
        Map<String, List<String>> heldFromTheStart() {
            Map<String, List<String>> held = new TreeMap<>();
            if (config.makesLive(Live.BEANS) || config.makesLive(Live.MAPPINGS)) {
                LiveReadFinder reads = new LiveReadFinder(code, beans, nonReloadable);
                held.putAll(new FirstCallFinder(reads).prefixesByPlace());
                if (config.holdsNames()) {
                    held.putAll(new LoopReadFinder(reads).namesByPlace());
                    held.putAll(new MappingCallFinder(index, beans, nonReloadable, mappings).prefixesByPlace());
                }
            }
            return held;
        }

        Map<String, List<String>> narrowCalls(List<BeanInfo> scoped) {
            return config.live().isEmpty() ? Map.of()
                    : new NarrowCallFinder(code).prefixesByCall(scoped.stream().filter(BeanInfo::isClassBean));
        }
    }
}
