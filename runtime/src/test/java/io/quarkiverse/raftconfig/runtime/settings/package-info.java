@NullMarked
package io.quarkiverse.raftconfig.runtime.settings;

import org.jspecify.annotations.NullMarked;
