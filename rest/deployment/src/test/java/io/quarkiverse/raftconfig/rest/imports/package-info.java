/** Tests of imports and exports of files. */
@NullMarked
package io.quarkiverse.raftconfig.rest.imports;

import org.jspecify.annotations.NullMarked;
