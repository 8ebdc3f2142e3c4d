/** The ready-made store: its start, its logins, and its behaviour under load. */
@NullMarked
package io.quarkiverse.raftconfig.it.cluster.store;

import org.jspecify.annotations.NullMarked;
