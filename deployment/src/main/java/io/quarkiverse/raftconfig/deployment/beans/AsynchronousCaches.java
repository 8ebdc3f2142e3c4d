package io.quarkiverse.raftconfig.deployment.beans;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.FieldInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jboss.jandex.MethodParameterInfo;
import org.jboss.jandex.PrimitiveType;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.arc.processor.InjectionPointInfo;

/**
 * An asynchronous {@code @CacheResult} method computes its result after it has returned, and so after its interceptors. Nothing
 * sees at run time which beans it calls. So the build finds the injected beans that it can use.
 */
record AsynchronousCaches(ApplicationCode code) {
    /** Frameworks may call methods with these annotations on behalf of a cached one. */
    private static final List<DotName> CALLBACKS = List.of(DotNames.AROUND_INVOKE, DotNames.OBSERVES, DotNames.OBSERVES_ASYNC);

    /** The injection points of {@code bean} that such a method can use. */
    Stream<InjectionPointInfo> pointsOf(BeanInfo bean, IndexView all) {
        List<MethodInfo> cached = !bean.isClassBean() ? List.of()
                : JandexTypes.withSuperclasses(bean.getImplClazz(), all).flatMap(it -> it.methods().stream())
                        .filter(AsynchronousCaches::cachesLater).toList();
        if (cached.isEmpty()) {
            return Stream.empty();
        }
        List<InjectionPointInfo> points = bean.getAllInjectionPoints();
        Set<String> injected = points.stream().flatMap(it -> fieldOf(it).stream()).collect(Collectors.toSet());
        String type = bean.getBeanClass().toString('/');
        List<MethodFlow> reached = codeReachedBy(bean, cached);
        List<FieldInsnNode> read = reached.stream().flatMap(it -> it.instructions(FieldInsnNode.class))
                .filter(it -> (it.getOpcode() == Opcodes.GETFIELD || it.getOpcode() == Opcodes.GETSTATIC)
                        && it.owner.equals(type))
                .toList();
        boolean mayUseAll = !DotNames.OBJECT.equals(bean.getImplClazz().superName())
                || cached.stream().flatMap(it -> it.parameterTypes().stream()).filter(it -> !(it instanceof PrimitiveType))
                        .anyMatch(it -> mayPassBean(it.name(), points, all))
                || reached.stream().anyMatch(it -> it.owner.equals(type) && mayBeCalledBack(it))
                || read.stream().anyMatch(it -> !injected.contains(it.name) && mayLeadToBean(bean.getImplClazz(), it));
        return points.stream().filter(point -> mayUseAll
                || fieldOf(point).map(name -> read.stream().anyMatch(it -> it.name.equals(name))).orElse(true));
    }

    /** Whether another method can pass an injected bean, or a lambda that uses one, as a parameter of this type. */
    private static boolean mayPassBean(DotName type, List<InjectionPointInfo> points, IndexView all) {
        ClassInfo info = all.getClassByName(type);
        return info != null && !KnownSafeTypes.VALUE.has(type) && (info.isInterface() || type.equals(DotNames.OBJECT)
                || points.stream().anyMatch(it -> it.getRequiredType().name().equals(type)));
    }

    private static boolean cachesLater(MethodInfo method) {
        return method.hasDeclaredAnnotation(ReloadableClassCheck.CACHE_RESULT)
                && Stream.concat(Stream.of(method.returnType()), method.parameterTypes().stream())
                        .anyMatch(it -> KnownSafeTypes.ASYNCHRONOUS.has(it.name()));
    }

    /** Whether {@code method} hands {@code this} to other code, which may then call any method of the bean. */
    private boolean mayBeCalledBack(MethodFlow method) {
        return !method.isStatic() && method.usesOf(method.self()).anyMatch(use -> use.user() instanceof MethodInsnNode call
                ? !use.isReceiver()
                        || (!call.name.equals("<init>") && code.targetsOf(call.owner, call.name, call.desc).isEmpty())
                : !use.isReceiver() && !(use.user() instanceof InvokeDynamicInsnNode));
    }

    /** Whether the field may refer to a bean, or get the result of one from another method. */
    private static boolean mayLeadToBean(ClassInfo owner, FieldInsnNode read) {
        FieldInfo field = owner.field(read.name);
        Type type = Type.getType(read.desc);
        return field == null || !Modifier.isFinal(field.flags())
                || (type.getSort() >= Type.ARRAY && !KnownSafeTypes.VALUE.has(type.getClassName()));
    }

    /** The creation counts too, because it may pass one injected bean to another. */
    private List<MethodFlow> codeReachedBy(BeanInfo bean, List<MethodInfo> cached) {
        ClassInfo type = bean.getImplClazz();
        // As the method of a fallback is.
        Set<String> named = type.annotations().stream().flatMap(it -> it.values().stream())
                .filter(it -> it.kind() == AnnotationValue.Kind.STRING && it.name().endsWith("Method"))
                .map(AnnotationValue::asString).collect(Collectors.toSet());
        ConfigCallFinder calls = new ConfigCallFinder(code.index);
        Stream<MethodInfo> callbacks = type.methods().stream()
                .filter(it -> named.contains(it.name()) || CALLBACKS.stream().anyMatch(it::hasAnnotation));
        return Stream.concat(calls.reachedCode(Stream.concat(cached.stream(), callbacks), code),
                calls.calledCode(calls.creation(bean), Set.of(), code)).toList();
    }

    /** Empty for a parameter that is not just assigned to a field. */
    private Optional<String> fieldOf(InjectionPointInfo point) {
        AnnotationTarget target = point.getAnnotationTarget();
        if (target instanceof MethodParameterInfo parameter) {
            return code.fieldOf(parameter).filter(field -> code.method(parameter.method())
                    .filter(it -> it.usesOf(it.parameter(parameter.position())).count() == 1).isPresent());
        }
        return target instanceof FieldInfo field ? Optional.of(field.name()) : Optional.empty();
    }
}
