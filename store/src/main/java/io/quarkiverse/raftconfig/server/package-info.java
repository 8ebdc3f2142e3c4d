/** The store that is ready to run. All that it does comes from extensions, and from {@code application.properties}. */
@NullMarked
package io.quarkiverse.raftconfig.server;

import org.jspecify.annotations.NullMarked;
