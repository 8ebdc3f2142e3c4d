/**
 * Writes with all their options combined, seen from outside: through {@code ReactiveConfigStore}, the routes of the HTTP API,
 * and the configuration of the applications. One thread runs members and followers in virtual time, without Quarkus. Start
 * reading at {@code CombinationsTest}.
 */
@NullMarked
package io.quarkiverse.raftconfig.it.combinations;

import org.jspecify.annotations.NullMarked;
