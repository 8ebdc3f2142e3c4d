/** Tests of logins and rights. */
@NullMarked
package io.quarkiverse.raftconfig.rest.access;

import org.jspecify.annotations.NullMarked;
