package io.quarkiverse.raftconfig.cluster.ports;

/**
 * What a request does on a member whose disk does not answer, while another member leads. Such a member soon gets no more
 * entries, so it can't show the result of the request.
 */
public enum OnHungDisk {
    /** Waits until its timeout. The application on this member has no other node to ask. */
    WAIT,
    /**
     * Ends at once, so that an HTTP client can ask another member. It fails with {@link RequestFailure#NO_LEADER}, unless the
     * leader has got a change already: then it ends with the leader's answer.
     */
    GIVE_UP
}
