package io.quarkiverse.raftconfig.runtime;

import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ManagedContext;

/** Observers that are called one after the other. CDI's own {@code fire} stops at the first exception; here all are called. */
record ObserverGroup<T>(List<ObserverMethod<? super T>> observers, AtomicLong failures) {
    /**
     * All observers of an event: those with {@code @Observes} together, each with {@code @ObservesAsync} alone.
     *
     * @param qualifiers that the observers may have
     * @param failures counts the exceptions of observers
     */
    static <T> List<ObserverGroup<T>> of(Class<T> event, AtomicLong failures, Annotation... qualifiers) {
        List<ObserverMethod<? super T>> together = new ArrayList<>();
        List<ObserverGroup<T>> all = new ArrayList<>();
        for (ObserverMethod<? super T> observer : Arc.container().<T> resolveObserverMethods(event, qualifiers)) {
            if (observer.isAsync()) {
                all.add(new ObserverGroup<>(List.of(observer), failures));
            } else {
                together.add(observer);
            }
        }
        if (!together.isEmpty()) {
            all.add(new ObserverGroup<>(together, failures));
        }
        return all;
    }

    /** @param concerns whether a qualifier of an observer matches the event */
    void notify(T event, Predicate<Annotation> concerns) {
        for (ObserverMethod<? super T> observer : observers) {
            if (observer.getObservedQualifiers().stream().allMatch(concerns)) {
                call(event, observer);
            }
        }
    }

    /** Catches everything: generated code may throw checked exceptions. */
    private void call(T event, ObserverMethod<? super T> observer) {
        ManagedContext request = Arc.container().requestContext();
        request.activate();
        try {
            notify(event, observer);
        } catch (Throwable e) {
            RaftConfigLog.LOG.observerFailed(observer.getBeanClass().getName(), event.getClass().getSimpleName(),
                    e.getClass().getName(), failures.incrementAndGet());
        } finally {
            request.terminate();
        }
    }

    @SuppressWarnings("unchecked")
    private static <S> void notify(Object event, ObserverMethod<S> observer) {
        observer.notify(new Event<>((S) event, observer.getObservedQualifiers()));
    }

    private record Event<T>(T event, Set<Annotation> qualifiers) implements EventContext<T>, EventMetadata {
        @Override
        public T getEvent() {
            return event;
        }

        @Override
        public EventMetadata getMetadata() {
            return this;
        }

        @Override
        public Set<Annotation> getQualifiers() {
            return qualifiers;
        }

        @Override
        public @Nullable InjectionPoint getInjectionPoint() {
            return null;
        }

        @Override
        public Type getType() {
            return event.getClass();
        }
    }
}
