package io.quarkiverse.raftconfig.deployment.beans;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jboss.jandex.ClassInfo;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the values and methods that affect nothing but the log. Such code keeps no value. It may only read, compute and log;
 * anything that is not known to do so counts as an effect.
 */
final class LogAnalyzer {
    private final ApplicationCode code;
    private final Map<MethodFlow, Boolean> harmless = new HashMap<>();

    LogAnalyzer(ApplicationCode code) {
        this.code = code;
    }

    /** Whether {@code method} has no effect besides the log and its result. */
    boolean onlyLogs(MethodFlow method) {
        // A recursion counts as an effect.
        if (harmless.putIfAbsent(method, false) == null) {
            harmless.put(method, method.instructions(AbstractInsnNode.class).allMatch(it -> isHarmless(method, it)));
        }
        return harmless.getOrDefault(method, false);
    }

    /** Whether {@code read} has no effect, and its result only decides what is logged. */
    boolean isOnlyLogged(MethodFlow method, AbstractInsnNode read) {
        return MethodFlow.closure(Stream.of(read), it -> affectedBy(method, it)).stream().allMatch(
                it -> isHarmless(method, it) && !method.isInTry(it)
                        && (it.getOpcode() < Opcodes.IRETURN || it.getOpcode() > Opcodes.ARETURN));
    }

    private static Stream<AbstractInsnNode> affectedBy(MethodFlow method, AbstractInsnNode instruction) {
        if (instruction instanceof JumpInsnNode || instruction.getOpcode() == Opcodes.TABLESWITCH
                || instruction.getOpcode() == Opcodes.LOOKUPSWITCH) {
            return method.decidedBy(instruction);
        }
        boolean changesReceiver = instruction.getOpcode() == Opcodes.AASTORE || buildsText(instruction);
        return Stream.concat(method.usersOf(instruction),
                changesReceiver ? method.originsOf(instruction, 0).stream() : Stream.empty());
    }

    /** Some compilers join texts in this way. */
    private static boolean buildsText(AbstractInsnNode instruction) {
        return instruction instanceof MethodInsnNode call && call.owner.equals("java/lang/StringBuilder");
    }

    private boolean isHarmless(MethodFlow method, AbstractInsnNode instruction) {
        if (buildsText(instruction)) {
            return method.originsOf(instruction, 0).stream().allMatch(it -> it.getOpcode() == Opcodes.NEW || buildsText(it));
        }
        return switch (instruction) {
            case MethodInsnNode call when call.owner.equals("java/util/Formatter") || createsBean(method, call) -> false;
            case MethodInsnNode call -> isHarmless(call.owner, call.name, call.desc) || (ValueOrigins.isCollection(call.owner)
                    && call.name.matches("ifPresent|forEach") && method.originsOf(call, 1).stream()
                            .allMatch(it -> it instanceof InvokeDynamicInsnNode && isHarmless(method, it)));
            case InvokeDynamicInsnNode lambda ->
                ApplicationCode.handlesOf(lambda).allMatch(it -> isHarmless(it.getOwner(), it.getName(), it.getDesc()));
            default -> hasHarmlessOpcode(method, instruction);
        };
    }

    private static boolean hasHarmlessOpcode(MethodFlow method, AbstractInsnNode instruction) {
        return switch (instruction.getOpcode()) {
            // The arguments of a format.
            case Opcodes.AASTORE ->
                method.originsOf(instruction, 0).stream().allMatch(it -> it.getOpcode() == Opcodes.ANEWARRAY);
            case Opcodes.PUTFIELD, Opcodes.PUTSTATIC, Opcodes.ATHROW, Opcodes.MONITORENTER -> false;
            default -> instruction.getOpcode() < Opcodes.IASTORE || instruction.getOpcode() > Opcodes.SASTORE;
        };
    }

    /** An empty method of another bean is the usual way to have it created at the start. */
    private boolean createsBean(MethodFlow caller, MethodInsnNode call) {
        return call.getOpcode() != Opcodes.INVOKESTATIC && call.desc.endsWith(")V") && !call.owner.equals(caller.owner)
                && code.type(call.owner) != null;
    }

    private boolean isHarmless(String owner, String name, String descriptor) {
        if (KnownSafeTypes.LOGGING.has(owner + "." + name)
                || ((KnownSafeTypes.VALUE.has(owner) || ValueOrigins.isCollection(owner))
                        && KnownSafeTypes.SHOWING.has(name))) {
            // Parsing may fail the start.
            return !(name.equals("valueOf") && descriptor.contains("Ljava/lang/String;)"));
        }
        ClassInfo type = code.type(owner);
        boolean isOfMapping = JandexTypes.isOfMapping(type, code.index);
        List<MethodFlow> targets = code.targetsOf(owner, name, descriptor);
        // A lambda or a generated class may implement an interface, and the index has neither.
        return (isOfMapping || (type != null && !type.isInterface() && !targets.isEmpty()))
                && targets.stream().allMatch(this::onlyLogs);
    }
}
