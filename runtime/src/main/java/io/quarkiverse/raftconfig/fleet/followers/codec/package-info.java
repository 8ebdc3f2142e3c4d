/**
 * The bytes of the frames, which {@code docs/formats.md} describes. Start reading at {@link FeedFrameCodec}.
 * <p>
 * Each record has numbered fields. A new field is one call with the next number in the writer of its record, and one in the
 * reader. Nodes that don't know it skip it, and drop it when they pass the record on.
 */
@NullMarked
package io.quarkiverse.raftconfig.fleet.followers.codec;

import org.jspecify.annotations.NullMarked;
