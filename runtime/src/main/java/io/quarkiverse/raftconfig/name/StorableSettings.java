package io.quarkiverse.raftconfig.name;

import java.util.List;
import java.util.stream.Stream;

/**
 * The settings of other extensions that this build takes from the store, because of {@code quarkus.raft-config.live}. Each has
 * several names: {@code quarkus.rest-client.bank.url} and {@code org.acme.Bank/mp-rest/uri} are the address of one client.
 */
public interface StorableSettings {

    /**
     * The settings to which {@code name} can give a value; empty for most names. Their names have the same profile.
     */
    List<Setting> settingsOf(String name);

    /** Whether {@code name} belongs to an extension of which some builds have such settings. */
    static boolean couldInclude(String name) {
        return Stream.of("quarkus.rest-client.", "quarkus.datasource.", "quarkus.cache.", "quarkus.fault-tolerance.")
                .anyMatch(Name.of(name).bare()::startsWith);
    }

    /**
     * @param names all of its own
     * @param defaults the names that count if none of its own has a value. Other settings may have them too
     */
    record Setting(List<String> names, List<String> defaults) {

        /** The names whose values a write of {@code name} can replace. */
        Stream<List<String>> reachedBy(String name) {
            return names.contains(name) ? Stream.of(names) : Stream.of(names, defaults);
        }
    }
}
