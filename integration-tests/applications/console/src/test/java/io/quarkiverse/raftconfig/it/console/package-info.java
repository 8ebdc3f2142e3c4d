/** Users of the console, each with a browser of their own, on three real nodes. */
@NullMarked
package io.quarkiverse.raftconfig.it.console;

import org.jspecify.annotations.NullMarked;
