package io.quarkiverse.raftconfig.runtime.source;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

import jakarta.annotation.Priority;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;

/**
 * Lets this extension list the names of the configuration while another config source can't list its own: it takes the names
 * that the other sources had last. Otherwise lists, maps and live values would miss a write with a new name.
 * <p>
 * It is next to the sources, so that profiles and former names apply to the result. The {@link OwnProperties} and a
 * {@link StoreReplacement} need that place too. They have no interceptors of their own, because these would slow all reads.
 */
@Priority(0)
public final class NameListingInterceptor implements ConfigSourceInterceptor {
    private transient volatile @Nullable RaftConfigSource source;
    /** Null until the other sources have listed their names once. */
    private transient volatile @Nullable List<String> lastOthers;
    private transient volatile boolean isFailing;

    /** @param replicated is one of the sources of the configuration that has this interceptor */
    public void protects(RaftConfigSource replicated) {
        source = replicated;
    }

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        RaftConfigSource replicated = source;
        if (replicated == null) {
            return context.proceed(name);
        }
        StoreReplacement replacement = StoreReplacement.ofThisThread();
        if (replacement != null) {
            return replacement.value(name, context.proceed(name));
        }
        OwnProperties own = replicated.own();
        return own == null ? context.proceed(name) : own.value(context, name, replicated);
    }

    @Override
    public Iterator<String> iterateNames(ConfigSourceInterceptorContext context) {
        RaftConfigSource replicated = source;
        if (replicated == null) {
            return context.iterateNames();
        }
        StoreReplacement replacement = StoreReplacement.ofThisThread();
        if (replacement != null) {
            return replacement.names(context.iterateNames());
        }
        OwnProperties own = replicated.own();
        return own == null ? all(context, replicated) : own.names(all(context, replicated), replicated);
    }

    private Iterator<String> all(ConfigSourceInterceptorContext context, RaftConfigSource replicated) {
        if (!RaftConfigSource.isReading()) {
            return context.iterateNames();
        }
        return Stream.concat(replicated.without(() -> others(context)).stream(), replicated.getPropertyNames().stream())
                .distinct().iterator();
    }

    private List<String> others(ConfigSourceInterceptorContext context) {
        try {
            List<String> names = new ArrayList<>();
            context.iterateNames().forEachRemaining(names::add);
            lastOthers = names;
            isFailing = false;
            return names;
        } catch (RuntimeException e) {
            List<String> last = lastOthers;
            if (last == null) {
                throw e;
            } else if (!isFailing) {
                isFailing = true;
                // Its message may contain a secret.
                RaftConfigLog.LOG.namesNotListed(e.getClass().getName());
            }
            return last;
        }
    }
}
