/** The manifests and the chart without a Kubernetes, with local processes as pods. */
@NullMarked
package io.quarkiverse.raftconfig.it.cluster.manifests;

import org.jspecify.annotations.NullMarked;
