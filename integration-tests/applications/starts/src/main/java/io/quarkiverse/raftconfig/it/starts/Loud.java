package io.quarkiverse.raftconfig.it.starts;

import io.quarkus.runtime.annotations.RegisterForReflection;

/** Its initialization can be seen in the output. */
@RegisterForReflection
public final class Loud extends RuntimeException {

    /** A constant, which does not need the class. */
    static final String HEARD = "Loud was initialized";

    static {
        System.out.println(HEARD);
    }
}
