/**
 * The replicated state: the property table and its revisions, changed only by applying the log's commands in order. Applying
 * reads no clock and no setting, so every node computes the same state. Start reading at {@link ConfigState}.
 * {@code docs/formats.md} describes the bytes.
 * <p>
 * The forms of a write on its way:
 *
 * <pre>
 * Changes          what the application asks for, in the Java API
 * Transaction      the same as a command; each Transaction.Change sets or removes one property
 * Rollback         a command that restores properties to an earlier revision
 * SessionCommand   wraps one of the two, so that a retry by this node is applied only once
 * StampedCommand   the common type of these three: the leader adds its time and settings
 * Command          a StampedCommand, or a RestorePart
 * Payload.Command  the bytes of a Command (see CommandCodec), in an Entry of the Raft log
 * Outcome          the result of applying the command
 * </pre>
 * <p>
 * "Part of the format" marks rules that must give the same result in every version, because each node computes it by itself.
 */
@NullMarked
package io.quarkiverse.raftconfig.properties.state;

import org.jspecify.annotations.NullMarked;
