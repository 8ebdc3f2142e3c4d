/** Tests of watches. */
@NullMarked
package io.quarkiverse.raftconfig.rest.stream;

import org.jspecify.annotations.NullMarked;
