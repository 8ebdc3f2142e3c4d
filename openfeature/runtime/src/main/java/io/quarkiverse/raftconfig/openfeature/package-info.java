/**
 * Feature flags: the properties below {@code flags.}, for the client of OpenFeature. Applications use that client, and no class
 * of this package. Start reading at {@code FlagProvider}.
 */
@NullMarked
package io.quarkiverse.raftconfig.openfeature;

import org.jspecify.annotations.NullMarked;
