package io.quarkiverse.raftconfig.runtime.live;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

import jakarta.enterprise.context.spi.Contextual;
import jakarta.enterprise.context.spi.CreationalContext;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableBean;
import io.smallrye.mutiny.unchecked.Unchecked;

/**
 * Manages the beans that got the live scope from the setting {@code live}, but own something that a reload would lose. The
 * build finds that out only after their scope is fixed. They behave like {@code @ApplicationScoped} beans: the first call
 * creates the instance, and no change replaces it.
 */
public final class NonReloadableBeans {
    /** Has the identifier of one such bean on each line. */
    public static final String RESOURCE = "META-INF/quarkus-raft-config/non-reloadable-beans.txt";

    private final Map<String, Holder> holders;

    private static final class Holder {
        final Lock lock = new ReentrantLock();
        volatile @Nullable Instance<?> instance;
        /** Guarded by the lock. */
        boolean isDestroyed;
    }

    private record Instance<T>(InjectableBean<T> bean, T value, CreationalContext<T> dependents) {
        void destroy() {
            try {
                bean.destroy(value, dependents);
            } catch (RuntimeException e) {
                RaftConfigLog.LOG.notDestroyed(BeanCreation.describe(bean), ReloadFailure.reason(e));
            }
        }
    }

    NonReloadableBeans() {
        try (InputStream file = Thread.currentThread().getContextClassLoader().getResourceAsStream(RESOURCE)) {
            holders = (file == null ? "" : new String(file.readAllBytes(), StandardCharsets.UTF_8)).lines()
                    .collect(Collectors.toUnmodifiableMap(it -> it, it -> new Holder()));
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + RESOURCE, e);
        }
    }

    public boolean has(@Nullable Contextual<?> bean) {
        return !holders.isEmpty() && bean instanceof InjectableBean<?> known && holders.containsKey(known.getIdentifier());
    }

    private Holder holder(Contextual<?> bean) {
        return Objects.requireNonNull(holders.get(((InjectableBean<?>) bean).getIdentifier()));
    }

    /** Null if the bean has no instance yet. */
    @SuppressWarnings("unchecked")
    <T> @Nullable T get(Contextual<T> bean) {
        Instance<?> instance = holder(bean).instance;
        return instance == null ? null : (T) instance.value;
    }

    /** If the creation throws, the next call tries again. */
    <T> T require(Contextual<T> bean) {
        Holder holder = holder(bean);
        holder.lock.lock();
        try {
            T value = get(bean);
            if (value == null) {
                CreationalContext<T> dependents = Arc.container().beanManager().createCreationalContext(bean);
                value = create((InjectableBean<T>) bean, dependents);
                holder.instance = new Instance<>((InjectableBean<T>) bean, value, dependents);
                holder.isDestroyed = false;
            }
            return value;
        } finally {
            holder.lock.unlock();
        }
    }

    private static <T> T create(InjectableBean<T> bean, CreationalContext<T> dependents) {
        return Unchecked.supplier(
                () -> ConfigScopeContext.ofApplication().runKeeping(bean.getBeanClass().getName(), false,
                        () -> bean.create(dependents)))
                .get();
    }

    /** The next call creates a new instance. */
    void destroy(Contextual<?> bean) {
        destroy(holder(bean), true);
    }

    /** As in the application context, other beans can still call these instances, and find their state. */
    public void destroyInstances() {
        holders.values().forEach(it -> destroy(it, false));
    }

    /** A later call gets a new instance. */
    void destroy() {
        destroyInstances();
        holders.values().forEach(it -> destroy(it, true));
    }

    private static void destroy(Holder holder, boolean remove) {
        Instance<?> instance;
        holder.lock.lock();
        try {
            instance = holder.isDestroyed ? null : holder.instance;
            holder.isDestroyed = true;
            if (remove) {
                holder.instance = null;
            }
        } finally {
            holder.lock.unlock();
        }
        if (instance != null) {
            instance.destroy();
        }
    }

    Map<InjectableBean<?>, Object> instances() {
        Map<InjectableBean<?>, Object> instances = new HashMap<>();
        for (Holder holder : holders.values()) {
            Instance<?> instance = holder.instance;
            if (instance != null) {
                instances.put(instance.bean, instance.value);
            }
        }
        return instances;
    }
}
