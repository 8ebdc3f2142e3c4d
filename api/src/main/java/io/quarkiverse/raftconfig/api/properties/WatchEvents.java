package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;

/** The data of the events of a watch. That of {@code change} is a {@link RevisionView}. */
public interface WatchEvents {

    record Snapshot(long revision, @EvenNull @Nullable String clusterId, List<PropertyView> properties) {
    }

    record Bookmark(long revision) {
    }

    record Reset(long oldestRevision) {
    }
}
