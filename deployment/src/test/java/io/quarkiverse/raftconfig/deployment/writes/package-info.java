/** Tests of planned changes and trials in an application. */
@NullMarked
package io.quarkiverse.raftconfig.deployment.writes;

import org.jspecify.annotations.NullMarked;
