package io.quarkiverse.raftconfig.api;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/** Why something is rejected, for programs. The message is beside it. */
public record ReasonView(String code, Map<String, Object> arguments, @Nullable String hint) {
}
