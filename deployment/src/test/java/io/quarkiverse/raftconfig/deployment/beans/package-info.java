@NullMarked
package io.quarkiverse.raftconfig.deployment.beans;

import org.jspecify.annotations.NullMarked;
