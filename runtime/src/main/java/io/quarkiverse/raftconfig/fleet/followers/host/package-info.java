/**
 * Hosts the algorithm of followers: {@link MemberFeed} serves the followers of a member, and {@link FollowerNode} is the node
 * of an application that follows.
 */
@NullMarked
package io.quarkiverse.raftconfig.fleet.followers.host;

import org.jspecify.annotations.NullMarked;
