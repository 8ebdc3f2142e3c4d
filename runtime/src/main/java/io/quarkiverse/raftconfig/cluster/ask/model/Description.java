package io.quarkiverse.raftconfig.cluster.ask.model;

import java.util.List;

/** What one build of an application declares, as {@code GET /schema} shows it. */
public record Description(List<Declared> declarations, List<Mapping> mappings) {
    /**
     * @param allowed describes the valid values
     * @param values all valid values, if there are only a few
     * @param isOtherName whether lists for people show another name of the same setting
     */
    public record Declared(String name, String type, String allowed, boolean isOptional, Effect effect, String declaredBy,
            boolean isSecret, boolean isOtherName, List<String> constraints, List<String> values) {
    }

    public record Mapping(String prefix, String declaredBy) {
    }
}
