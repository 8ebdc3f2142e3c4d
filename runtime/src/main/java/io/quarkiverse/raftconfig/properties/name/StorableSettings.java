package io.quarkiverse.raftconfig.properties.name;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings of other extensions that this build takes from the store, because of {@code quarkus.raft-config.live}. Each has
 * several names: {@code quarkus.rest-client.bank.url} and {@code org.acme.Bank/mp-rest/uri} are the address of one client.
 */
public interface StorableSettings {
    /** The names that such settings can have below {@code quarkus}. KEY names a client, data source, cache or method. */
    Pattern FORMS = Pattern.compile(String.join("|",
            "quarkus\\.rest-client\\.(KEY(url|uri)|KEY?(connect-timeout|read-timeout|headers\\.[^.]+))",
            "quarkus\\.datasource\\.KEY?jdbc\\.(min-size|max-size|acquisition-timeout)",
            "quarkus\\.cache\\.caffeine\\.KEY?(maximum-size|expire-after-write|expire-after-access)",
            "quarkus\\.fault-tolerance\\.(enabled|KEY[a-z-]+\\.(enabled|value|unit|type|factor|max-retries|failure-ratio"
                    + "|waiting-task-queue|(request-volume|success)-threshold"
                    + "|(delay|max-delay|max-duration|jitter|window|min-spacing)(-unit)?))")
            .replace("KEY", "((\"[^\"]+\"|[^.\"]+)\\.)"));

    /** Whether some build could have {@code name}, whatever its profile. */
    static boolean haveFormOf(String name) {
        return FORMS.matcher(ParsedName.of(name).withoutProfile()).matches();
    }

    /**
     * The settings to which {@code name} can give a value; empty for most names. Their names have the same profile.
     */
    List<Setting> settingsOf(String name);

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
