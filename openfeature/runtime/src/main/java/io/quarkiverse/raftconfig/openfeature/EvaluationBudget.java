package io.quarkiverse.raftconfig.openfeature;

import java.util.Collection;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import dev.openfeature.sdk.exceptions.GeneralError;
import io.quarkiverse.raftconfig.openfeature.JsonLogicExpression.Constant;

/**
 * Limits the work of one evaluation. Without it, a small rule with nested loops would never end, or fill the heap of each
 * application that reads the flag. The work of an operator follows from its arguments, so each argument counts with its size.
 * Not thread-safe.
 */
final class EvaluationBudget {

    static final int STEPS_MAX = 2_000_000;

    private static final int CHARACTERS_PER_STEP = 8;

    /** To turn such a number into text takes long. */
    private static final int STEPS_OF_FRACTION = 50;

    private long stepsLeft = STEPS_MAX;

    /** @throws GeneralError if the budget is used up. The client then returns the default value of the caller */
    @Nullable
    Object evaluate(JsonLogicExpression argument, @Nullable Object data) {
        Object value = argument.evaluate(data, this);
        stepsLeft -= argument instanceof Constant constant ? constant.steps() : stepsOf(value);
        if (stepsLeft < 0) {
            throw new GeneralError("the rule needs more than " + STEPS_MAX + " steps");
        }
        return value;
    }

    static long stepsOf(@Nullable Object value) {
        if (value instanceof String text) {
            return 1L + text.length() / CHARACTERS_PER_STEP;
        } else if (value instanceof Double number) {
            return number.longValue() == number && Math.abs(number) < 1e15 ? 1 : STEPS_OF_FRACTION;
        }
        Collection<?> parts = value instanceof Map<?, ?> map ? map.values() : value instanceof List<?> list ? list : List.of();
        long steps = 1;
        for (Object part : parts) {
            steps += stepsOf(part);
        }
        return steps;
    }
}
