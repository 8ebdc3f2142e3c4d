/** Tests of health checks, metrics and traces, which need an HTTP server. */
@NullMarked
package io.quarkiverse.raftconfig.rest.monitoring;

import org.jspecify.annotations.NullMarked;
