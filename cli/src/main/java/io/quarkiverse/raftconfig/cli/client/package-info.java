/** Finds a store, logs in, and sends requests to one of its addresses. Start reading at {@code StoreClient.send}. */
@NullMarked
package io.quarkiverse.raftconfig.cli.client;

import org.jspecify.annotations.NullMarked;
