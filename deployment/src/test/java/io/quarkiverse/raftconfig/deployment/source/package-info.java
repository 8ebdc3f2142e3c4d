/** Tests of the config source in an application. */
@NullMarked
package io.quarkiverse.raftconfig.deployment.source;

import org.jspecify.annotations.NullMarked;
