package io.quarkiverse.raftconfig.runtime.live;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the build has found out about the beans of the application. A prefix stands for a name, or for a group of names.
 *
 * @param listingBeans the identifiers of the beans whose creation lists the names of the configuration
 * @param ownedClasses the classes whose objects are replaced with a live bean or mapping. See {@link OutsideChanges}
 * @param readTogether by bean or mapping, the prefixes that it reads
 * @param applicationPackages those of the application's own classes. {@code keptBy} names these rather than a library
 * @param heldFromTheStart by the place of code that may not have run yet, the prefixes that it holds
 * @param narrowCalls by {@link CallSites#key}, the prefixes that a caller can keep, if the called method returns more
 */
public record BeanFindings(Set<String> listingBeans, Set<String> ownedClasses, Map<String, List<String>> readTogether,
        Set<String> applicationPackages, Map<String, List<String>> heldFromTheStart, Map<String, List<String>> narrowCalls) {

    static final BeanFindings NONE = new BeanFindings(Set.of(), Set.of(), Map.of(), Set.of(), Map.of(), Map.of());
}
