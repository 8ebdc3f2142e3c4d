/**
 * The durable log: MapDB on a custom volume whose {@code sync} is atomic, and snapshot files. No other package uses MapDB,
 * and this one stores only byte arrays in it: no object is ever serialized. docs/design/node.md has the reasons,
 * {@code docs/formats.md} describes the bytes.
 * <p>
 * Start reading at {@link MapDbRaftStore}. Below it, {@link JournaledVolume} keeps a {@link VolumeImage} of the store in
 * memory and appends changes to a {@link Journal}; {@link VolumeRecovery} restores the store from both, and
 * checks with the {@link CommitMark} that no commit is missing.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.disk.mapdb;

import org.jspecify.annotations.NullMarked;
