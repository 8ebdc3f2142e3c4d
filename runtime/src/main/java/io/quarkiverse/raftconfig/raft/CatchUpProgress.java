package io.quarkiverse.raftconfig.raft;

/**
 * How far a learner is on its way to becoming a voter.
 *
 * @param round from 1
 * @param entriesBehind how many entries of the leader's log it is not known to hold
 */
public record CatchUpProgress(int round, long entriesBehind) {
}
