/** Tests of the config source inside a real configuration. */
@NullMarked
package io.quarkiverse.raftconfig.runtime.source;

import org.jspecify.annotations.NullMarked;
