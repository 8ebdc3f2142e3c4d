/**
 * An application that knows nothing of the store, with the shapes of code that {@code live} could harm. Each
 * {@link io.quarkiverse.raftconfig.it.twins.Shapes} has some of them, and reports what they do.
 */
@NullMarked
package io.quarkiverse.raftconfig.it.twins;

import org.jspecify.annotations.NullMarked;
