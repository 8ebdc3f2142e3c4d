/**
 * The API for applications. {@link ConfigStore} and {@link ReactiveConfigStore} read and write the replicated properties.
 * {@code @ConfigProperty} reads them like any other configuration, a {@link LiveValue} gets each new value, and observers of
 * {@link ConfigChanged} are notified of each change. Nothing outside this package is API.
 * <p>
 * A program that works with one version works with every later one. The API grows by these rules:
 * <ul>
 * <li>Records keep their constructors. They may get more components, so use accessors, not record patterns.
 * <li>New interface methods have a default implementation, so that your own implementations, such as fakes in tests, still
 * compile.
 * <li>Sealed types and enums may grow: {@link WatchEvent}, {@link Expectation}, {@link RaftConfigException},
 * {@link PropertyChange.Type} and {@link LimitExceeded.Kind}. Handle unknown ones, for instance in a {@code default} branch.
 * </ul>
 */
@NullMarked
package io.quarkiverse.raftconfig;

import org.jspecify.annotations.NullMarked;
