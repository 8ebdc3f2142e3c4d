/** An application that reads its configuration in many ways, and shows in {@link Observations} what it has made of it. */
@NullMarked
package io.quarkiverse.raftconfig.it.starts;

import org.jspecify.annotations.NullMarked;
