package io.quarkiverse.raftconfig.deployment.beans;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.MethodInfo;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

import io.quarkus.arc.processor.DotNames;

/** Finds the setters of a bean that nothing can call, such as those for unit tests. They give the bean no state. */
record UnusedSetterFinder(ApplicationCode code) {

    /** @param types the class of the bean, and its supertypes */
    List<MethodInfo> of(List<ClassInfo> types) {
        List<MethodInfo> methods = types.stream().flatMap(it -> it.methods().stream()).toList();
        List<MethodInfo> setters = methods.stream().filter(UnusedSetterFinder::isPlainSetter)
                .filter(setter -> methods.stream().filter(it -> it.name().equals(setter.name())).count() == 1).toList();
        String bean = types.getFirst().name().toString('/');
        Set<String> names = code.withSupertypes(bean);
        if (setters.isEmpty() || types.stream().anyMatch(UnusedSetterFinder::isExposed)
                || names.stream().anyMatch(it -> code.type(it) == null && !it.equals("java/lang/Object"))) {
            return List.of();
        }
        List<MethodFlow> users = code.withUsers(bean).flatMap(code::methodsOf).toList();
        return users.stream().anyMatch(it -> passesOn(it, names)) ? List.of()
                : setters.stream().filter(setter -> users.stream().noneMatch(it -> calls(it, setter.name(), names))).toList();
    }

    /** Whether code of the application calls a method of {@code bean} with that name. */
    boolean isCalled(ClassInfo bean, String method) {
        String type = bean.name().toString('/');
        return code.withUsers(type).flatMap(code::methodsOf).anyMatch(it -> calls(it, method, code.withSupertypes(type)));
    }

    private static boolean isPlainSetter(MethodInfo method) {
        return method.name().matches("set[A-Z].*") && method.parametersCount() == 1
                && method.annotations().stream().noneMatch(it -> it.runtimeVisible() && !isOfNullness(it));
    }

    private static boolean isOfNullness(AnnotationInstance annotation) {
        return annotation.name().toString().startsWith("org.jspecify.");
    }

    /** Whether a framework may find its methods by their names, as a template or a web service does. */
    private static boolean isExposed(ClassInfo type) {
        return type.declaredAnnotations().stream().filter(AnnotationInstance::runtimeVisible).map(AnnotationInstance::name)
                .anyMatch(it -> it.equals(DotNames.NAMED) || !KnownSafeTypes.ANNOTATION.has(it));
    }

    private static boolean calls(MethodFlow user, String method, Set<String> owners) {
        return user.instructions(MethodInsnNode.class).anyMatch(it -> it.name.equals(method) && owners.contains(it.owner))
                || user.instructions(InvokeDynamicInsnNode.class).flatMap(ApplicationCode::handlesOf)
                        .anyMatch(it -> it.getName().equals(method) && owners.contains(it.getOwner()));
    }

    /** Whether {@code user} gives the bean or its class to other code, which may call setters by reflection. */
    private static boolean passesOn(MethodFlow user, Set<String> names) {
        Predicate<Type> isBean = it -> it.getSort() == Type.OBJECT && names.contains(it.getInternalName())
                && !it.equals(Type.getType(Object.class));
        Type[] parameters = Type.getArgumentTypes(user.node.desc);
        return Stream
                .concat(IntStream.range(0, parameters.length).filter(it -> isBean.test(parameters[it]))
                        .mapToObj(user::parameter),
                        user.instructions(AbstractInsnNode.class).filter(it -> isBean.test(resultOf(it))))
                .flatMap(user::usesOf).anyMatch(it -> !it.isReceiver() && !keepsType(it.user(), isBean));
    }

    /** The uses of a field and of a lambda's parameter are checked too. A logger only takes the name of a class. */
    private static boolean keepsType(AbstractInsnNode user, Predicate<Type> isBean) {
        return user instanceof InvokeDynamicInsnNode
                || (user instanceof FieldInsnNode field && isBean.test(Type.getType(field.desc)))
                || (user instanceof MethodInsnNode call && call.name.equals("getLogger"));
    }

    /** For a class literal, that class. */
    private static Type resultOf(AbstractInsnNode instruction) {
        return switch (instruction) {
            case FieldInsnNode field -> Type.getType(field.desc);
            case MethodInsnNode call -> Type.getReturnType(call.desc);
            case TypeInsnNode cast when cast.getOpcode() == Opcodes.CHECKCAST -> Type.getObjectType(cast.desc);
            case LdcInsnNode constant when constant.cst instanceof Type literal -> literal;
            default -> Type.VOID_TYPE;
        };
    }
}
