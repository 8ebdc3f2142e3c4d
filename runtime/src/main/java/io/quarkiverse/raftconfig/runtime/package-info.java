/**
 * Group 6 of 6: connects the node to Quarkus and the application. Start reading at {@link RaftConfigSourceFactory}, which
 * starts the node before any bean exists.
 * <ul>
 * <li>{@code boot} builds the parts in the order of the start, and stops them;
 * <li>{@code settings} reads the settings of this extension;
 * <li>{@code source} is the config source;
 * <li>{@code schema} has what the application declares, and checks values against it;
 * <li>{@code checks} checks values for other nodes and for this one;
 * <li>{@code usage} knows who uses a name, and so the {@code effect} of a write;
 * <li>{@code live} reloads beans after a change;
 * <li>{@code trial} observes the application during a trial;
 * <li>{@code telemetry} has metrics and traces;
 * <li>{@code extensions} gives new values to other extensions, and is the only package that knows their insides.
 * </ul>
 * Quarkus calls this package, and its subpackages don't use it. Other modules find the node through
 * {@link RaftConfigHolder}.
 */
@NullMarked
package io.quarkiverse.raftconfig.runtime;

import org.jspecify.annotations.NullMarked;
