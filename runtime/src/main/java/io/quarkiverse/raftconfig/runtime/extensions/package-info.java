/**
 * What concerns other extensions: the parts of their starts that a write must not break, and how they get new values while
 * they run. Each class uses at most one extension, and is only loaded if the application has it.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime.extensions;

import org.jspecify.annotations.NullMarked;
