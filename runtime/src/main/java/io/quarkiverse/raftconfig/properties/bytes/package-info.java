/** Reads and writes the fields of commands and states. {@code docs/formats.md} describes the bytes. */
@NullMarked
package io.quarkiverse.raftconfig.properties.bytes;

import org.jspecify.annotations.NullMarked;
