/** The errors of the API. */
@NullMarked
package io.quarkiverse.raftconfig.api.problems;

import org.jspecify.annotations.NullMarked;
