package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;

/** The body of {@code POST /applications/{application}/tokens}. */
public record TokenRequest(@EvenNull @Nullable List<String> profiles, @EvenNull @Nullable String comment) {
}
