/** Reads and writes properties, with their history, plans, proposals and backups. Start reading at {@link PropertyWrites}. */
@NullMarked
package io.quarkiverse.raftconfig.rest.properties;

import org.jspecify.annotations.NullMarked;
