@NullMarked
package io.quarkiverse.raftconfig.deployment.schema;

import org.jspecify.annotations.NullMarked;
