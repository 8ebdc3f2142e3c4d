/** Finds a store, logs in, and sends requests to one of its addresses. Start reading at {@code Store.send}. */
@NullMarked
package io.quarkiverse.raftconfig.cli.client;

import org.jspecify.annotations.NullMarked;
