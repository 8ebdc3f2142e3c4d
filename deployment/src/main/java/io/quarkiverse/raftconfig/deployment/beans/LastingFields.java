package io.quarkiverse.raftconfig.deployment.beans;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.BuiltinScope;

/**
 * The fields that last until a restart, and the instructions that store something in them. These are static fields, those of
 * beans that are never replaced, and those of the objects that such beans have.
 */
final class LastingFields {
    private final LiveReadFinder reads;
    private final Set<String> types;

    /** An assignment of a lasting field, or a call that changes the object in it. */
    record Store(MethodFlow method, AbstractInsnNode instruction, FieldInsnNode field) {
        /** Where the stored value comes from. A call stores its last argument. */
        Set<AbstractInsnNode> value() {
            return method.originsOf(instruction, instruction instanceof MethodInsnNode call ? Type.getArgumentCount(call.desc)
                    : instruction.getOpcode() == Opcodes.PUTSTATIC ? 0 : 1);
        }

        boolean isOf(FieldInsnNode other) {
            return field.name.equals(other.name) && field.desc.equals(other.desc);
        }

        /** Whether {@code source} is computed from what the field had before. */
        boolean isReadBy(AbstractInsnNode source) {
            return method.inputsOf(source).stream().anyMatch(it -> it instanceof FieldInsnNode read && isOf(read));
        }

        /** A counter is the sum of its history, and no copy of a value. */
        boolean isOfCounter() {
            return value().stream()
                    .allMatch(it -> it.getOpcode() >= Opcodes.IADD && it.getOpcode() <= Opcodes.LXOR && isReadBy(it));
        }
    }

    LastingFields(LiveReadFinder reads) {
        this.reads = reads;
        Stream<String> ofBeans = reads.callers().flatMap(it -> reads.beansOf(it).stream()).filter(this::lasts)
                .flatMap(ConfigCallFinder::createdWith).filter(it -> !it.isSynthetic())
                .map(it -> it.getProviderType().name().toString('/'));
        this.types = MethodFlow.closure(ofBeans, this::partsOf).stream().filter(it -> reads.code.type(it) != null)
                .collect(Collectors.toSet());
    }

    private boolean lasts(BeanInfo bean) {
        return reads.isNonReloadable(bean) || BuiltinScope.APPLICATION.is(bean.getScope())
                || BuiltinScope.SINGLETON.is(bean.getScope());
    }

    /** Its superclass, and the classes of its fields. Other beans have a lifetime of their own. */
    private Stream<String> partsOf(String name) {
        return Stream.ofNullable(reads.code.type(name))
                .flatMap(type -> Stream.concat(Stream.ofNullable(type.superName()).map(it -> it.toString('/')),
                        type.fields().stream().map(it -> it.type().name().toString('/')).filter(it -> reads.beansOf(it).stream()
                                .allMatch(bean -> BuiltinScope.DEPENDENT.is(bean.getScope())))));
    }

    /** The classes whose instance fields last. */
    Set<String> types() {
        return types;
    }

    boolean has(FieldInsnNode field) {
        boolean isStatic = field.getOpcode() == Opcodes.GETSTATIC || field.getOpcode() == Opcodes.PUTSTATIC;
        return isStatic ? reads.code.type(field.owner) != null : types.contains(field.owner);
    }

    Optional<Store> storeBy(MethodFlow method, AbstractInsnNode instruction) {
        return switch (instruction) {
            case FieldInsnNode field -> Optional.of(new Store(method, field, field))
                    .filter(it -> (field.getOpcode() == Opcodes.PUTFIELD || field.getOpcode() == Opcodes.PUTSTATIC)
                            && has(field) && !it.isOfCounter());
            case MethodInsnNode call when call.getOpcode() != Opcodes.INVOKESTATIC
                    && Type.getArgumentCount(call.desc) > 0 && (KnownSafeTypes.STORES.has(call.owner + "." + call.name)
                            || KnownSafeTypes.STORES_ONCE.has(call.owner + "." + call.name)) ->
                method.originsOf(call, 0).stream().filter(FieldInsnNode.class::isInstance).map(FieldInsnNode.class::cast)
                        .filter(this::has).findFirst().map(it -> new Store(method, call, it));
            default -> Optional.empty();
        };
    }
}
