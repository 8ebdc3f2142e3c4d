/** The command line, the demo, and the commands in the pages of the manual. */
@NullMarked
package io.quarkiverse.raftconfig.it.cluster.commands;

import org.jspecify.annotations.NullMarked;
