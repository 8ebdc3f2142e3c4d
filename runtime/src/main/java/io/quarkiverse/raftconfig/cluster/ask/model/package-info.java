/**
 * What an application says about properties: how it uses them, and what it declares. These records travel between nodes, so
 * none of them has the value of a property. Start reading at {@link io.quarkiverse.raftconfig.cluster.ask.model.Verdict}.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.ask.model;

import org.jspecify.annotations.NullMarked;
