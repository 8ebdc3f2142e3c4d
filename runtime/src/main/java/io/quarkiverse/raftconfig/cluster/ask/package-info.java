/** Asks the applications on all nodes about values. Start reading at {@link Applications#check}. */
@NullMarked
package io.quarkiverse.raftconfig.cluster.ask;

import org.jspecify.annotations.NullMarked;
