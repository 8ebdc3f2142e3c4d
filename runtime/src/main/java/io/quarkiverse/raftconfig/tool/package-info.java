/**
 * The command line tool for the data directory of a stopped node: {@code verify} checks it, and {@code recover} founds a new
 * cluster from it if the majority of the old one is lost. {@code check} reads an export, and prints what the start of the
 * application would do with it. Start reading at {@link RaftConfigTool}. A running node does not use this package. It never
 * prints values of properties.
 */
@NullMarked
package io.quarkiverse.raftconfig.tool;

import org.jspecify.annotations.NullMarked;
