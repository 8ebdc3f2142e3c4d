@NullMarked
package io.quarkiverse.raftconfig.deployment.kubernetes;

import org.jspecify.annotations.NullMarked;
