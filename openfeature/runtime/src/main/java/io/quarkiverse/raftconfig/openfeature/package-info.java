/**
 * Feature flags: the properties below {@code flags.}, for the client of OpenFeature. Applications use that client, and of this
 * package at most the bean {@code FlagProvider}. Start reading there.
 */
@NullMarked
package io.quarkiverse.raftconfig.openfeature;

import org.jspecify.annotations.NullMarked;
