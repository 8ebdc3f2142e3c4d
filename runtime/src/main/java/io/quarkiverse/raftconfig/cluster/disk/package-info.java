/**
 * The data directory. A member keeps its log in {@code mapdb}, and a follower its last state in {@link FollowerDirectory}. Both
 * access files only through {@link Disk}, which tests replace by one that loses power.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.disk;

import org.jspecify.annotations.NullMarked;
