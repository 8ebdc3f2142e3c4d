/** The page {@code docs/how-to/logins.md}, done with a real Keycloak, nginx and browser. */
@NullMarked
package io.quarkiverse.raftconfig.it.keycloak;

import org.jspecify.annotations.NullMarked;
