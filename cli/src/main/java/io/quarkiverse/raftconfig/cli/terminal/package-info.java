/** All input and output. Text from a store is escaped here, so that it can't control the terminal. */
@NullMarked
package io.quarkiverse.raftconfig.cli.terminal;

import org.jspecify.annotations.NullMarked;
