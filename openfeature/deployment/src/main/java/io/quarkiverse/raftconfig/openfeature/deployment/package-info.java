/** The build steps of feature flags. */
@NullMarked
package io.quarkiverse.raftconfig.openfeature.deployment;

import org.jspecify.annotations.NullMarked;
