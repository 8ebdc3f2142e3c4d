/** What the tests of {@code deployment} and {@code rest/deployment} share. Both modules compile this directory. */
@NullMarked
package io.quarkiverse.raftconfig.testing;

import org.jspecify.annotations.NullMarked;
