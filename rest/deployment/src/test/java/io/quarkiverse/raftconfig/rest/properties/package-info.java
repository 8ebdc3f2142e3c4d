/** Tests of reads and writes of properties: the history, plans, approvals, trials and backups. */
@NullMarked
package io.quarkiverse.raftconfig.rest.properties;

import org.jspecify.annotations.NullMarked;
