package io.quarkiverse.raftconfig.deployment.beans;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.AnnotationTarget;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.deployment.beans.MappingReadFinder.Read;
import io.quarkus.arc.processor.BeanInfo;

/** Finds the instructions that read a value which the setting {@code live} has made live, and the ways that lead to them. */
final class LiveReadFinder {
    final ApplicationCode code;
    final LogAnalyzer log;
    private final MappingReadFinder mappings;
    private final NonReloadableBeansBuildItem nonReloadable;
    /** By the name of a class, the beans that have it as their class or superclass. */
    private final Map<String, List<BeanInfo>> beans = new HashMap<>();
    /**
     * The live beans and mappings, and the classes that use them. The index has libraries too, so it is too large to search.
     */
    private final Set<String> readers;
    /** The {@link #readers}, and the classes whose calls may lead to one. */
    private final Set<String> callers;

    /** An instruction or a parameter of a method. */
    record Site(MethodFlow method, AbstractInsnNode instruction) {
    }

    LiveReadFinder(ApplicationCode code, Collection<BeanInfo> all, NonReloadableBeansBuildItem nonReloadable) {
        this.code = code;
        this.log = new LogAnalyzer(code);
        this.mappings = new MappingReadFinder(code, log);
        this.nonReloadable = nonReloadable;
        all.stream().filter(BeanInfo::isClassBean).forEach(bean -> JandexTypes.withSuperclasses(bean.getImplClazz(), code.index)
                .forEach(it -> beans.computeIfAbsent(it.name().toString('/'), name -> new ArrayList<>()).add(bean)));
        this.readers = Stream.concat(beans.keySet().stream().filter(this::isReplaced), mappings.all()).flatMap(code::withUsers)
                .collect(Collectors.toSet());
        this.callers = MethodFlow.closure(Stream.concat(readers.stream(), ConfigCallFinder.usersOfConfig(code)),
                code::withUsers);
    }

    boolean isReader(String type) {
        return readers.contains(type);
    }

    /** The classes whose code may get a live value, without those that ask for new values. */
    Stream<String> callers() {
        return callers.stream().filter(it -> !asksForNewValues(it)).sorted();
    }

    /** What {@code instruction} itself reads. The path of each result is a full name. */
    @SuppressWarnings("ReferenceEquality")
    Stream<Read> readBy(MethodFlow method, AbstractInsnNode instruction) {
        return switch (instruction) {
            case MethodInsnNode call ->
                mappings.prefixOf(call.owner).filter(it -> isOfMapping(call) && !isOfLiveValue(method, call)).stream()
                        .flatMap(prefix -> mappings.of(call.owner, method, call).stream()
                                .map(it -> new Read(MappingNaming.joined(prefix, it.path()), it.isNumber())));
            case InvokeDynamicInsnNode reference -> ApplicationCode
                    .handlesOf(reference).flatMap(it -> mappings.prefixOf(it.getOwner()).stream()
                            .map(prefix -> MappingNaming.prefixesByMethod(MappingReadFinder.load(it.getOwner()), prefix)
                                    .getOrDefault(it.getName(), prefix)))
                    .map(it -> new Read(it, false));
            case FieldInsnNode field when readsLiveBean(field) ->
                code.withSupertypes(field.owner).stream().flatMap(it -> Stream.ofNullable(code.type(it)))
                        .flatMap(it -> Stream.ofNullable(it.field(field.name))).flatMap(it -> injected(it, it.type()));
            // Only a parameter is not a part of the code. The field of a live bean was computed from it.
            default -> instruction.getOpcode() != Opcodes.NOP || !isReplaced(method.owner) ? Stream.empty()
                    : Stream.ofNullable(code.type(method.owner)).flatMap(it -> it.methods().stream())
                            .filter(it -> code.method(it).orElse(null) == method).flatMap(it -> it.parameters().stream())
                            .filter(it -> method.parameter(it.position()) == instruction)
                            .flatMap(it -> injected(it, it.type()));
        };
    }

    private static Stream<Read> injected(AnnotationTarget place, org.jboss.jandex.Type type) {
        return Stream.ofNullable(place.declaredAnnotation(ConfigProperty.class)).filter(it -> !JandexTypes.isLive(type))
                .map(it -> new Read(LiveValueTransformer.nameOf(it, place),
                        KnownSafeTypes.NUMBER.has(JandexTypes.valueType(type).toString())));
    }

    boolean readsLiveBean(FieldInsnNode field) {
        return field.getOpcode() == Opcodes.GETFIELD && isReplaced(field.owner);
    }

    /** The instructions of its own class that assign {@code field}. */
    Stream<Site> assignmentsOf(FieldInsnNode field) {
        return code.withSupertypes(field.owner).stream().flatMap(code::methodsOf)
                .flatMap(method -> method.instructions(FieldInsnNode.class)
                        .filter(it -> it.getOpcode() == Opcodes.PUTFIELD && it.name.equals(field.name))
                        .map(it -> new Site(method, it)));
    }

    /** The methods that a call, a lambda or a method reference may run, if they may get a live value. */
    Stream<MethodFlow> calledBy(AbstractInsnNode instruction) {
        return code.targetsOf(instruction).filter(it -> callers.contains(it.owner) && !asksForNewValues(it.owner)
                && (it.isStatic() || !JandexTypes.isOfMapping(code.type(it.owner), code.index)));
    }

    /** Where the callers of {@code method} get the value of {@code parameter}. Empty for any other instruction. */
    @SuppressWarnings("ReferenceEquality")
    Stream<Site> argumentsFor(MethodFlow method, AbstractInsnNode parameter) {
        return IntStream.range(0, Type.getArgumentCount(method.node.desc)).filter(it -> method.parameter(it) == parameter)
                .mapToObj(position -> position + (method.isStatic() ? 0 : 1))
                .flatMap(operand -> code.withUsers(method.owner).filter(it -> callers.contains(it) && !asksForNewValues(it))
                        .flatMap(code::methodsOf)
                        .flatMap(caller -> caller.instructions(AbstractInsnNode.class)
                                .filter(it -> !(it instanceof MethodInsnNode call) || call.name.equals(method.node.name))
                                .filter(it -> code.targetsOf(it).anyMatch(method::equals))
                                .flatMap(it -> caller.originsOf(it, operand).stream()).map(it -> new Site(caller, it))));
    }

    boolean isOfMapping(MethodInsnNode call) {
        return call.getOpcode() != Opcodes.INVOKESTATIC && JandexTypes.isOfMapping(code.type(call.owner), code.index);
    }

    private static boolean isOfLiveValue(MethodFlow method, MethodInsnNode call) {
        return method.originsOf(call, 0).stream()
                .allMatch(it -> it instanceof MethodInsnNode get && get.owner.equals(Type.getInternalName(LiveValue.class)));
    }

    /** The beans that have {@code type} as their class or superclass. */
    List<BeanInfo> beansOf(String type) {
        return beans.getOrDefault(type, List.of());
    }

    boolean isReplaced(String type) {
        return allBeans(type, it -> LiveInjectionPoints.isScoped(it) && !nonReloadable.isNonReloadable(it));
    }

    boolean isNonReloadable(BeanInfo bean) {
        return nonReloadable.isNonReloadable(bean);
    }

    boolean asksForNewValues(String type) {
        return allBeans(type, it -> LiveInjectionPoints.asksForNewValues(it, code.index));
    }

    private boolean allBeans(String type, Predicate<BeanInfo> condition) {
        return !beansOf(type).isEmpty() && beansOf(type).stream().allMatch(condition);
    }
}
