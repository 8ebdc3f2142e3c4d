/**
 * Restarts the instances of one application. The store chooses each instance, and the command drives it step by step. Start
 * reading at {@link io.quarkiverse.raftconfig.cli.restart.RestartAfterWrite}.
 */
@NullMarked
package io.quarkiverse.raftconfig.cli.restart;

import org.jspecify.annotations.NullMarked;
