/** Changes to a running cluster: its members, restarts, executables, certificates and keys. */
@NullMarked
package io.quarkiverse.raftconfig.it.cluster.operations;

import org.jspecify.annotations.NullMarked;
