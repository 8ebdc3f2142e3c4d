/**
 * Why a request is rejected, in a form that clients can act on. {@link ReasonCode} is the catalogue. A message only says what
 * is wrong, and each client adds its own way out: {@link JavaHints} here, {@code rest.http.HttpHints} for the HTTP API (
 * docs/design/writes.md). Neither a message nor an argument contains the value of a property.
 */
@NullMarked
package io.quarkiverse.raftconfig.rejection;

import org.jspecify.annotations.NullMarked;
