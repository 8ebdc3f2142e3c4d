/** Live beans and REST clients. */
@NullMarked
package io.quarkiverse.raftconfig.it.live.beans;

import org.jspecify.annotations.NullMarked;
