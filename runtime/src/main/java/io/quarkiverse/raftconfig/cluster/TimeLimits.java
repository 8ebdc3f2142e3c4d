package io.quarkiverse.raftconfig.cluster;

import java.time.Duration;

import io.quarkiverse.raftconfig.WriteOptions;

/**
 * How long a node waits for something that usually takes milliseconds, before it gives up. These limits are not settings.
 * Tests stretch them, so that a stall of the machine does not change an outcome. A longer limit costs time only if it expires.
 * <p>
 * Pauses, ticks and delays between attempts are not limits. They are constants of their classes.
 *
 * @param factor by which all limits are longer than in production
 */
public record TimeLimits(int factor) {

    public static final TimeLimits PRODUCTION = new TimeLimits(1);

    /** The system property with the factor. Only for tests. */
    public static final String FACTOR_PROPERTY = "raft-config.test.time-factor";

    /** The system property that shortens {@link #goodStart}. Only for tests. */
    private static final String GOOD_START_PROPERTY = "raft-config.test.good-start-seconds";

    private static final int FACTOR_MAX = 100;

    public TimeLimits {
        if (factor < 1 || factor > FACTOR_MAX) {
            throw new IllegalArgumentException(FACTOR_PROPERTY + " must be from 1 to " + FACTOR_MAX + ", but is " + factor);
        }
    }

    /** Must not be called by a static initializer, which a native executable runs during its build. */
    public static TimeLimits ofThisProcess() {
        return new TimeLimits(Integer.parseInt(System.getProperty(FACTOR_PROPERTY, "1")));
    }

    /**
     * A start is good if the application still runs after this time. Some services connect to other systems late. Each restart
     * waits for it, so tests shorten it, and the factor does not apply.
     */
    public Duration goodStart() {
        return Duration.ofSeconds(Integer.getInteger(GOOD_START_PROPERTY, 30));
    }

    /** The timeout of a read or write whose caller has not chosen one. */
    public Duration request() {
        return WriteOptions.DEFAULTS.timeout().multipliedBy(factor);
    }

    /** The timeout of a read or write with {@code timeout} in its options. Only the default is stretched. */
    public Duration request(Duration timeout) {
        return timeout.equals(WriteOptions.DEFAULTS.timeout()) ? request() : timeout;
    }

    /** How much longer than its timeout a blocking call waits, in case the node does not respond at all. */
    public int blockingGraceMillis() {
        return 1_000 * factor;
    }

    /** For a majority to confirm a read of a client of Spring Cloud Config. */
    public int springReadMillis() {
        return 2_000 * factor;
    }

    /** For another application to check the values of a write. */
    public int checkMillis() {
        return 1_000 * factor;
    }

    /** What a write keeps of its timeout for the commit, however long it may wait for a check. */
    public int commitMillis() {
        return 1_500 * factor;
    }

    /** For a write over HTTP to be answered. A node that has many later ones is overloaded. */
    public int lateWriteMillis() {
        return 250 * factor;
    }

    /** For another member to accept the list of builds. */
    public int announceMillis() {
        return 5_000 * factor;
    }

    /** For a stopping process to report the outcome of its start. */
    public int startReportMillis() {
        return 500 * factor;
    }

    /** For another member to count its instances. */
    public int censusMillis() {
        return 1_500 * factor;
    }

    /** For all instances of an application to answer a roll call, with their readiness. */
    public int rollCallMillis() {
        return 4_000 * factor;
    }

    /** For the readiness checks of an application, as long as the probe that Quarkus generates waits. */
    public int readinessSeconds() {
        return 10 * factor;
    }

    /** How long an instance that leaves for a restart waits for the next order. Longer than a step with two roll calls. */
    public int exitOrderMillis() {
        return 15_000 * factor;
    }

    /** For another member to return its status. */
    public int statusMillis() {
        return 2_000 * factor;
    }

    /** For the disk to return its free space. */
    public int freeSpaceMillis() {
        return 500 * factor;
    }

    /** For a node to answer a frame of a trial. A node that does not answer the first frame in time is skipped. */
    public int trialAnswerMillis() {
        return 2_000 * factor;
    }

    /** How long a node continues a trial without a frame from its parent, and how long a child may be silent. */
    public int trialSilenceMillis() {
        return 5_000 * factor;
    }

    /** For all instances to report whether they can take part in a trial. */
    public int trialCallMillis() {
        return 6_000 * factor;
    }

    /** For the last answers after the end of a step of a trial. */
    public int trialGraceMillis() {
        return 6_000 * factor;
    }

    /** For all probes together to take one health sample. */
    public int sampleSeconds() {
        return 3 * factor;
    }

    /** Without a sample this recent, an application does not count as healthy. Longer than {@link #sampleSeconds}. */
    public int sampleAgeMillis() {
        return 5_000 * factor;
    }

    /** For beans to get the values of a trial. Shorter than {@link #sampleSeconds}. */
    public int trialBeansSeconds() {
        return 2 * factor;
    }

    /** During a trial, an HTTP request is slow only if it takes at least so much longer than usual. */
    public int trialSlowerMillis() {
        return 100 * factor;
    }

    /** If a probe is not asked for so long, its trial is over. */
    public int trialUnaskedMillis() {
        return 10_000 * factor;
    }

    /** For the beans to use a write whose caller only prefers to wait for them. */
    public Duration preferredAwait() {
        return Duration.ofSeconds(2L * factor);
    }

    /** For a start to get the current values: as long as the process has taken so far. */
    public long currentValuesMillis(long uptimeMillis) {
        return uptimeMillis * factor;
    }

    /** For a new connection to identify itself. */
    public int handshakeMillis() {
        return 3_000 * factor;
    }

    /**
     * After this time, a silent peer counts as dead. It is the election timeout, within bounds: a garbage collection is no
     * reason to reconnect.
     */
    public int peerSilenceMillis(int electionTimeoutMillis) {
        return Math.clamp(electionTimeoutMillis, 500, 3_000) * factor;
    }

    /** For a node that stops to hand over its leadership and to finish its requests. */
    public int handOverMillis() {
        return 500 * factor;
    }

    /** Between listing the names of a list and reading its values. It allows for a garbage collection. */
    public int listReadSeconds() {
        return 2 * factor;
    }
}
