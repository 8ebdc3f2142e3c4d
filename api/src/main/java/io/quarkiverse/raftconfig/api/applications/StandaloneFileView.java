package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

/** The response of {@code GET /applications/{application}/standalone}. */
public record StandaloneFileView(
        String build,
        long revision,
        String profile,
        long ordinal,
        List<Line> properties,
        List<Secret> secrets,
        List<Difference> differences) {

    public record Line(String name, String value) {

        /** Leaves out what must not get into a log. */
        @Override
        public String toString() {
            return "Line[" + name + "]";
        }
    }

    public record Secret(String name, String variable) {
    }

    public record Difference(String name, String reason) {
    }
}
