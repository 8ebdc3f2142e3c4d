/** A shop whose configuration is changed in a browser. */
@NullMarked
package io.quarkiverse.raftconfig.it.console;

import org.jspecify.annotations.NullMarked;
