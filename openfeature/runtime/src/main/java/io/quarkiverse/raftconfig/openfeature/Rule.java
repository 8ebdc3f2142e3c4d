package io.quarkiverse.raftconfig.openfeature;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.Structure;
import dev.openfeature.sdk.Value;
import io.github.jamsesso.jsonlogic.ast.JsonLogicArray;
import io.github.jamsesso.jsonlogic.ast.JsonLogicNode;
import io.github.jamsesso.jsonlogic.evaluator.JsonLogicEvaluationException;
import io.github.jamsesso.jsonlogic.evaluator.JsonLogicEvaluator;

/** Targeting by JsonLogic, with the variables that flagd provides. */
record Rule(JsonLogicNode root) implements Flag.Targeting {
    private static final JsonLogicEvaluator EVALUATOR = new JsonLogicEvaluator(Operators.ALL) {
        /** The library would format a path for each element, also of a list of a thousand tenants. */
        @Override
        public List<Object> evaluate(JsonLogicArray array, Object data, String path) throws JsonLogicEvaluationException {
            List<Object> values = new ArrayList<>(array.size());
            for (JsonLogicNode element : array) {
                values.add(evaluate(element, data, path));
            }
            return values;
        }
    };

    @Override
    public @Nullable String variant(String flagKey, @Nullable String targetingKey, EvaluationContext context)
            throws JsonLogicEvaluationException {
        Map<String, @Nullable Object> data = attributes(context);
        data.put("targetingKey", targetingKey);
        data.put("$flagd", Map.of("flagKey", flagKey, "timestamp", Instant.now().getEpochSecond()));
        Object result = EVALUATOR.evaluate(root, data, "");
        return result == null ? null : Operators.text(result);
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
            return value.asList().stream().map(Rule::plain).toList();
        }
        return JsonLogicEvaluator.transform(value.isInstant() ? value.asInstant().getEpochSecond() : value.asObject());
    }
}
