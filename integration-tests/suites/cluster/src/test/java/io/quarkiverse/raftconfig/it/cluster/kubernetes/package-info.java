/** The manifests and the chart on a real Kubernetes. */
@NullMarked
package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import org.jspecify.annotations.NullMarked;
