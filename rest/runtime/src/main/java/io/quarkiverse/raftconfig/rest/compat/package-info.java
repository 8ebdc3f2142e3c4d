/**
 * What the HTTP API needs from Vert.x for which Quarkus 3 and 4 have no common public method. This is the only package of this
 * module that uses internal classes of Vert.x; {@code ArchitectureTest} checks it. The core has such a package too, with the
 * reasons: {@code io.quarkiverse.raftconfig.compat}.
 */
@NullMarked
package io.quarkiverse.raftconfig.rest.compat;

import org.jspecify.annotations.NullMarked;
