/** Tests of starts that fail. */
@NullMarked
package io.quarkiverse.raftconfig.deployment.start;

import org.jspecify.annotations.NullMarked;
