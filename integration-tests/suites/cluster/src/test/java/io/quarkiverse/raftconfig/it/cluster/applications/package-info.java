/** Applications that use the configuration: their starts, followers, live beans and trials. */
@NullMarked
package io.quarkiverse.raftconfig.it.cluster.applications;

import org.jspecify.annotations.NullMarked;
