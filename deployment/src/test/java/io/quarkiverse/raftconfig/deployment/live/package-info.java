/** Tests of live values, live beans and events in an application. */
@NullMarked
package io.quarkiverse.raftconfig.deployment.live;

import org.jspecify.annotations.NullMarked;
