/**
 * Beans and settings of other extensions that get new values while the application runs (ADR 0098).
 * {@link io.quarkiverse.raftconfig.runtime.live.LiveUpdates}
 * has the threads; {@link io.quarkiverse.raftconfig.runtime.live.ConfigContext} has the instances of the beans.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime.live;

import org.jspecify.annotations.NullMarked;
