/**
 * How a member asks the applications on all nodes about values (ADR 0091). Start reading at
 * {@link RunningApplications#check}.
 * The other side is {@code runtime.answer.LocalApplication}.
 *
 * <pre>
 * member with the write   Applications.check       one question for each build; CheckRound says what it has
 *        │                Applications.ask         to the member that has announced the build, which may be this one
 *        ↓
 * each node on the way    Applications.answer      the node's own Application answers if it has the build
 *        │                FeedServer.ask           otherwise a direct follower that has announced it gets a Frame.Ask
 *        ↓
 * follower                LocalApplication.judge   the Reply.Checked goes back the same way
 *        ↓
 * member with the write   CheckRound.result        the replies become Verdicts
 * </pre>
 *
 * {@code model} has what is asked and answered. {@code writes.Inquiries} turns a write into a question, and
 * {@code writes.UsageRules} has the rules that need the verdicts. Connections are behind {@link MemberMessenger} and
 * {@link ConnectedFollowers}, which {@code cluster.node.feed.FeedServer} implements.
 * A node knows which builds run below it from its {@code cluster.follow.FollowerCensus}.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.ask;

import org.jspecify.annotations.NullMarked;
