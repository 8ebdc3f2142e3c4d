package io.quarkiverse.raftconfig.properties.name;

import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * What the application's declarations add to the rules for names.
 *
 * @param plain true for names that it declares as a number, duration, boolean or feature flag: they are not secrets
 * @param secret true for names that it declares as secrets: they are, whatever {@code names.secret} says
 * @param settings are only protected on request; null if the application has none
 * @param opened are not protected as own properties
 */
public record DeclaredNames(Predicate<String> plain, Predicate<String> secret, @Nullable StorableSettings settings,
        OpenedSettings opened) {

    public static final DeclaredNames NONE = new DeclaredNames(name -> false, name -> false, null);

    /** For an application that opens no settings. */
    public DeclaredNames(Predicate<String> plain, Predicate<String> secret, @Nullable StorableSettings settings) {
        this(plain, secret, settings, OpenedSettings.NONE);
    }
}
