/**
 * What operators may act on, in one message interface with ids that are never reused.
 */
@NullMarked
package io.quarkiverse.raftconfig.messages;

import org.jspecify.annotations.NullMarked;
