/** The client with which tests call a running application. It needs only the JDK and Jackson. */
@NullMarked
package io.quarkiverse.raftconfig.it.http;

import org.jspecify.annotations.NullMarked;
