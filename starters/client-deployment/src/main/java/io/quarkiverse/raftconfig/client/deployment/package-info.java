/** The extension {@code quarkus-raft-config-client}. It only brings dependencies and defaults, and has no code at run time. */
@NullMarked
package io.quarkiverse.raftconfig.client.deployment;

import org.jspecify.annotations.NullMarked;
