/** Tests of operations on the members. */
@NullMarked
package io.quarkiverse.raftconfig.rest.cluster;

import org.jspecify.annotations.NullMarked;
