package io.quarkiverse.raftconfig.openfeature;

import org.jspecify.annotations.Nullable;

/**
 * A node in the syntax tree of a targeting rule. Its values are those of JSON: null, Boolean, Double, String, List and Map.
 * Thread-safe.
 */
@FunctionalInterface
interface JsonLogicExpression {

    /** @param data what {@code var} reads: the context, or the current element within {@code map} and the like */
    @Nullable
    Object evaluate(@Nullable Object data, EvaluationBudget budget);

    /** @param steps as {@link EvaluationBudget#stepsOf} counts them */
    record Constant(@Nullable Object value, long steps) implements JsonLogicExpression {

        Constant(@Nullable Object value) {
            this(value, EvaluationBudget.stepsOf(value));
        }

        @Override
        public @Nullable Object evaluate(@Nullable Object data, EvaluationBudget budget) {
            return value;
        }
    }
}
