/**
 * What this build of the application declares: the names, types and constraints of its {@code @ConfigProperty} injection points
 * and of its configuration mappings. The build adds them to the application as one text. {@link Schema} reads it, and
 * {@link DeclaredValueValidator} checks values against it before they are written. {@link NextStartSimulator} checks that the
 * application could still start after a write, and {@link PropertyReferences} finds the names to which its settings refer.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime.schema;

import org.jspecify.annotations.NullMarked;
