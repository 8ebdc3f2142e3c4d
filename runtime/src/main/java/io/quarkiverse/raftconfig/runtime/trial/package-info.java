/**
 * What shows during a trial whether the application is well: its health checks, requests and logged errors. A request counts
 * when it has ended, by the outcome that its caller has seen. Start reading at {@code RequestFailureProbe}.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime.trial;

import org.jspecify.annotations.NullMarked;
