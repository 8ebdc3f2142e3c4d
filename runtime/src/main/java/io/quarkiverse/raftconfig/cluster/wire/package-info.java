/**
 * The network: {@code http2} connects the members, and {@code feed} their followers. This package has what both need. A
 * transport runs on the one thread of its {@link VertxLoop}, so nothing is synchronized and nothing may block.
 * {@code docs/formats.md} describes the bytes.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.wire;

import org.jspecify.annotations.NullMarked;
