package io.quarkiverse.raftconfig.runtime.uses;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.Effect;
import io.quarkiverse.raftconfig.runtime.schema.Declaration;

/**
 * A place in the application that uses a name, classified by what it does with a new value.
 * <p>
 * A write has the earliest {@link #effect} among the readers of its name. With {@code live=safe}, one reader that
 * {@linkplain #keepsValue keeps its value} <em>holds</em> the name: then the write says {@code restart}, and
 * {@link MadeLive} readers keep the old value too.
 */
sealed interface Reader {

    /**
     * Code that asks for new values: a {@code LiveValue}, a {@code Supplier}, a {@code @ConfigScoped} bean, a frequent read.
     */
    record Asking() implements Reader {
    }

    /** A bean, mapping or setting that is live only because of the setting {@code live}. */
    record MadeLive() implements Reader {
    }

    /**
     * Has the value of the start, or of the creation of its bean, until a restart.
     *
     * @param name that it has read: the one in question, or one whose value depends on it
     * @param declaration null if it has read the name from the configuration
     */
    record Keeping(String place, String name, @Nullable Declaration declaration) implements Reader {
    }

    /**
     * May keep a value that it got from a live reader, or from the configuration.
     *
     * @param name as in {@link Keeping}
     */
    record Copying(String name, Copy copy) implements Reader {
    }

    /** Is not known to get a new value, and not known to keep the old one. Only a restart is certain to reach it. */
    record Uncertain() implements Reader {
    }

    /** Gets its value before the node starts. It does so at each start, so it never has a stored value. */
    record Early(String place) implements Reader {
    }

    /** When this reader gets a new value. */
    default Effect effect(boolean isHeld) {
        if (this instanceof Asking) {
            return Effect.LIVE;
        } else if (this instanceof MadeLive) {
            return isHeld ? Effect.RESTART : Effect.LIVE;
        } else if (this instanceof Keeping || this instanceof Uncertain) {
            return Effect.RESTART;
        } else if (this instanceof Copying || this instanceof Early) {
            // A copy is no use of its own: the reader from which it was made has the effect.
            return Effect.UNUSED;
        }
        throw new AssertionError("unhandled reader: " + this);
    }

    default boolean keepsValue() {
        return this instanceof Keeping || this instanceof Copying;
    }

    /** As {@link #keepsValue}, but on each instance of this build. Code that runs after the start may not have run on all. */
    default boolean keepsValueEverywhere() {
        return this instanceof Keeping || (this instanceof Copying copying && copying.copy.isOfStart());
    }
}
