/** Beans and REST clients that follow changes. */
@NullMarked
package io.quarkiverse.raftconfig.it.live.beans;

import org.jspecify.annotations.NullMarked;
