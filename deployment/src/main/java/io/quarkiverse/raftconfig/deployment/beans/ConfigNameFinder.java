package io.quarkiverse.raftconfig.deployment.beans;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** Finds the constant names that the application passes to {@code Config}, directly or through its own methods. */
public record ConfigNameFinder(ApplicationCode code) {

    private static final Set<String> OF_ONE_VALUE = Set.of("getValue", "getOptionalValue");
    private static final Set<String> OF_LIST = Set.of("getValues", "getOptionalValues");
    private static final Set<String> OF_TEXT = Set.of("getConfigValue", "getRawValue");

    /** The operand of a call that takes no type. */
    private static final int NONE = -1;

    /**
     * A call that reads a property.
     *
     * @param nameOperand that has the name
     * @param typeOperand that has the class of the value
     * @param type of the value, if a method further down has chosen it
     */
    private record Read(MethodFlow method, MethodInsnNode call, int nameOperand, int typeOperand, @Nullable ValueType type,
            boolean isList) {

        Set<AbstractInsnNode> names() {
            return method.originsOf(call, nameOperand);
        }

        /** Null if it is not a class literal. */
        @Nullable
        ValueType knownType() {
            Set<AbstractInsnNode> origins = method.originsOf(call, typeOperand);
            return origins.size() != 1 ? type : switch (origins.iterator().next()) {
                case LdcInsnNode constant when constant.cst instanceof Type literal -> ValueType.of(literal.getClassName());
                // That is how int.class is compiled.
                case FieldInsnNode field when field.name.equals("TYPE") && field.owner.startsWith("java/lang/") ->
                    ValueType.of(field.owner.replace('/', '.'));
                default -> type;
            };
        }

        /** The positions of the parameters that {@code operand} passes on. */
        IntStream parametersIn(int operand) {
            Set<AbstractInsnNode> origins = method.originsOf(call, operand);
            return IntStream.range(0, Type.getArgumentCount(method.node.desc))
                    .filter(it -> origins.contains(method.parameter(it)));
        }
    }

    /** See {@link DeclarationTrait#READ_BY_NAME}. */
    public Stream<PropertyDeclaration> declarations() {
        Stream<Read> direct = ConfigCallFinder.usersOfConfig(code).distinct().flatMap(code::methodsOf)
                .flatMap(method -> method.instructions(MethodInsnNode.class).filter(ConfigNameFinder::readsProperty)
                        .map(call -> read(method, call)));
        return MethodFlow.closure(direct, this::ofCallers).stream().flatMap(ConfigNameFinder::declarations);
    }

    private static boolean readsProperty(MethodInsnNode call) {
        return Stream.of(OF_ONE_VALUE, OF_LIST, OF_TEXT).anyMatch(it -> it.contains(call.name))
                && ConfigCallFinder.readsOneName(call.owner, call.name, call.desc);
    }

    private static Read read(MethodFlow method, MethodInsnNode call) {
        return OF_TEXT.contains(call.name) ? new Read(method, call, 1, NONE, ValueType.of(String.class), false)
                : new Read(method, call, 1, 2, null, OF_LIST.contains(call.name));
    }

    /** If the name is a parameter, each call of the method is a read too. */
    private Stream<Read> ofCallers(Read inner) {
        int type = inner.parametersIn(inner.typeOperand).findFirst().orElse(NONE);
        return inner.parametersIn(inner.nameOperand).boxed()
                .flatMap(name -> code.withUsers(inner.method.owner).flatMap(code::methodsOf)
                        .flatMap(caller -> callsOf(inner.method, caller).map(call -> new Read(caller, call,
                                operand(call, name), operand(call, type), inner.knownType(), inner.isList))));
    }

    private Stream<MethodInsnNode> callsOf(MethodFlow called, MethodFlow caller) {
        return caller.instructions(MethodInsnNode.class)
                .filter(call -> call.name.equals(called.node.name) && code.targetsOf(call).anyMatch(called::equals));
    }

    private static int operand(MethodInsnNode call, int parameter) {
        return parameter == NONE || call.getOpcode() == Opcodes.INVOKESTATIC ? parameter : parameter + 1;
    }

    private static Stream<PropertyDeclaration> declarations(Read read) {
        ValueType known = read.knownType();
        ValueType type = known == null ? ValueType.UNKNOWN : read.isList ? ValueType.of(List.class.getName(), known) : known;
        String[] place = read.method.place().split("#", 2);
        return read.names().stream()
                .flatMap(it -> it instanceof LdcInsnNode constant && constant.cst instanceof String name ? Stream.of(name)
                        : Stream.empty())
                // Quarkus reads its own settings anyway.
                .filter(name -> name.matches("[^%*]+") && !name.startsWith("quarkus."))
                .map(name -> new PropertyDeclaration(name, type, true, false, place[0], place[1], false, null, List.of())
                        .with(DeclarationTrait.READ_BY_NAME));
    }
}
