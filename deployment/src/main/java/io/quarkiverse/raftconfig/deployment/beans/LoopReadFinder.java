package io.quarkiverse.raftconfig.deployment.beans;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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

/**
 * Finds the numbers that one round of a loop reads at several places, from a live mapping or through the proxy of a live bean.
 * A change between two such reads gives the loop a result that it has with neither value: a loop over pages skips rows.
 * <p>
 * Booleans don't count, because a loop must see its kill switch. A call is followed into the loop's own
 * class, and into methods that return a number; other calls are separate pieces of work.
 */
final class LoopReadFinder {
    private final ApplicationCode code;
    private final LogAnalyzer log;
    private final MappingReadFinder mappings;
    /** By the name of a class, the beans that have it as their class or superclass. */
    private final Map<String, List<BeanInfo>> beans = new HashMap<>();
    private final NonReloadableBeansBuildItem nonReloadable;
    /**
     * The live beans and mappings, and the classes that use them. The index has libraries too, so it is too large to search.
     */
    private final Set<String> readers;

    /** @param isSteady whether it runs in the same instance of a live bean as the loop. That instance has only one revision */
    private record Step(MethodFlow method, AbstractInsnNode instruction, boolean isSteady) {
    }

    LoopReadFinder(ApplicationCode code, Collection<BeanInfo> all, NonReloadableBeansBuildItem nonReloadable) {
        this.code = code;
        this.log = new LogAnalyzer(code);
        this.mappings = new MappingReadFinder(code, log);
        this.nonReloadable = nonReloadable;
        all.stream().filter(BeanInfo::isClassBean).forEach(bean -> JandexTypes.withSuperclasses(bean.getImplClazz(), code.index)
                .forEach(it -> beans.computeIfAbsent(it.name().toString('/'), name -> new ArrayList<>()).add(bean)));
        this.readers = Stream.concat(beans.keySet().stream().filter(this::isReplaced), mappings.all()).flatMap(code::withUsers)
                .collect(Collectors.toSet());
    }

    /** By the place of such a loop, as {@code keptBy} shows it, the names of these numbers. */
    Map<String, List<String>> namesByPlace() {
        Stream<String> ofReaders = readers.stream().filter(this::givesNumbers).flatMap(code::withUsers);
        Map<String, List<String>> found = new TreeMap<>();
        Stream.concat(readers.stream(), ofReaders).distinct().filter(it -> !asksForNewValues(it)).sorted()
                .filter(it -> readsNumbers(code.methodsOf(it).filter(MethodFlow::hasLoop))).flatMap(code::methodsOf)
                .filter(MethodFlow::hasLoop).forEach(method -> readTwice(method).forEach(
                        name -> found.computeIfAbsent("a loop in " + method.place(), it -> new ArrayList<>()).add(name)));
        return found;
    }

    private boolean givesNumbers(String type) {
        return readsNumbers(code.methodsOf(type).filter(it -> MappingReadFinder.returnsNumber(it.node.desc)));
    }

    private boolean readsNumbers(Stream<MethodFlow> methods) {
        return !readBy(methods.flatMap(it -> steps(it, false))).isEmpty();
    }

    private Set<String> readBy(Stream<Step> steps) {
        return MethodFlow.closure(steps, this::follow).stream().flatMap(this::names).collect(Collectors.toSet());
    }

    private static Stream<Step> steps(MethodFlow method, boolean isSteady) {
        return method.instructions(AbstractInsnNode.class)
                .filter(it -> it instanceof MethodInsnNode || it instanceof FieldInsnNode
                        || it instanceof InvokeDynamicInsnNode)
                .map(it -> new Step(method, it, isSteady));
    }

    private Set<String> readTwice(MethodFlow method) {
        boolean isSteady = isReplaced(method.owner)
                || (!method.isStatic() && JandexTypes.isOfMapping(code.type(method.owner), code.index));
        Set<String> twice = new TreeSet<>(readTwice(method, isSteady, method::laterInRound));
        // The body of the loop may be another method of its class.
        Stream<Step> inLoop = steps(method, isSteady).filter(it -> it.instruction instanceof MethodInsnNode call
                && call.owner.equals(method.owner) && !method.laterInRound(call).isEmpty());
        MethodFlow.closure(inLoop, this::follow).stream().map(Step::method).distinct()
                .filter(it -> it != method && it.owner.equals(method.owner))
                .forEach(body -> twice.addAll(readTwice(body, isSteady, body::later)));
        return twice;
    }

    @SuppressWarnings("ReferenceEquality")
    private Set<String> readTwice(MethodFlow method, boolean isSteady,
            Function<AbstractInsnNode, Set<AbstractInsnNode>> later) {
        Map<AbstractInsnNode, Set<String>> reads = new HashMap<>();
        steps(method, isSteady).forEach(it -> reads.put(it.instruction, readBy(Stream.of(it))));
        reads.entrySet().removeIf(it -> it.getValue().isEmpty() || log.isOnlyLogged(method, it.getKey()));
        Set<String> twice = new TreeSet<>();
        reads.forEach((first, names) -> later.apply(first).stream().filter(it -> it != first)
                .flatMap(it -> reads.getOrDefault(it, Set.of()).stream()).filter(names::contains).forEach(twice::add));
        return twice;
    }

    /** The code that {@code step} runs, or that has computed the field which it reads. */
    private Stream<Step> follow(Step step) {
        String own = step.method.owner;
        Stream<MethodFlow> called = Stream.empty();
        if (isNumberOfLiveBean(step)) {
            FieldInsnNode field = (FieldInsnNode) step.instruction;
            return code.withSupertypes(field.owner).stream().flatMap(code::methodsOf)
                    .flatMap(method -> method.instructions(FieldInsnNode.class)
                            .filter(it -> it.getOpcode() == Opcodes.PUTFIELD && it.name.equals(field.name))
                            .flatMap(it -> method.inputsOf(it).stream()).map(it -> new Step(method, it, false)));
        } else if (step.instruction instanceof MethodInsnNode call && !isOfMapping(call)
                && (call.owner.equals(own) || (readers.contains(call.owner) && MappingReadFinder.returnsNumber(call.desc)))) {
            called = code.targetsOf(call.owner, call.name, call.desc).stream();
        } else if (step.instruction instanceof InvokeDynamicInsnNode lambda) {
            called = ApplicationCode.handlesOf(lambda).filter(it -> it.getOwner().equals(own))
                    .flatMap(it -> code.method(own, it.getName(), it.getDesc()).stream());
        }
        return called.filter(it -> (it.owner.equals(own) || readers.contains(it.owner)) && !asksForNewValues(it.owner))
                .flatMap(it -> steps(it, step.isSteady && code.withSupertypes(own).contains(it.owner)));
    }

    /** The numbers that {@code step} itself reads. */
    @SuppressWarnings("ReferenceEquality")
    private Stream<String> names(Step step) {
        if (step.isSteady) {
            return Stream.empty();
        } else if (step.instruction instanceof MethodInsnNode call) {
            return mappings.prefixOf(call.owner).filter(it -> isOfMapping(call) && !isOfLiveValue(step.method, call)).stream()
                    .flatMap(prefix -> mappings.of(call.owner, step.method, call).stream().filter(Read::isNumber)
                            .map(it -> MappingNaming.joined(prefix, it.path())));
        } else if (isNumberOfLiveBean(step)) {
            FieldInsnNode field = (FieldInsnNode) step.instruction;
            return code.withSupertypes(field.owner).stream().flatMap(it -> Stream.ofNullable(code.type(it)))
                    .flatMap(it -> Stream.ofNullable(it.field(field.name))).flatMap(it -> injectedNumber(it, it.type()));
        }
        // Only a parameter is not a part of the code. The field of a live bean was computed from it.
        return step.instruction.getOpcode() != Opcodes.NOP ? Stream.empty()
                : Stream.ofNullable(code.type(step.method.owner)).flatMap(it -> it.methods().stream())
                        .filter(it -> code.method(it).orElse(null) == step.method).flatMap(it -> it.parameters().stream())
                        .filter(it -> step.method.parameter(it.position()) == step.instruction)
                        .flatMap(it -> injectedNumber(it, it.type()));
    }

    private static Stream<String> injectedNumber(AnnotationTarget place, org.jboss.jandex.Type type) {
        return Stream.ofNullable(place.declaredAnnotation(ConfigProperty.class))
                .filter(it -> KnownSafeTypes.NUMBER.has(JandexTypes.valueType(type).toString()))
                .map(it -> LiveValueTransformer.nameOf(it, place));
    }

    private boolean isNumberOfLiveBean(Step step) {
        return !step.isSteady && step.instruction instanceof FieldInsnNode field && field.getOpcode() == Opcodes.GETFIELD
                && KnownSafeTypes.NUMBER.has(Type.getType(field.desc).getClassName()) && isReplaced(field.owner);
    }

    private boolean isOfMapping(MethodInsnNode call) {
        return call.getOpcode() != Opcodes.INVOKESTATIC && JandexTypes.isOfMapping(code.type(call.owner), code.index);
    }

    private static boolean isOfLiveValue(MethodFlow method, MethodInsnNode call) {
        return method.originsOf(call, 0).stream()
                .allMatch(it -> it instanceof MethodInsnNode get && get.owner.equals(Type.getInternalName(LiveValue.class)));
    }

    private boolean isReplaced(String type) {
        return allBeans(type, it -> LiveInjectionPoints.isScoped(it) && !nonReloadable.isNonReloadable(it));
    }

    private boolean asksForNewValues(String type) {
        return allBeans(type, it -> LiveInjectionPoints.asksForNewValues(it, code.index));
    }

    private boolean allBeans(String type, Predicate<BeanInfo> condition) {
        List<BeanInfo> ofType = beans.get(type);
        return ofType != null && ofType.stream().allMatch(condition);
    }
}
