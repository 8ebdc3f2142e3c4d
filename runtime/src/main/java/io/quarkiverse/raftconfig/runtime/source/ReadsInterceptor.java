package io.quarkiverse.raftconfig.runtime.source;

import java.util.Iterator;
import java.util.Objects;

import jakarta.annotation.Priority;

import org.jspecify.annotations.Nullable;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;

/**
 * Sees the names as the application asks for them. A config source sees only what other interceptors make of them: profiles,
 * expressions and former names.
 */
@Priority(Integer.MAX_VALUE - 1)
public final class ReadsInterceptor implements ConfigSourceInterceptor {

    private final transient SeenReads reads = new SeenReads();
    private transient volatile @Nullable ConfigSourceInterceptorContext others;

    public SeenReads reads() {
        return reads;
    }

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        ConfigValue value = context.proceed(name);
        reads.saw(name, value);
        return value;
    }

    @Override
    public Iterator<String> iterateNames(ConfigSourceInterceptorContext context) {
        others = context;
        return context.iterateNames();
    }

    /**
     * The names that a start would list, with the state that this thread sees. The configuration itself can't do that without
     * caching them for all threads. It must have listed its names once.
     */
    public Iterator<String> listNames() {
        return Objects.requireNonNull(others).iterateNames();
    }
}
