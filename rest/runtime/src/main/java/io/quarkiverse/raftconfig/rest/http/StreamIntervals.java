package io.quarkiverse.raftconfig.rest.http;

import java.time.Duration;

/**
 * The intervals of event streams, large requests and large responses.
 *
 * @param bookmark between the bookmarks of a stream
 * @param stuck how long a connection may send or accept almost no data before it is closed
 */
public record StreamIntervals(Duration bookmark, Duration stuck) {

    public static final StreamIntervals DEFAULTS = new StreamIntervals(Duration.ofSeconds(15), Duration.ofSeconds(60));
}
