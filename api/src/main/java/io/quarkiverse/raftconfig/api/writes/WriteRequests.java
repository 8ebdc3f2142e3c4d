package io.quarkiverse.raftconfig.api.writes;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;

/** The bodies of writes. That of {@code PATCH /properties} and a file have names of properties instead of fields. */
public interface WriteRequests {

    record Put(@Nullable String comment, String value) {

        /** Leaves out what must not get into a log. */
        @Override
        public String toString() {
            return "Put";
        }
    }

    record Transaction(
            @Nullable String comment,
            @IfAny List<Compare> compare,
            @IfAny List<Change> failure,
            List<Change> success) {
    }

    /** Has one condition. */
    record Compare(
            String name,
            @Nullable String value,
            @Nullable Long revision,
            @Nullable Long version,
            @Nullable Boolean absent) {

        /** Leaves out what must not get into a log. */
        @Override
        public String toString() {
            return "Compare[" + name + "]";
        }
    }

    /** Without a value, it removes the property. */
    record Change(String name, @EvenNull @Nullable String value) {

        /** Leaves out what must not get into a log. */
        @Override
        public String toString() {
            return "Change[" + name + "]";
        }
    }

    record Rollback(@Nullable String comment, @Nullable String prefix, long toRevision) {
    }

    record Undo(@Nullable String comment, @Nullable String prefix, long revision) {
    }
}
