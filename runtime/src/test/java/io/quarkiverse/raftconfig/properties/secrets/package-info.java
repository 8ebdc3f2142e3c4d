@NullMarked
package io.quarkiverse.raftconfig.properties.secrets;

import org.jspecify.annotations.NullMarked;
