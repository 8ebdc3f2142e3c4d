/** Completes the manifests that Quarkus generates. Start reading at {@link KubernetesProcessor}. */
@NullMarked
package io.quarkiverse.raftconfig.deployment.kubernetes;

import org.jspecify.annotations.NullMarked;
