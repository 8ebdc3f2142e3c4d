package io.quarkiverse.raftconfig.deployment.beans;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationInstance;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.runtime.ConstantLiveValueProducer;
import io.quarkiverse.raftconfig.runtime.RaftConfigRecorder;
import io.quarkiverse.raftconfig.runtime.schema.LiveValueExtractor;
import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.arc.deployment.InjectionPointTransformerBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.ExecutionTime;
import io.quarkus.deployment.annotations.Record;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.ConfigClassBuildItem;
import io.quarkus.deployment.builditem.ConfigMappingBuildItem;

/** The places where an application injects live values. */
public final class LiveValueProcessor {
    @BuildStep
    InjectionPointTransformerBuildItem points(CombinedIndexBuildItem index) {
        return new InjectionPointTransformerBuildItem(new LiveValueTransformer(index.getIndex()));
    }

    /** The validator uses all extractors that are beans. */
    @BuildStep
    AdditionalBeanBuildItem extractor() {
        return AdditionalBeanBuildItem.builder().addBeanClass(LiveValueExtractor.class)
                .setDefaultScope(BuiltinScope.SINGLETON.getName())
                .build();
    }

    /** Registers the mappings of live values, as for an injected mapping: they are checked at the start. */
    @BuildStep
    void mappings(ValidationPhaseBuildItem beans, List<ConfigClassBuildItem> classes,
            BuildProducer<ConfigMappingBuildItem> mappings) {
        livePoints(beans).filter(it -> it.value("mapping").asBoolean()).map(it -> it.value("type").asString()).distinct()
                .forEach(type -> classes.stream().filter(it -> it.isMapping() && it.getConfigClass().getName().equals(type))
                        .forEach(it -> mappings.produce(new ConfigMappingBuildItem(it.getConfigClass(), it.getPrefix()))));
    }

    @BuildStep(onlyIfNot = RaftConfigEnabled.class)
    AdditionalBeanBuildItem withoutNode() {
        return AdditionalBeanBuildItem.unremovableOf(ConstantLiveValueProducer.class);
    }

    @BuildStep(onlyIfNot = RaftConfigEnabled.class)
    @Record(ExecutionTime.RUNTIME_INIT)
    void requireValues(RaftConfigRecorder recorder, ValidationPhaseBuildItem beans) {
        livePoints(beans).forEach(it -> recorder.deployedLiveValue(it.value("name").asString(), it.value("type").asString(),
                it.value("mapping").asBoolean(), it.value("defaultValue").asString()));
    }

    /** The qualifiers that {@link LiveValueTransformer} has added, each once. */
    public static Stream<AnnotationInstance> livePoints(ValidationPhaseBuildItem beans) {
        return beans.getContext().getInjectionPoints().stream()
                .map(it -> it.getRequiredQualifier(LiveValueTransformer.LIVE_VALUE_OF))
                .filter(Objects::nonNull).distinct();
    }
}
