@NullMarked
package io.quarkiverse.raftconfig.properties.name;

import org.jspecify.annotations.NullMarked;
