/**
 * The commands in the log, and their outcomes. The forms of a write on its way:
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
 */
@NullMarked
package io.quarkiverse.raftconfig.properties.command;

import org.jspecify.annotations.NullMarked;
