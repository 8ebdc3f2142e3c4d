/** The shapes that need the extension. Their observations begin with {@code scoped.}, and the plain twin does not have them. */
@NullMarked
package io.quarkiverse.raftconfig.it.twins.scoped;

import org.jspecify.annotations.NullMarked;
