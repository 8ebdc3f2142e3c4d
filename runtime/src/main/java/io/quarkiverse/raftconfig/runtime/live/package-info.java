/**
 * Beans and settings of other extensions that get new values while the application runs (docs/design/live-values.md).
 * {@link ReloadScheduler} has
 * the threads; {@link ConfigScopeContext} has the instances of the beans.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime.live;

import org.jspecify.annotations.NullMarked;
