/**
 * What Quarkus 3 and Quarkus 4 need different code for: their versions of Vert.x and SmallRye Config. {@link QuarkusCompat}
 * lists it, {@link Quarkus3Compat} and {@code Quarkus4Compat} do it. {@code src/main/quarkus4} has the classes that are
 * compiled against the libraries of Quarkus 4. This is the only package of the core that uses internal classes of Vert.x;
 * {@code ArchitectureTest} checks it. {@code docs/design/packaging.md#quarkus-4} has the reasons.
 */
@NullMarked
package io.quarkiverse.raftconfig.compat;

import org.jspecify.annotations.NullMarked;
