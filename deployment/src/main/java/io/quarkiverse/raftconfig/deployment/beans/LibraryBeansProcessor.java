package io.quarkiverse.raftconfig.deployment.beans;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkus.arc.deployment.CompletedApplicationClassPredicateBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem.ValidationErrorBuildItem;
import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.deployment.IsDevelopment;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.builditem.LiveReloadBuildItem;
import io.quarkus.runtime.configuration.ConfigurationException;

/**
 * Dev mode generates the classes for the beans of a library only once. If a reload would change the scope of such a bean, or
 * the interceptors that this extension gives it, this step asks for a restart. Otherwise a method would be missing.
 */
public final class LibraryBeansProcessor {
    private static final String OWN_PACKAGE = ConfigScoped.class.getPackageName() + ".";

    /** By the identifier of a bean, what this extension has added to it at its first start. */
    private record FirstAdditions(Map<String, List<String>> byBean) {
    }

    @BuildStep(onlyIf = IsDevelopment.class)
    void requireUnchanged(LiveReloadBuildItem reload, ValidationPhaseBuildItem phase,
            CompletedApplicationClassPredicateBuildItem isOfApplication, BuildProducer<ValidationErrorBuildItem> errors) {
        FirstAdditions first = reload.getContextObject(FirstAdditions.class);
        if (first == null) {
            first = new FirstAdditions(new HashMap<>());
            reload.setContextObject(FirstAdditions.class, first);
        }
        SortedSet<String> changed = new TreeSet<>();
        for (BeanInfo bean : phase.getContext().beans().classBeans()) {
            if (!isOfApplication.test(bean.getBeanClass())
                    && !first.byBean().computeIfAbsent(bean.getIdentifier(), it -> additions(bean)).equals(additions(bean))) {
                changed.add(bean.getBeanClass().toString());
            }
        }
        if (!changed.isEmpty()) {
            errors.produce(
                    new ValidationErrorBuildItem(new ConfigurationException("Stop dev mode, and start it again. A setting "
                            + "of quarkus.raft-config has changed, and dev mode can't reload these beans of libraries: "
                            + String.join(", ", changed))));
        }
    }

    private static List<String> additions(BeanInfo bean) {
        return Stream
                .concat(Stream.of(bean.getScope().getDotName()),
                        bean.getBoundInterceptors().stream().map(BeanInfo::getBeanClass))
                .map(Object::toString).filter(it -> it.startsWith(OWN_PACKAGE)).sorted().toList();
    }
}
