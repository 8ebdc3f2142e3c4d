/** The HTTP API of a cluster: reads, writes, watches, webhooks and metrics. */
@NullMarked
package io.quarkiverse.raftconfig.it.cluster.api;

import org.jspecify.annotations.NullMarked;
