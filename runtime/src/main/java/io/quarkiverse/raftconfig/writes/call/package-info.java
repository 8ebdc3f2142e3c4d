/** Calls the node from the application's threads: with a deadline, each write only once, and with the API's exceptions. */
@NullMarked
package io.quarkiverse.raftconfig.writes.call;

import org.jspecify.annotations.NullMarked;
