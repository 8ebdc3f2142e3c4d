/** Turns responses into text for people. */
@NullMarked
package io.quarkiverse.raftconfig.cli.report;

import org.jspecify.annotations.NullMarked;
