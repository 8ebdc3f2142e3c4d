package io.quarkiverse.raftconfig.openfeature;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.EventProvider;
import dev.openfeature.sdk.Metadata;
import dev.openfeature.sdk.ProviderEvaluation;
import dev.openfeature.sdk.ProviderEvent;
import dev.openfeature.sdk.ProviderEventDetails;
import dev.openfeature.sdk.Reason;
import dev.openfeature.sdk.Value;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.runtime.schema.InvalidValue;

/** Evaluates flags from memory. Each flag is read once after it has changed, and fails alone. Thread-safe. */
public final class FlagProvider extends EventProvider {
    /** Of the provider, and of the domain that always has it. */
    public static final String NAME = "raft-config";
    /** Above this, a double does not have all whole numbers. */
    private static final double EXACT_MAX = 0x1p53;

    private final Supplier<@Nullable String> user;
    private volatile Map<String, Definition> definitions = Map.of();

    /** @param flag null if {@code problem} prevents all evaluations */
    private record Definition(String text, @Nullable Flag flag, @Nullable String problem) {
    }

    /** @param user returns the targeting key for a context that has none, or null */
    public FlagProvider(Supplier<@Nullable String> user) {
        this.user = user;
    }

    /**
     * Replaces all flags at once, and then fires an event if some have changed.
     *
     * @param texts by the key of the flag
     */
    public synchronized void update(Map<String, String> texts) {
        Map<String, Definition> next = new HashMap<>();
        Set<String> changed = new TreeSet<>(definitions.keySet());
        changed.removeAll(texts.keySet());
        texts.forEach((key, text) -> {
            Definition definition = definitions.get(key);
            if (definition == null || !definition.text().equals(text)) {
                definition = read(key, text);
                changed.add(key);
            }
            next.put(key, definition);
        });
        definitions = next;
        if (!changed.isEmpty()) {
            emitProviderConfigurationChanged(ProviderEventDetails.builder().flagsChanged(List.copyOf(changed)).build());
        }
    }

    /** Waits for the event, because the SDK could reorder two of them. */
    void reportStaleness(boolean isStale) {
        emit(isStale ? ProviderEvent.PROVIDER_STALE : ProviderEvent.PROVIDER_READY, ProviderEventDetails.builder()
                .message(isStale ? "no member confirms the flags; they have their last known values" : null).build()).await();
    }

    /** Does nothing. OpenFeature calls this when it replaces a provider, but a {@code MultiProvider} may still use this one. */
    @Override
    public void shutdown() {
    }

    void close() {
        super.shutdown();
    }

    private static Definition read(String key, String text) {
        List<InvalidValue> problems = new ArrayList<>();
        Flag flag = null;
        try {
            flag = FlagConverter.read(text, problems::add);
        } catch (InvalidValue e) {
            problems.addFirst(e);
        }
        String problem = problems.isEmpty() ? null : problems.getFirst().getMessage();
        if (problem != null) {
            RaftConfigLog.LOG.invalidFlag(FeatureFlags.PREFIX + key, problem);
        }
        return new Definition(text, flag, problem);
    }

    /** @param typed returns the value of a variant in the requested type, or null if it has another */
    private <T> ProviderEvaluation<T> evaluate(String key, T fallback, EvaluationContext context,
            Function<Object, @Nullable T> typed) {
        Definition definition = definitions.get(key);
        if (definition == null) {
            return error(ErrorCode.FLAG_NOT_FOUND, key, "is not set");
        }
        Flag flag = definition.flag();
        if (flag == null) {
            return error(ErrorCode.PARSE_ERROR, key, definition.problem());
        }
        var result = ProviderEvaluation.<T> builder().value(fallback).flagMetadata(flag.metadata());
        if (!flag.enabled()) {
            return result.reason(Reason.DISABLED.name()).build();
        }
        Flag.Targeting targeting = flag.targeting();
        String match = targeting == null ? null : targeting.variant(key, targetingKey(context), context);
        String variant = match != null ? match : flag.defaultVariant();
        if (variant == null) {
            return result.reason(Reason.DEFAULT.name()).build();
        } else if (!flag.variants().containsKey(variant)) {
            return error(ErrorCode.GENERAL, key, "has a rule that returned an unknown variant");
        }
        T value = typed.apply(flag.variants().get(variant));
        Reason reason = match != null ? Reason.TARGETING_MATCH : targeting != null ? Reason.DEFAULT : Reason.STATIC;
        return value == null ? error(ErrorCode.TYPE_MISMATCH, key, "has a value of another type")
                : result.value(value).variant(variant).reason(reason.name()).build();
    }

    private @Nullable String targetingKey(EvaluationContext context) {
        String given = context.getTargetingKey();
        return given == null || given.isEmpty() ? user.get() : given;
    }

    /** The client adds the default value of the caller. */
    private static <T> ProviderEvaluation<T> error(ErrorCode code, String key, @Nullable String problem) {
        return ProviderEvaluation.<T> builder().errorCode(code).errorMessage(FeatureFlags.PREFIX + key + " " + problem).build();
    }

    @Override
    public Metadata getMetadata() {
        return () -> NAME;
    }

    @Override
    public ProviderEvaluation<Boolean> getBooleanEvaluation(String key, Boolean fallback, EvaluationContext context) {
        return evaluate(key, fallback, context, it -> it instanceof Boolean value ? value : null);
    }

    @Override
    public ProviderEvaluation<String> getStringEvaluation(String key, String fallback, EvaluationContext context) {
        return evaluate(key, fallback, context, it -> it instanceof String value ? value : null);
    }

    @Override
    public ProviderEvaluation<Integer> getIntegerEvaluation(String key, Integer fallback, EvaluationContext context) {
        return evaluate(key, fallback, context, it -> {
            Long whole = whole(it);
            return whole != null && whole.intValue() == whole ? whole.intValue() : null;
        });
    }

    @Override
    public ProviderEvaluation<Long> getLongEvaluation(String key, Long fallback, EvaluationContext context) {
        return evaluate(key, fallback, context,
                FlagProvider::whole);
    }

    /** Also for {@code 10.0}; null if {@code value} would have to be rounded. */
    private static @Nullable Long whole(Object value) {
        boolean isRounded = value instanceof Double real && (real % 1 != 0 || Math.abs(real) >= EXACT_MAX);
        return value instanceof Number number && !isRounded ? number.longValue() : null;
    }

    @Override
    public ProviderEvaluation<Double> getDoubleEvaluation(String key, Double fallback, EvaluationContext context) {
        return evaluate(key, fallback, context, it -> it instanceof Number value ? value.doubleValue() : null);
    }

    @Override
    public ProviderEvaluation<Value> getObjectEvaluation(String key, Value fallback, EvaluationContext context) {
        return evaluate(key, fallback, context, Value::objectToValue);
    }
}
