/** A service with a JDBC pool and a reactive pool of PostgreSQL, prepared as {@code docs/how-to/connections.md} says. */
@NullMarked
package io.quarkiverse.raftconfig.it.postgresql;

import org.jspecify.annotations.NullMarked;
