package io.quarkiverse.raftconfig.deployment.beans;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * The data flow analysis of {@link ReloadSafetyAnalyzer}: it finds where each object that a method uses comes from. An object
 * with none of the three origins below may be a new one.
 */
final class ValueOrigins extends BasicInterpreter {
    /** The instance of the bean, or a lambda that refers to it. */
    static final BasicValue SELF = new BasicValue(Type.getObjectType("self"));
    /** The value of one of its fields, or a part of that. */
    static final BasicValue FIELD = new BasicValue(Type.getObjectType("field"));
    /** A parameter, a constant, a value of the configuration or an immutable collection. */
    static final BasicValue GIVEN = new BasicValue(Type.getObjectType("given"));
    private static final Set<String> IMMUTABLE_COPIES = Set.of("of", "copyOf", "toList", "emptyList", "emptySet", "emptyMap");

    private final Set<Integer> selves;
    private final Set<Integer> fields;
    private final Predicate<String> isConfiguration;

    /** An instruction, and the stack before it. */
    record Step(AbstractInsnNode instruction, Frame<BasicValue> frame) {
        /** @param depth 0 for the top of the stack */
        BasicValue operand(int depth) {
            return frame.getStack(frame.getStackSize() - 1 - depth);
        }

        /** The arguments of a call, after its receiver if it has one. */
        List<BasicValue> operands(MethodInsnNode call) {
            return operands(Type.getArgumentTypes(call.desc).length + (call.getOpcode() == INVOKESTATIC ? 0 : 1));
        }

        /** The top of the stack comes last. */
        List<BasicValue> operands(int count) {
            return IntStream.range(0, count).mapToObj(it -> operand(count - 1 - it)).toList();
        }
    }

    private ValueOrigins(Set<Integer> selves, Set<Integer> fields, Predicate<String> isConfiguration) {
        super(ASM9);
        this.selves = selves;
        this.fields = fields;
        this.isConfiguration = isConfiguration;
    }

    /**
     * @param selves the local variables that have {@link #SELF} when the method begins
     * @param fields those that have {@link #FIELD}
     * @param isConfiguration by the internal name of a class
     */
    static List<Step> steps(String owner, MethodNode method, Set<Integer> selves, Set<Integer> fields,
            Predicate<String> isConfiguration) {
        try {
            Frame<BasicValue>[] frames = new Analyzer<>(new ValueOrigins(selves, fields, isConfiguration)).analyze(owner,
                    method);
            List<Step> steps = new ArrayList<>();
            for (int i = 0; i < frames.length; i++) {
                // Dead code has no frame.
                if (frames[i] != null) {
                    steps.add(new Step(method.instructions.get(i), frames[i]));
                }
            }
            return steps;
        } catch (AnalyzerException e) {
            throw new IllegalArgumentException("reading " + owner + "." + method.name, e);
        }
    }

    @Override
    public BasicValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
        return selves.contains(local) ? SELF : as(fields.contains(local) ? FIELD : GIVEN, newValue(type));
    }

    @Override
    public BasicValue newOperation(AbstractInsnNode instruction) throws AnalyzerException {
        BasicValue result = super.newOperation(instruction);
        return instruction.getOpcode() == NEW ? result : as(GIVEN, result);
    }

    @Override
    public @Nullable BasicValue unaryOperation(AbstractInsnNode instruction, BasicValue value) throws AnalyzerException {
        BasicValue result = instruction.getOpcode() == CHECKCAST ? value : super.unaryOperation(instruction, value);
        return instruction.getOpcode() == GETFIELD && (SELF.equals(value) || FIELD.equals(value)) ? as(FIELD, result) : result;
    }

    @Override
    public @Nullable BasicValue naryOperation(AbstractInsnNode instruction, List<? extends BasicValue> values)
            throws AnalyzerException {
        BasicValue result = super.naryOperation(instruction, values);
        if (result == null || !result.isReference()) {
            return result;
        }
        return switch (instruction) {
            case InvokeDynamicInsnNode call ->
                call.bsm.getOwner().endsWith("/LambdaMetafactory") && values.contains(SELF) ? SELF : result;
            case MethodInsnNode call -> resultOf(call, values, result);
            default -> result;
        };
    }

    private BasicValue resultOf(MethodInsnNode call, List<? extends BasicValue> values, BasicValue result) {
        if (call.owner.equals("java/util/Objects") && call.name.startsWith("requireNonNull")) {
            return values.getFirst();
        } else if (KnownSafeTypes.WRAPS.has(call.owner) && values.contains(SELF)) {
            return SELF;
        } else if (isCollection(call.owner) && call.getOpcode() != INVOKESTATIC && FIELD.equals(values.getFirst())) {
            return FIELD;
        } else {
            return isConfiguration.test(call.owner) || call.owner.equals("java/util/Optional")
                    || (call.owner.startsWith("java/util/") && IMMUTABLE_COPIES.contains(call.name)) ? GIVEN : result;
        }
    }

    /** Where two branches meet, the origin that allows less wins. */
    @Override
    public BasicValue merge(BasicValue one, BasicValue other) {
        if (one.equals(other) || !one.isReference() || !other.isReference()) {
            return super.merge(one, other);
        }
        return Stream.of(SELF, FIELD).filter(it -> it.equals(one) || it.equals(other)).findFirst()
                .orElse(BasicValue.REFERENCE_VALUE);
    }

    /** Also true for {@code Optional}, an iterator, and the other classes of their package. */
    static boolean isCollection(String owner) {
        return owner.matches("java/util/[^/]+");
    }

    private static BasicValue as(BasicValue origin, BasicValue value) {
        return value.isReference() ? origin : value;
    }
}
