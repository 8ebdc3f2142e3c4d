/** A shop whose users log in with Keycloak. */
@NullMarked
package io.quarkiverse.raftconfig.it.keycloak;

import org.jspecify.annotations.NullMarked;
