/** Answers what other nodes ask the application on this one. Start reading at {@link LocalApplication}. */
@NullMarked
package io.quarkiverse.raftconfig.runtime.answer;

import org.jspecify.annotations.NullMarked;
