/**
 * The replicated state: the property table and its revisions, changed only by applying the log's commands in order. Applying
 * reads no clock and no setting, so every node computes the same state. Start reading at {@link ConfigState}.
 * {@code docs/formats.md} describes the bytes.
 * <p>
 * "Part of the format" marks rules that must give the same result in every version, because each node computes it by itself.
 */
@NullMarked
package io.quarkiverse.raftconfig.properties.state;

import org.jspecify.annotations.NullMarked;
