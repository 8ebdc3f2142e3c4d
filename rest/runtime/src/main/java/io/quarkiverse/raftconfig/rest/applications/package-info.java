/** Shows which applications run, what they declare, and which values they use. Start reading at {@link ApplicationReads}. */
@NullMarked
package io.quarkiverse.raftconfig.rest.applications;

import org.jspecify.annotations.NullMarked;
