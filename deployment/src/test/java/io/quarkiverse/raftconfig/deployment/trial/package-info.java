/** Tests of trials in applications with each kind of server. */
@NullMarked
package io.quarkiverse.raftconfig.deployment.trial;

import org.jspecify.annotations.NullMarked;
