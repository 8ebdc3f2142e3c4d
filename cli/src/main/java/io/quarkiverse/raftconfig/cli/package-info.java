/**
 * The command {@code raft-config}: one class for each of its commands. It is a client of the HTTP API, and leaves all rules to
 * the store. Start reading at {@link io.quarkiverse.raftconfig.cli.Main}.
 */
@NullMarked
package io.quarkiverse.raftconfig.cli;

import org.jspecify.annotations.NullMarked;
