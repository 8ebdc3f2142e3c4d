/**
 * Hosts the algorithm of followers: {@link io.quarkiverse.raftconfig.cluster.node.feed.MemberFeed} serves the followers of a
 * member,
 * and {@link io.quarkiverse.raftconfig.cluster.node.feed.FollowerNode} is the node of an application that follows.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.node.feed;

import org.jspecify.annotations.NullMarked;
