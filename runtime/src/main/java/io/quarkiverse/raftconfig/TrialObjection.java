package io.quarkiverse.raftconfig;

/**
 * A way in which an instance can be worse during a trial than before it. {@link ConfigStore#accepting} lets a trial pass in
 * spite of it. Later versions may add constants.
 */
public enum TrialObjection {
    /** More requests fail, as with a status from 500 on. */
    FAILURES,
    /** More requests are refused, as with a status from 400 to 499. */
    REFUSALS,
    /** Requests take much longer, or hang. */
    LATENCY,
    /** More errors are logged. */
    ERRORS
}
