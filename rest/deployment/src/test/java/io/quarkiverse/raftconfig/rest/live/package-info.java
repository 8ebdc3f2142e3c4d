/** Tests of live values in resources and filters of Quarkus REST, also in dev mode and in a packaged application. */
@NullMarked
package io.quarkiverse.raftconfig.rest.live;

import org.jspecify.annotations.NullMarked;
