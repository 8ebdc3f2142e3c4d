package io.quarkiverse.raftconfig.it.twins;

/** Related shapes of code, and what a test can observe of them. */
public interface Shapes {

    /** What depends only on the configuration, each under the name of its property. */
    void behavior(Report report);

    /** The same for beans that nothing else uses, so a test decides when they are created. */
    default void lateBehavior(Report report) {
    }

    /** What depends only on the number of earlier calls of this method, unless a change has destroyed something. */
    default void state(Report report) {
    }
}
