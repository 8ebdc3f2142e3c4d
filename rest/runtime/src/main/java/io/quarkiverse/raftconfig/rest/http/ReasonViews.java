package io.quarkiverse.raftconfig.rest.http;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

import io.quarkiverse.raftconfig.api.ReasonView;
import io.quarkiverse.raftconfig.rejection.CodedReason;

/** The JSON of reasons. */
public final class ReasonViews {
    private ReasonViews() {
    }

    public static ReasonView of(CodedReason reason) {
        return new ReasonView(reason.code(), nested(reason.arguments()), HttpHints.of(reason));
    }

    /** An object in which names with dots are paths: {@code expected.kind} is a field of the object {@code expected}. */
    public static Map<String, Object> nested(Map<String, String> values) {
        Map<String, Object> object = new LinkedHashMap<>();
        Map<String, Map<String, String>> parts = new HashMap<>();
        values.forEach((path, value) -> {
            int dot = path.indexOf('.');
            if (dot < 0) {
                object.put(path, value);
                parts.remove(path);
            } else {
                Map<String, String> part = parts.computeIfAbsent(path.substring(0, dot), _ -> new LinkedHashMap<>());
                part.put(path.substring(dot + 1), value);
                object.put(path.substring(0, dot), part);
            }
        });
        parts.forEach((name, part) -> object.put(name, nested(part)));
        return object;
    }
}
