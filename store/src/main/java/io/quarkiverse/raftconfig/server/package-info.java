/** The store that is ready to run. Extensions do its work. This package only has its login. */
@NullMarked
package io.quarkiverse.raftconfig.server;

import org.jspecify.annotations.NullMarked;
