/**
 * What shows during a trial whether the application is well: its health checks, HTTP requests and logged errors.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime.trial;

import org.jspecify.annotations.NullMarked;
