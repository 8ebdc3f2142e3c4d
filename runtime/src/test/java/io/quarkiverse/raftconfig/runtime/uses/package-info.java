@NullMarked
package io.quarkiverse.raftconfig.runtime.uses;

import org.jspecify.annotations.NullMarked;
