package io.quarkiverse.raftconfig.deployment.beans;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

import io.quarkiverse.raftconfig.runtime.live.CallSites;
import io.quarkus.arc.processor.BeanInfo;

/**
 * At run time, the call stack shows which method of a live bean or mapping was called, and by which method. It does not show
 * what the caller does with the result. This finds the callers that can keep less than the called method returns.
 */
final class NarrowCallFinder {
    private final ApplicationCode code;
    private final LogAnalyzer log;
    private final MappingReadFinder mappings;

    NarrowCallFinder(ApplicationCode code) {
        this.code = code;
        this.log = new LogAnalyzer(code);
        this.mappings = new MappingReadFinder(code, log);
    }

    /** By {@link CallSites#key}, the prefixes of the names that the caller can keep. */
    Map<String, List<String>> prefixesByCall(Stream<BeanInfo> liveBeans) {
        Map<String, List<String>> found = new TreeMap<>();
        liveBeans.map(it -> it.getBeanClass().toString('/')).forEach(bean -> callsOf(bean).forEach((key, calls) -> {
            if (calls.stream().allMatch(it -> log.isOnlyLogged(it.caller, it.call))) {
                found.put(key, new ArrayList<>());
            }
        }));
        mappings.all().forEach(mapping -> callsOf(mapping).forEach((key, calls) -> {
            String prefix = mappings.prefixOf(mapping).orElseThrow();
            List<String> kept = calls.stream().flatMap(it -> mappings.of(mapping, it.caller, it.call).stream())
                    .map(it -> MappingNaming.joined(prefix, it.path())).distinct().sorted().toList();
            String returned = MappingNaming.prefixesByMethod(MappingReadFinder.load(mapping), prefix)
                    .getOrDefault(calls.getFirst().call.name, prefix);
            if (!kept.contains(returned)) {
                found.put(key, new ArrayList<>(kept));
            }
        }));
        return found;
    }

    private record Call(MethodFlow caller, MethodInsnNode call) {
    }

    /** The stack does not distinguish overloaded methods, or two calls in one method. */
    private Map<String, List<Call>> callsOf(String type) {
        Set<String> owners = code.withSupertypes(type);
        return code.withUsers(type).flatMap(code::methodsOf)
                .flatMap(caller -> caller.instructions(MethodInsnNode.class)
                        .filter(it -> it.getOpcode() != Opcodes.INVOKESTATIC && !it.name.equals("<init>")
                                && owners.contains(it.owner))
                        .map(it -> new Call(caller, it)))
                .collect(Collectors.groupingBy(it -> CallSites.key(it.caller.owner.replace('/', '.'),
                        it.caller.node.name, type.replace('/', '.'), it.call.name)));
    }
}
