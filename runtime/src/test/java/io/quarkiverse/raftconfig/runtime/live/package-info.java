@NullMarked
package io.quarkiverse.raftconfig.runtime.live;

import org.jspecify.annotations.NullMarked;
