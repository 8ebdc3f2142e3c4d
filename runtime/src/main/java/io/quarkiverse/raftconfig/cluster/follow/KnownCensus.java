package io.quarkiverse.raftconfig.cluster.follow;

/**
 * What a source knows of the builds on one follower and below it. A report says that all of them have reached a revision, so a
 * write needs no new census, which may have hundreds of builds. The follower keeps a copy, to see when it must send one.
 *
 * @param last the last census of the follower
 * @param reachedByAll the highest revision in the reports since then; 0 for none
 */
record KnownCensus(FeedFrame.Census last, long reachedByAll) {
    static final KnownCensus NONE = of(FeedFrame.Census.EMPTY);

    static KnownCensus of(FeedFrame.Census census) {
        return new KnownCensus(census, 0);
    }

    KnownCensus after(FeedFrame.Report report) {
        return new KnownCensus(last, Math.max(reachedByAll, report.lowestRevision()));
    }

    FeedFrame.Census instances() {
        return last.map(it -> it.at(Math.max(it.lowestRevision(), reachedByAll)));
    }

    /** @param revision later ones are not compared, because they may still be on their way to some instances */
    boolean matchesUpTo(long revision, FeedFrame.Census actual) {
        return upTo(revision, instances()).equals(upTo(revision, actual));
    }

    private static FeedFrame.Census upTo(long revision, FeedFrame.Census census) {
        return census.map(it -> it.at(Math.min(it.lowestRevision(), revision)));
    }
}
