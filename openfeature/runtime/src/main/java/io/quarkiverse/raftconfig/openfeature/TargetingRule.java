package io.quarkiverse.raftconfig.openfeature;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.Structure;
import dev.openfeature.sdk.Value;

/** The JsonLogic rule that chooses the variant of a flag for a context. It can read the variables that flagd provides. */
record TargetingRule(JsonLogicExpression root) implements Flag.Targeting {

    @Override
    public @Nullable String variant(String flagKey, @Nullable String targetingKey, EvaluationContext context) {
        Map<String, @Nullable Object> data = attributes(context);
        data.put("targetingKey", targetingKey);
        data.put("$flagd", Map.of("flagKey", flagKey, "timestamp", (double) Instant.now().getEpochSecond()));
        Object result = new EvaluationBudget().evaluate(root, data);
        return result == null ? null : JavaScriptCoercion.text(result);
    }

    /** {@link Structure#asObjectMap} throws for a {@code Long}. */
    private static Map<String, @Nullable Object> attributes(Structure structure) {
        Map<String, @Nullable Object> attributes = new HashMap<>();
        structure.asUnmodifiableMap().forEach((name, value) -> attributes.put(name, plain(value)));
        return attributes;
    }

    private static @Nullable Object plain(@Nullable Value value) {
        if (value == null) {
            return null;
        } else if (value.isStructure()) {
            return attributes(value.asStructure());
        } else if (value.isList()) {
            return value.asList().stream().map(TargetingRule::plain).collect(Collectors.toList());
        }
        Object single = value.isInstant() ? value.asInstant().getEpochSecond() : value.asObject();
        return single instanceof Number number ? (Object) number.doubleValue() : single;
    }
}
