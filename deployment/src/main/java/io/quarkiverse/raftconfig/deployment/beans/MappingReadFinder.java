package io.quarkiverse.raftconfig.deployment.beans;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.ClassInfo;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.ConfigMappingInterface;
import io.smallrye.config.ConfigMappingInterface.Property;

/**
 * Finds the properties that one call of a mapping reads. It follows the returned group to the methods that are called on it,
 * and a default method to those that it calls. A group that is used in any other way counts as a whole.
 */
final class MappingReadFinder {
    private final ApplicationCode code;
    private final LogAnalyzer log;
    /** The default methods that are being followed. */
    private final Set<MethodFlow> following = new HashSet<>();

    /**
     * @param path of a property or a group, without the prefix of the mapping; empty for all of the mapping
     * @param isNumber whether it is one number, which the caller gets as a number
     */
    record Read(String path, boolean isNumber) {
    }

    private record Group(ConfigMappingInterface type, String path, MappingNaming naming) {
        Stream<Read> whole() {
            return Stream.of(new Read(path, false));
        }
    }

    MappingReadFinder(ApplicationCode code, LogAnalyzer log) {
        this.code = code;
        this.log = log;
    }

    /** The names of the application's mappings. */
    Stream<String> all() {
        return code.index.getAnnotations(ConfigMapping.class).stream().map(AnnotationInstance::target)
                .filter(it -> it.kind() == AnnotationTarget.Kind.CLASS).map(it -> it.asClass().name().toString('/'))
                .filter(it -> prefixOf(it).isPresent());
    }

    /** Empty unless {@code type} is a mapping of the application. */
    Optional<String> prefixOf(String type) {
        return Optional.ofNullable(code.type(type)).filter(ClassInfo::isInterface)
                .map(it -> it.declaredAnnotation(ConfigMapping.class))
                .map(it -> it.value("prefix") == null ? "" : it.value("prefix").asString());
    }

    /** Without the values that are only logged. */
    List<Read> of(String mapping, MethodFlow caller, MethodInsnNode call) {
        ConfigMappingInterface root = QuarkusCompat.CURRENT.mapping(load(mapping));
        return ofCall(new Group(root, "", MappingNaming.DEFAULT.in(root)), caller, call);
    }

    private List<Read> ofCall(Group group, MethodFlow caller, MethodInsnNode call) {
        if (log.isOnlyLogged(caller, call)) {
            return List.of();
        }
        for (Property property : group.type.getProperties()) {
            if (property.getMethod().getName().equals(call.name) && Type.getArgumentCount(call.desc) == 0) {
                return ofProperty(group, property, caller, call).toList();
            }
        }
        MethodFlow method = defaultMethod(group, call).orElse(null);
        if (method == null || !following.add(method)) {
            return group.whole().toList();
        }
        List<Read> reads = ofUses(group, method, method.self())
                .map(it -> new Read(it.path, it.isNumber && returnsNumber(call.desc))).toList();
        following.remove(method);
        return reads;
    }

    private Stream<Read> ofProperty(Group group, Property property, MethodFlow caller, MethodInsnNode call) {
        String path = MappingNaming.joined(group.path, group.naming.name(property));
        if (!property.isGroup()) {
            return Stream.of(new Read(path,
                    KnownSafeTypes.NUMBER.has(ValueType.of(property.getMethod().getGenericReturnType()).toString())));
        }
        ConfigMappingInterface inner = property.asGroup().getGroupType();
        return ofUses(new Group(inner, path, group.naming.in(inner)), caller, call);
    }

    /** @param value the instance of {@code group} */
    private Stream<Read> ofUses(Group group, MethodFlow method, AbstractInsnNode value) {
        return method.usesOf(value).flatMap(use -> use.isReceiver() && use.user() instanceof MethodInsnNode call
                ? ofCall(group, method, call).stream()
                : group.whole());
    }

    /** Also a private method, which a default method calls. */
    private Optional<MethodFlow> defaultMethod(Group group, MethodInsnNode call) {
        String owner = Stream.of(group.type.getInterfaceType().getMethods())
                .filter(it -> it.getName().equals(call.name) && Type.getMethodDescriptor(it).equals(call.desc))
                .map(it -> Type.getInternalName(it.getDeclaringClass())).findFirst().orElse(call.owner);
        return code.method(call.getOpcode() == Opcodes.INVOKESPECIAL ? call.owner : owner, call.name, call.desc);
    }

    static boolean returnsNumber(String descriptor) {
        return KnownSafeTypes.NUMBER.has(Type.getReturnType(descriptor).getClassName());
    }

    static Class<?> load(String mapping) {
        try {
            return Class.forName(mapping.replace('/', '.'), false, Thread.currentThread().getContextClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("loading the mapping " + mapping, e);
        }
    }
}
