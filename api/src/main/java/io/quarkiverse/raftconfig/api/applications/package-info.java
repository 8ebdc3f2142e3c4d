/** The applications that use a store: their instances, declarations, effective values, restarts and tokens. */
@NullMarked
package io.quarkiverse.raftconfig.api.applications;

import org.jspecify.annotations.NullMarked;
