/**
 * The metrics and traces of a node, if the application has Micrometer or OpenTelemetry.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime.telemetry;

import org.jspecify.annotations.NullMarked;
