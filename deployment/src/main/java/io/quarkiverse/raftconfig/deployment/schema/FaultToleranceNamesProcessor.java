package io.quarkiverse.raftconfig.deployment.schema;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jboss.jandex.Type;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.Capability;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.runtime.util.StringUtil;

/**
 * The names of the numbers, units and switches of Fault Tolerance, for the annotations of the application's beans. They take
 * effect after a restart. Attributes that name classes or methods are left out: a write must not be able to run code.
 */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class FaultToleranceNamesProcessor {

    private static final String PREFIX = "quarkus.fault-tolerance.";
    private static final String MICROPROFILE = "org.eclipse.microprofile.faulttolerance.";
    private static final String SMALLRYE = "io.smallrye.faulttolerance.api.";
    private static final String FALLBACK = MICROPROFILE + "Fallback";
    private static final Set<String> ANNOTATIONS = Set.of(MICROPROFILE + "Bulkhead", MICROPROFILE + "CircuitBreaker", FALLBACK,
            MICROPROFILE + "Retry", MICROPROFILE + "Timeout", SMALLRYE + "ExponentialBackoff", SMALLRYE + "FibonacciBackoff",
            SMALLRYE + "RateLimit");
    /** The attributes of {@code @Retry} whose settings have other names. */
    private static final Map<String, String> RENAMED = Map.of("durationUnit", "maxDurationUnit", "jitterDelayUnit",
            "jitterUnit");
    private static final String ENABLED = "enabled";

    @BuildStep
    List<SettingBuildItem> settings(RaftConfigBuildTimeConfig config, Capabilities capabilities, ValidationPhaseBuildItem beans,
            CombinedIndexBuildItem combined) {
        if (!config.makesLive(RaftConfigBuildTimeConfig.Live.FAULT_TOLERANCE)
                || capabilities.isMissing(Capability.SMALLRYE_FAULT_TOLERANCE)) {
            return List.of();
        }
        IndexView index = combined.getComputingIndex();
        return classes(beans, index).stream().flatMap(it -> it.annotations().stream())
                .filter(it -> ANNOTATIONS.contains(it.name().toString())).flatMap(it -> settings(it, index).stream()).toList();
    }

    /** Of beans, with their superclasses. The index does not have the generated ones, such as those of REST clients. */
    private static Set<ClassInfo> classes(ValidationPhaseBuildItem beans, IndexView index) {
        Set<ClassInfo> classes = new LinkedHashSet<>();
        for (BeanInfo bean : beans.getContext().beans().classBeans()) {
            ClassInfo type = bean.getImplClazz();
            while (type != null && classes.add(type) && type.superName() != null) {
                type = index.getClassByName(type.superName());
            }
        }
        return classes;
    }

    private static List<SettingBuildItem> settings(AnnotationInstance annotation, IndexView index) {
        List<SettingBuildItem> settings = new ArrayList<>();
        settings.add(setting(annotation, ENABLED, ValueType.of(boolean.class)));
        for (MethodInfo attribute : index.getClassByName(annotation.name()).methods()) {
            Type type = attribute.returnType();
            if (type.kind() == Type.Kind.PRIMITIVE
                    || (type.kind() == Type.Kind.CLASS && index.getClassByName(type.name()).isEnum())) {
                settings.add(setting(annotation, attribute.name(), ValueType.of(type.name().toString())));
            }
        }
        return settings;
    }

    private static SettingBuildItem setting(AnnotationInstance annotation, String attribute, ValueType type) {
        String strategy = annotation.name().withoutPackagePrefix();
        String ofQuarkus = StringUtil.hyphenate(strategy) + "."
                + StringUtil.hyphenate(RENAMED.getOrDefault(attribute, attribute));
        String ofMicroProfile = strategy + "/" + attribute;
        AnnotationTarget target = annotation.target();
        boolean isOnMethod = target.kind() == AnnotationTarget.Kind.METHOD;
        String owner = (isOnMethod ? target.asMethod().declaringClass() : target.asClass()).name().toString();
        String method = isOnMethod ? target.asMethod().name() : "";

        List<String> defaults = new ArrayList<>(List.of(PREFIX + "global." + ofQuarkus, ofMicroProfile));
        if (attribute.equals(ENABLED) && isOnMethod) {
            defaults.addAll(names(owner, ofQuarkus, ofMicroProfile));
        }
        if (attribute.equals(ENABLED) && !annotation.name().toString().equals(FALLBACK)) {
            defaults.addAll(List.of(PREFIX + ENABLED, "MP_Fault_Tolerance_NonFallback_Enabled"));
        }
        return new SettingBuildItem(owner, (isOnMethod ? method + "() @" : "@") + strategy + "." + attribute + "()", type,
                false,
                names(isOnMethod ? owner + "/" + method : owner, ofQuarkus, ofMicroProfile), defaults);
    }

    private static List<String> names(String key, String ofQuarkus, String ofMicroProfile) {
        return List.of(PREFIX + '"' + key + "\"." + ofQuarkus, key + "/" + ofMicroProfile);
    }
}
