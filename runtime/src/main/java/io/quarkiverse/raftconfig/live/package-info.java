/**
 * Beans and settings of other extensions that follow changes (ADR 0098). {@link io.quarkiverse.raftconfig.live.LiveUpdates}
 * has the threads; {@link io.quarkiverse.raftconfig.live.ConfigContext} has the instances of the beans.
 */
@NullMarked
package io.quarkiverse.raftconfig.live;

import org.jspecify.annotations.NullMarked;
