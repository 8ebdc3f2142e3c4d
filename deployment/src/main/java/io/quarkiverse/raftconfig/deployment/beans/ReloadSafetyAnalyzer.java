package io.quarkiverse.raftconfig.deployment.beans;

import static io.quarkiverse.raftconfig.deployment.beans.ValueOrigins.FIELD;
import static io.quarkiverse.raftconfig.deployment.beans.ValueOrigins.SELF;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.BasicValue;

import io.quarkiverse.raftconfig.deployment.beans.ValueOrigins.Step;

/**
 * Analyzes the bytecode of one bean, to decide whether it is safe to reload. It allows only code for which a second instance is
 * as good as the first:
 * <ul>
 * <li>Fields are assigned only during the creation, and get an immutable value or something that was injected.
 * <li>The instance is passed only to code that does not keep it. So nobody can call it after it was replaced.
 * <li>The creation only computes values, so it can be repeated.
 * </ul>
 * Use a new analyzer for each check. A check returns the reason why the bean is non-reloadable, or null.
 */
final class ReloadSafetyAnalyzer {
    private static final Set<String> CREATION = Set.of("Ljakarta/inject/Inject;", "Ljakarta/annotation/PostConstruct;");

    private final ClassLoader loader;
    private final IndexView all;
    private final Predicate<String> isOwn;
    private final Map<String, ClassNode> classes = new HashMap<>();
    /** Ends recursions. */
    private final Set<List<Object>> seen = new HashSet<>();

    private record Method(ClassNode owner, MethodNode node) {
        boolean isCreation() {
            return node.name.equals("<init>") || (node.visibleAnnotations != null
                    && node.visibleAnnotations.stream().anyMatch(it -> CREATION.contains(it.desc)));
        }

        /** The compiler names a lambda after its method: {@code lambda$pay$0}. */
        String describe() {
            String name = node.name.replaceAll("^lambda\\$(.+)\\$\\w+$", "$1");
            return name.equals("<init>") || name.equals("new") ? "its constructor" : "its method " + name + "()";
        }
    }

    /** @param isOwn by its name, whether a class is of the same project as the bean, so that calls of it are followed */
    ReloadSafetyAnalyzer(ClassLoader loader, IndexView all, Predicate<String> isOwn) {
        this.loader = loader;
        this.all = all;
        this.isOwn = name -> isOwn.test(name.replace('/', '.'));
    }

    /**
     * @param types the class of the bean, and its supertypes
     * @param unused the methods that nothing calls
     */
    @Nullable
    String ofClass(List<ClassInfo> types, List<MethodInfo> unused) {
        return ifReadable(() -> {
            List<Method> declared = types.stream().map(it -> read(it.name().toString('/')))
                    .flatMap(type -> type.methods.stream().map(it -> new Method(type, it))).toList();
            List<Method> methods = declared.stream().filter(it -> !Modifier.isStatic(it.node.access)
                    && unused.stream().map(MethodInfo::name).noneMatch(it.node.name::equals)).toList();
            return Stream.<Function<Method, @Nullable String>> of(this::state, it -> leak(it, Set.of(0)),
                    it -> it.isCreation() ? effect(it, methods) : null)
                    .flatMap(rule -> methods.stream().flatMap(it -> Stream.ofNullable(rule.apply(it))))
                    .findFirst().or(() -> declared.stream().flatMap(ReloadSafetyAnalyzer::staticState).findFirst())
                    .orElse(null);
        });
    }

    /** A static method can get the instance as a parameter. So do the lambdas of Kotlin. */
    private static Stream<String> staticState(Method method) {
        return Arrays.stream(method.node.instructions.toArray())
                .filter(it -> Modifier.isStatic(method.node.access) && it.getOpcode() == Opcodes.PUTFIELD)
                .map(FieldInsnNode.class::cast).filter(it -> it.owner.equals(method.owner.name))
                .map(it -> "its field " + it.name + " may have state");
    }

    /** Null if the product is an immutable value, or an object that is there already. */
    @Nullable
    String ofProducer(MethodInfo producer) {
        return ifReadable(() -> {
            Method method = Objects.requireNonNull(find(producer.declaringClass().name().toString('/'), producer.name(),
                    producer.descriptor()));
            boolean isNew = steps(method).stream()
                    .anyMatch(it -> it.instruction().getOpcode() == Opcodes.ARETURN && isNew(it.operand(0)));
            return isNew && !isValueOrMeter(Type.getReturnType(method.node.desc)) ? "it may have state"
                    : effect(method, List.of());
        });
    }

    /**
     * Whether {@code method} may read a field of {@code bean}. {@link #ofClass} finds the other ways to get at the instance.
     */
    boolean usesInstance(ClassInfo bean, MethodInfo method) {
        return ifReadable(
                () -> usesInstance(bean.name().toString('/'), method.name(), method.descriptor()) ? "it does" : null) != null;
    }

    private boolean usesInstance(String bean, String name, String descriptor) {
        Method method = find(bean, name, descriptor);
        return method == null || (seen.add(List.of(method, SELF)) && steps(method).stream().anyMatch(step -> {
            if (step.instruction() instanceof MethodInsnNode call) {
                List<BasicValue> operands = step.operands(call);
                boolean isOwnCall = call.getOpcode() != Opcodes.INVOKESTATIC && operands.lastIndexOf(SELF) == 0
                        && call.owner.equals(bean);
                return isOwnCall ? usesInstance(bean, call.name, call.desc) : operands.contains(SELF);
            }
            return step.instruction() instanceof InvokeDynamicInsnNode lambda
                    ? step.operands(Type.getArgumentTypes(lambda.desc).length).contains(SELF)
                    : step.instruction().getOpcode() == Opcodes.GETFIELD && SELF.equals(step.operand(0));
        }));
    }

    private static @Nullable String ifReadable(Supplier<@Nullable String> answer) {
        try {
            return answer.get();
        } catch (IllegalArgumentException e) {
            return "the build can't read its code: " + e.getMessage();
        }
    }

    private @Nullable String state(Method method) {
        for (Step step : steps(method)) {
            int opcode = step.instruction().getOpcode();
            if (step.instruction() instanceof FieldInsnNode field && opcode == Opcodes.PUTFIELD && SELF.equals(step.operand(1))
                    && (!method.isCreation() || (isNew(step.operand(0)) && !isValueOrMeter(Type.getType(field.desc))))) {
                return "its field " + field.name + " may have state";
            } else if (changesContent(step)) {
                return method.describe() + " changes the content of a field";
            } else if (opcode == Opcodes.MONITORENTER && (SELF.equals(step.operand(0)) || FIELD.equals(step.operand(0)))) {
                return method.describe() + " takes a lock, and two instances would have two locks";
            }
        }
        return null;
    }

    private boolean changesContent(Step step) {
        int opcode = step.instruction().getOpcode();
        return switch (step.instruction()) {
            case MethodInsnNode call -> changesContent(call.owner, call.name, call.desc, step.operands(call));
            case InvokeDynamicInsnNode lambda -> {
                List<BasicValue> captured = step.operands(Type.getArgumentTypes(lambda.desc).length);
                yield ApplicationCode.handlesOf(lambda)
                        .anyMatch(it -> changesContent(it.getOwner(), it.getName(), it.getDesc(), captured));
            }
            default -> (opcode == Opcodes.PUTFIELD && FIELD.equals(step.operand(1)))
                    || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE && FIELD.equals(step.operand(2)));
        };
    }

    /** Follows the value of a field into a method that gets it as an argument. */
    private boolean changesContent(String owner, String name, String descriptor, List<BasicValue> operands) {
        Method target = operands.contains(FIELD) && isOwn.test(owner) ? find(owner, name, descriptor) : null;
        if (target == null) {
            return isMutation(owner, name) && operands.indexOf(FIELD) == 0;
        }
        Set<Integer> fields = new HashSet<>();
        for (int i = 0, local = 0; i < operands.size(); local += operands.get(i).getSize(), i++) {
            // A receiver is another bean, whose state is its own.
            if (FIELD.equals(operands.get(i)) && (i > 0 || Modifier.isStatic(target.node.access))) {
                fields.add(local);
            }
        }
        return !fields.isEmpty() && seen.add(List.of(target, FIELD, fields))
                && ValueOrigins.steps(target.owner.name, target.node, Set.of(), fields, this::isConfiguration).stream()
                        .anyMatch(this::changesContent);
    }

    /** @param selves the local variables that have the instance */
    private @Nullable String leak(Method method, Set<Integer> selves) {
        if (!seen.add(List.of(method, selves))) {
            return null;
        }
        for (Step step : ValueOrigins.steps(method.owner.name, method.node, selves, Set.of(), this::isConfiguration)) {
            if (step.instruction() instanceof MethodInsnNode call && mayKeep(call, step.operands(call))) {
                return method.describe() + " passes the instance to " + describe(call.owner, call.name) + ", which may keep it";
            }
            if (step.instruction() instanceof FieldInsnNode field && field.getOpcode() == Opcodes.PUTFIELD
                    && !field.owner.equals(method.owner.name) && !method.isCreation() && SELF.equals(step.operand(1))) {
                // Another class has got the instance, and changes it.
                return "its field " + field.name + " may have state";
            }
            boolean stores = switch (step.instruction().getOpcode()) {
                case Opcodes.ARETURN, Opcodes.AASTORE, Opcodes.PUTSTATIC -> true;
                case Opcodes.PUTFIELD -> !isUnusedOuter((FieldInsnNode) step.instruction(), method.owner);
                default -> false;
            };
            if (stores && SELF.equals(step.operand(0))) {
                return method.describe() + " returns or stores the instance, or a lambda that refers to it";
            }
        }
        return null;
    }

    private boolean mayKeep(MethodInsnNode call, List<BasicValue> operands) {
        Type[] parameters = Type.getArgumentTypes(call.desc);
        int receivers = operands.size() - parameters.length;
        Set<Integer> selves = new HashSet<>();
        boolean areFunctions = true;
        for (int i = 0, local = receivers; i < parameters.length; local += parameters[i].getSize(), i++) {
            boolean isObject = parameters[i].getClassName().equals(Object.class.getName());
            if (SELF.equals(operands.get(receivers + i))) {
                selves.add(local);
                areFunctions &= !isObject;
            } else if (isObject && FIELD.equals(operands.get(receivers + i))
                    && (call.owner + "." + call.name).matches("io/micrometer/.*([gG]auge|Function).*")) {
                // A gauge has a weak reference, and the value of a field ends with the instance.
                return true;
            }
        }
        if (selves.isEmpty()
                || (areFunctions && (KnownSafeTypes.CALLS_BACK.has(call.owner) || KnownSafeTypes.WRAPS.has(call.owner)))
                || call.owner.equals("java/util/Objects") || call.owner.equals("kotlin/jvm/internal/Intrinsics")) {
            return false;
        }
        Method target = isOwn.test(call.owner) ? find(call.owner, call.name, call.desc) : null;
        return target == null || leak(target, selves) != null;
    }

    /** An anonymous class has the outer instance even if it never uses it, as in {@code new TypeReference<>() {}}. */
    private static boolean isUnusedOuter(FieldInsnNode field, ClassNode inner) {
        return field.name.startsWith("this$") && inner.methods.stream().flatMap(it -> Arrays.stream(it.instructions.toArray()))
                .noneMatch(it -> it.getOpcode() == Opcodes.GETFIELD && ((FieldInsnNode) it).name.equals(field.name));
    }

    /** @param ofBean the methods of the bean, of which one may override the one that is called */
    private @Nullable String effect(Method method, List<Method> ofBean) {
        if (!seen.add(List.of(method))) {
            return null;
        }
        for (Step step : steps(method)) {
            Optional<String> unknown = switch (step.instruction()) {
                case FieldInsnNode field when field.getOpcode() == Opcodes.PUTSTATIC
                        || (field.getOpcode() == Opcodes.PUTFIELD && !method.isCreation()) ->
                    Optional.of("assigns the field " + field.name);
                case MethodInsnNode call -> unknownCall(call.owner, call.name, call.desc,
                        call.getOpcode() == Opcodes.INVOKESTATIC || step.operands(call).indexOf(SELF) == 0, ofBean);
                case InvokeDynamicInsnNode lambda -> ApplicationCode.handlesOf(lambda)
                        .flatMap(it -> unknownCall(it.getOwner(), it.getName(), it.getDesc(),
                                it.getTag() == Opcodes.H_INVOKESTATIC || it.getOwner().equals(method.owner.name), ofBean)
                                .stream())
                        .findFirst();
                default -> Optional.empty();
            };
            if (unknown.isPresent()) {
                return method.describe() + " " + unknown.get() + ", which a new instance would repeat";
            }
        }
        return null;
    }

    /** @param isHelper whether the method is static, or one of the bean itself */
    private Optional<String> unknownCall(String owner, String name, String descriptor, boolean isHelper, List<Method> ofBean) {
        boolean isKnown;
        if (isConfiguration(owner) || isValue(Type.getObjectType(owner)) || KnownSafeTypes.FUNCTIONS.has(owner)) {
            isKnown = isConfiguration(owner) || (!KnownSafeTypes.CHANGING.has(name) && !isMutation(owner, name));
        } else {
            Method target = isHelper && isOwn.test(owner) ? find(owner, name, descriptor) : null;
            isKnown = name.equals("getClass")
                    || KnownSafeTypes.METER_LOOKUP.has(owner + "." + name) || (target != null && Stream
                            .concat(Stream.of(target), ofBean.stream()
                                    .filter(it -> !it.isCreation() && it.node.name.equals(name)
                                            && it.node.desc.equals(descriptor)))
                            .allMatch(it -> effect(it, ofBean) == null));
        }
        return isKnown ? Optional.empty() : Optional.of("calls " + describe(owner, name));
    }

    private static boolean isMutation(String owner, String name) {
        return ValueOrigins.isCollection(owner) && KnownSafeTypes.MUTATOR.has(name);
    }

    private static boolean isNew(BasicValue value) {
        return BasicValue.REFERENCE_VALUE.equals(value);
    }

    private boolean isValueOrMeter(Type type) {
        return isValue(type) || KnownSafeTypes.METER.has(type.getClassName());
    }

    private boolean isValue(Type type) {
        if (type.getSort() != Type.OBJECT) {
            return type.getSort() != Type.ARRAY;
        }
        ClassInfo known = all.getClassByName(type.getClassName());
        return KnownSafeTypes.VALUE.has(type.getClassName()) || (known != null && known.isEnum());
    }

    /** {@code Config}, a mapping, or a group that is declared in one. */
    private boolean isConfiguration(String owner) {
        ClassInfo type = owner.startsWith("[") || owner.startsWith("java/") ? null
                : all.getClassByName(owner.replace('/', '.'));
        return KnownSafeTypes.CONFIG.has(owner) || JandexTypes.isOfMapping(type, all);
    }

    private static String describe(String owner, String name) {
        String type = owner.substring(owner.lastIndexOf('/') + 1);
        return (name.equals("<init>") ? "new " + type : type + "." + name) + "()";
    }

    private List<Step> steps(Method method) {
        return ValueOrigins.steps(method.owner.name, method.node, Modifier.isStatic(method.node.access) ? Set.of() : Set.of(0),
                Set.of(), this::isConfiguration);
    }

    /** Null if the method has no code, or is inherited from another project. */
    private @Nullable Method find(String owner, String name, String descriptor) {
        ClassNode type = read(owner);
        for (MethodNode method : type.methods) {
            if (method.name.equals(name) && method.desc.equals(descriptor)) {
                return method.instructions.size() == 0 ? null : new Method(type, method);
            }
        }
        return type.superName != null && isOwn.test(type.superName) ? find(type.superName, name, descriptor) : null;
    }

    private ClassNode read(String name) {
        return classes.computeIfAbsent(name, _ -> {
            try (InputStream file = loader.getResourceAsStream(name + ".class")) {
                ClassNode type = new ClassNode();
                new ClassReader(file).accept(type, ClassReader.SKIP_DEBUG);
                return type;
            } catch (IOException e) {
                throw new IllegalArgumentException(name + " has no class file", e);
            }
        });
    }
}
