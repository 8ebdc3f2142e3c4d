package io.quarkiverse.raftconfig.runtime.usage;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;

/**
 * A place in the application that uses a name, classified by what it does with a new value.
 * <p>
 * A write has the earliest {@link #effect} among the readers of its name. With {@code live=safe}, one reader that
 * {@linkplain #keepsValue keeps its value} <em>holds</em> the name: then the write says {@code restart}, and
 * {@link Anonymous#MADE_LIVE} readers keep the old value too.
 */
sealed interface PropertyReader {

    /** Readers that keep no old value. No answer names them, so they have no place. */
    enum Anonymous implements PropertyReader {
        /** Asks for new values: a {@code LiveValue}, a {@code Supplier}, a {@code @ConfigScoped} bean, a frequent read. */
        ASKING,
        /** A bean, mapping or setting that is live only because of the setting {@code live}. */
        MADE_LIVE,
        /** May or may not get new values, so it counts as needing a restart. */
        UNCERTAIN
    }

    /**
     * Has the value of the start, or of the creation of its bean, until a restart.
     *
     * @param name that it has read: the one in question, or one whose value depends on it
     * @param declaration null if it has read the name from the configuration
     */
    record Keeping(String place, String name, @Nullable PropertyDeclaration declaration) implements PropertyReader {
    }

    /**
     * May keep a value that it got from a live reader, or from the configuration.
     *
     * @param name as in {@link Keeping}
     */
    record MayKeep(String name, KeptValues kept) implements PropertyReader {
    }

    /** Gets its value before the node starts. It does so at each start, so it never has a stored value. */
    record Early(String place) implements PropertyReader {
    }

    /** When this reader gets a new value. */
    default ChangeEffect effect(boolean isHeld) {
        return switch (this) {
            case Anonymous.ASKING -> ChangeEffect.LIVE;
            case Anonymous.MADE_LIVE -> isHeld ? ChangeEffect.RESTART : ChangeEffect.LIVE;
            case Anonymous.UNCERTAIN -> ChangeEffect.RESTART;
            case Keeping _ -> ChangeEffect.RESTART;
            // A kept value does not count as a use: the reader from which it came does. An early reader never gets a stored value.
            case MayKeep _,Early _ -> ChangeEffect.UNUSED;
        };
    }

    default boolean keepsValue() {
        return this instanceof Keeping || this instanceof MayKeep;
    }

    /** As {@link #keepsValue}, but on each instance of this build. Code that runs after the start may not have run on all. */
    default boolean keepsValueEverywhere() {
        return this instanceof Keeping || (this instanceof MayKeep mayKeep && mayKeep.kept.isOfStart());
    }
}
