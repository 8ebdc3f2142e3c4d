/**
 * Group 4 of 6: the running applications, on members and on followers. Start reading at {@link MemberFleet}, which
 * connects them to a node.
 * <ul>
 * <li>{@code followers} passes the state to nodes that are not members;
 * <li>{@code checks} asks the applications on all nodes whether they can use new values;
 * <li>{@code trials} tries values before they are written;
 * <li>{@code restarts} restarts the instances that keep old values.
 * </ul>
 */
@NullMarked
package io.quarkiverse.raftconfig.fleet;

import org.jspecify.annotations.NullMarked;
