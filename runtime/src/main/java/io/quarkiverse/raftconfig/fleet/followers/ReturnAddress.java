package io.quarkiverse.raftconfig.fleet.followers;

/**
 * Identifies who is waiting for the response to a {@link FeedRequest}, so that the response can be routed back.
 *
 * @param link of the follower that asks; {@link #OWN} for the application of this node
 * @param id unique on that link
 */
public record ReturnAddress(long link, long id) implements Comparable<ReturnAddress> {
    /** No connection has this number. */
    public static final long OWN = 0;

    @Override
    public int compareTo(ReturnAddress other) {
        int byLink = Long.compare(link, other.link);
        return byLink != 0 ? byLink : Long.compare(id, other.id);
    }
}
