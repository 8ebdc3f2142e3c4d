/**
 * The command line tool for the data directory of a stopped node: {@code verify} checks it, and {@code recover} founds a new
 * cluster from it if the majority of the old one is lost. Start reading at {@link RaftConfigTool}. A running node does
 * not use this package. It never prints names or values of properties.
 */
@NullMarked
package io.quarkiverse.raftconfig.tool;

import org.jspecify.annotations.NullMarked;
