/**
 * Two programs for {@code .ci/maven}: {@code TestList} finds the tests that must run, and {@code TestReports} checks that they
 * have run. Each is a single source file, so that Java can start it even after a failed build.
 */
@NullMarked
package io.quarkiverse.raftconfig.it.stages;

import org.jspecify.annotations.NullMarked;
