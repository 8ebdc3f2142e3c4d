/** Turns the records of the API into JSON, and back. */
@NullMarked
package io.quarkiverse.raftconfig.api.json;

import org.jspecify.annotations.NullMarked;
