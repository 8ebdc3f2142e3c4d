/** Tests of planned changes in an application. */
@NullMarked
package io.quarkiverse.raftconfig.deployment.writes;

import org.jspecify.annotations.NullMarked;
