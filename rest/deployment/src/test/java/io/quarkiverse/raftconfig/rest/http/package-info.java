/** Tests of large responses. */
@NullMarked
package io.quarkiverse.raftconfig.rest.http;

import org.jspecify.annotations.NullMarked;
