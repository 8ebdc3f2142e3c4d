/**
 * The bytes of core types, on disk and on the wire. {@code docs/formats.md} describes them: every record starts with a version,
 * golden tests guard the bytes, and an unknown entry type is rejected, never skipped. All numbers are big-endian.
 */
@NullMarked
package io.quarkiverse.raftconfig.raft.codec;

import org.jspecify.annotations.NullMarked;
