package io.quarkiverse.raftconfig.properties.name;

import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * The settings that an application has opened with {@code quarkus.raft-config.open}. Only its own properties can store them,
 * unless it has an {@link Embedding}.
 *
 * @param application its name; null if it has none
 * @param declared true for the names, without a profile, of the run-time settings below the opened prefixes
 */
public record OpenedSettings(@Nullable String application, Predicate<String> declared) {

    public static final OpenedSettings NONE = new OpenedSettings(null, name -> false);

    /** @param name as it is stored */
    boolean include(String name) {
        return application != null && application.equals(ParsedName.of(name).profile()) && includeInAnyProfile(name);
    }

    boolean includeInAnyProfile(String name) {
        return declared.test(ParsedName.of(name).withoutProfile()) && SecuritySettings.mayBeOpened(name);
    }

    /** The own property for {@code name}, or {@code name} itself if there are no own properties. */
    String own(String name) {
        return application == null ? name : ParsedName.withProfile(application, ParsedName.of(name).withoutProfile());
    }
}
