/** Tests of the commands and the code in the documentation. */
@NullMarked
package io.quarkiverse.raftconfig.rest.docs;

import org.jspecify.annotations.NullMarked;
