/**
 * How a member asks the applications on all nodes about values (docs/design/checks.md). Start reading at
 * {@link RunningApplications#check}.
 * The other side is {@code runtime.checks.LocalApplication}.
 *
 * <pre>
 * member with the write   RunningApplications.check    one request for each build, made by WriteCheckRound
 *        │                RepeatedCheck.ask            to a member that has announced the build, and again if that one is gone
 *        ↓
 * each node on the way    RunningApplications.answer   the node's own application answers if it has the build
 *        │                FeedServer.ask               otherwise a follower that has announced it gets a FeedFrame.Ask
 *        ↓
 * follower                LocalApplication.evaluate    the FeedResponse.Checked goes back the same way
 *        ↓
 * member with the write   WriteCheckRound.result       the responses become CombinedCheckResults
 * </pre>
 *
 * {@code model} has the requests and results. {@code writes.steps.CheckRequests} turns a write into a request, and
 * {@code writes.rules.UsageRules} has the rules that need the results. Connections are behind {@link MemberMessenger} and
 * {@link ConnectedFollowers}, which {@code fleet.followers.host.FeedServer} implements.
 * A node knows which builds run below it from its {@code fleet.followers.serving.FollowerCensus}.
 * {@link StartReports} knows whose starts have failed.
 */
@NullMarked
package io.quarkiverse.raftconfig.fleet.checks;

import org.jspecify.annotations.NullMarked;
