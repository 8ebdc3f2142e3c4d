package io.quarkiverse.raftconfig.deployment.beans;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.arc.processor.ObserverInfo;
import io.quarkus.runtime.Startup;

/** The code that the build knows to run only once, or to have its result kept. It may keep each value that it reads. */
record KeepingCode(IndexView index, Collection<BeanInfo> beans, NonReloadableBeansBuildItem nonReloadable) {

    /** The creations of non-reloadable beans, their producers, and the methods with cached results. */
    Map<String, List<MethodInfo>> byPlace() {
        ConfigCallFinder calls = new ConfigCallFinder(index);
        Map<String, List<MethodInfo>> code = new HashMap<>();
        BiConsumer<String, MethodInfo> add = (place, method) -> code.computeIfAbsent(place, it -> new ArrayList<>())
                .add(method);
        beans.stream()
                .filter(it -> nonReloadable.isNonReloadable(it) || BuiltinScope.APPLICATION.is(it.getScope())
                        || BuiltinScope.SINGLETON.is(it.getScope()))
                .flatMap(ConfigCallFinder::createdWith).distinct().forEach(bean -> calls.creation(bean).forEach(
                        method -> add.accept(bean.isClassBean() ? bean.getBeanClass().toString() : place(method), method)));
        index.getAnnotations(ReloadableClassCheck.CACHE_RESULT).stream().map(AnnotationInstance::target)
                .filter(it -> it.kind() == AnnotationTarget.Kind.METHOD
                        && HeldNamesProcessor.canBeIntercepted(it.asMethod(), index))
                .forEach(it -> add.accept(place(it.asMethod()), it.asMethod()));
        return code;
    }

    /**
     * By the name of each class of the application, the first place that calls it or reads its fields, and not just for the
     * log.
     */
    Map<String, String> placesByUsedClass(Collection<ObserverInfo> observers) {
        Map<String, List<MethodInfo>> places = new TreeMap<>(byPlace());
        observers.stream()
                .filter(it -> !it.isSynthetic() && it.getObservedType().name().equals(ReloadableClassCheck.STARTUP_EVENT))
                .map(ObserverInfo::getObserverMethod).forEach(it -> places.put(place(it), List.of(it)));
        index.getAnnotations(Startup.class).stream().map(AnnotationInstance::target)
                .filter(it -> it.kind() == AnnotationTarget.Kind.METHOD).map(AnnotationTarget::asMethod)
                .forEach(it -> places.put(place(it), List.of(it)));
        ApplicationCode code = new ApplicationCode(index);
        LogAnalyzer log = new LogAnalyzer(code);
        ConfigCallFinder calls = new ConfigCallFinder(index);
        Map<String, String> found = new HashMap<>();
        places.forEach((place, methods) -> calls.calledCode(methods.stream(), Set.of(), code).forEach(method -> {
            for (AbstractInsnNode use : method.node.instructions) {
                String used = usedClass(use);
                if (used != null && !found.containsKey(used) && code.type(used) != null
                        && !code.withSupertypes(method.owner).contains(used) && !log.isOnlyLogged(method, use)) {
                    found.put(used, place);
                }
            }
        }));
        return found;
    }

    private static @Nullable String usedClass(AbstractInsnNode use) {
        if (use instanceof MethodInsnNode call && call.getOpcode() != Opcodes.INVOKESTATIC) {
            return call.owner;
        }
        return use instanceof FieldInsnNode field && field.getOpcode() == Opcodes.GETFIELD ? field.owner : null;
    }

    static String place(MethodInfo method) {
        return method.declaringClass().name() + "#" + method.name() + "()";
    }
}
