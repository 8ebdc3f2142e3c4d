/**
 * All that only nodes of the previous release need: their encoding of the frames, and their way to write an undo. The package
 * can be deleted as a whole when these nodes are no longer supported. Other packages use only its public classes, and
 * {@code ArchitectureTest} lists the places.
 * <p>
 * Nothing here gets a new field. Start reading at {@link AnyReleaseLink} for followers, and at {@link AnyReleaseTransport} for
 * members.
 */
@NullMarked
package io.quarkiverse.raftconfig.fleet.previous;

import org.jspecify.annotations.NullMarked;
