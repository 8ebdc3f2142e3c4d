@NullMarked
package io.quarkiverse.raftconfig.it.secured;

import org.jspecify.annotations.NullMarked;
