/** Webhooks, and the events that they get. */
@NullMarked
package io.quarkiverse.raftconfig.api.webhooks;

import org.jspecify.annotations.NullMarked;
