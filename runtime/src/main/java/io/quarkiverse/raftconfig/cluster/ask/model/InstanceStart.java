package io.quarkiverse.raftconfig.cluster.ask.model;

import java.util.Comparator;

/**
 * One start of one instance of an application. It has no exception message, because that may contain a secret.
 *
 * @param id random
 * @param revision of the stored values with which it began
 * @param beganAtMillis since 1970, by the clock of the instance
 * @param link the number of the connection over which a follower has reported it. Each new connection has a higher one
 */
public record InstanceStart(long id, ApplicationBuild build, String node, long revision, long beganAtMillis, long link,
        Outcome outcome) {

    /** The earliest first. The revision counts most, because a start with older values says nothing about newer ones. */
    public static final Comparator<InstanceStart> ORDER = Comparator.comparingLong(InstanceStart::revision)
            .thenComparingLong(InstanceStart::beganAtMillis).thenComparingLong(InstanceStart::id);

    /** {@link #OPEN} and {@link #LOST} are provisional. An instance reports at most one of the other outcomes. */
    public enum Outcome {
        /** The instance is starting, or has not run long enough yet. */
        OPEN,
        /** Its connection has ended while the outcome was open. It was killed, unless it connects again. */
        LOST,
        /** It was stopped on purpose while the outcome was open. */
        STOPPED,
        /** The application did not start. */
        FAILED,
        /** The application has started, and has ended by itself soon after. */
        EXITED,
        /** The application has run for a while, or is a command that has succeeded. */
        GOOD;

        public boolean isFinal() {
            return this != OPEN && this != LOST;
        }
    }

    public InstanceStart with(Outcome next) {
        return new InstanceStart(id, build, node, revision, beganAtMillis, link, next);
    }

    public InstanceStart withLink(long nextLink) {
        return new InstanceStart(id, build, node, revision, beganAtMillis, nextLink, outcome);
    }

    /** Whether this report is newer than {@code known}, which is about the same start. Reports may arrive in any order. */
    public boolean replaces(InstanceStart known) {
        boolean linkDecides = !outcome.isFinal() && !known.outcome.isFinal() && link != known.link;
        return linkDecides ? link > known.link : outcome.compareTo(known.outcome) > 0;
    }
}
