/**
 * Exports properties to a file, and imports them. Start reading at {@link PropertyFiles}. The package {@code files} has the
 * formats.
 */
@NullMarked
package io.quarkiverse.raftconfig.rest.imports;

import org.jspecify.annotations.NullMarked;
