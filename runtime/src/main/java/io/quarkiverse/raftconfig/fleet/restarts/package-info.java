/**
 * Restarts the instances of an application that keep old values (docs/design/restarts.md). Start reading at
 * {@link RestartRules}, which decides one step from the answers of all instances. {@link Probation} says whether the values
 * have proven themselves, and {@link StartEvidence} what a failure means. {@code host.RestartCoordinator} makes the step, and
 * {@link Departure} is the side of an instance. Nothing is stored: the caller keeps the {@link RestartProgress}.
 */
@NullMarked
package io.quarkiverse.raftconfig.fleet.restarts;

import org.jspecify.annotations.NullMarked;
