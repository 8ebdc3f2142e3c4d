@NullMarked
package io.quarkiverse.raftconfig.runtime.usage;

import org.jspecify.annotations.NullMarked;
