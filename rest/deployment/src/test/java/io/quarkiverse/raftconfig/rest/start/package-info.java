/** Tests of starts with an HTTP server: packaged, in dev mode, disabled, or without members. */
@NullMarked
package io.quarkiverse.raftconfig.rest.start;

import org.jspecify.annotations.NullMarked;
