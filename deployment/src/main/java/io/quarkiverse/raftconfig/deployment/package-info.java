/**
 * The build steps of the core extension. Start reading at {@link RaftConfigProcessor}.
 * <ul>
 * <li>{@code beans} decides which beans and mappings are live;
 * <li>{@code schema} lists the properties that the application declares, and uses {@code beans} for that;
 * <li>{@code kubernetes} completes the manifests that Quarkus generates.
 * </ul>
 */
@NullMarked
package io.quarkiverse.raftconfig.deployment;

import org.jspecify.annotations.NullMarked;
