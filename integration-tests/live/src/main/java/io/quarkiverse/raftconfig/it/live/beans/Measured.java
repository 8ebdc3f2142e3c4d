package io.quarkiverse.raftconfig.it.live.beans;

import java.util.function.IntSupplier;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;

import io.quarkiverse.raftconfig.ConfigScoped;

/** The beans that {@code ScopeBenchmark} calls. */
final class Measured {
    private Measured() {
    }

    @Named("application")
    @ApplicationScoped
    static class OfApplication implements IntSupplier {
        private int value = 1;

        @Override
        public int getAsInt() {
            return value;
        }
    }

    @Named("config")
    @ConfigScoped
    static class OfConfig implements IntSupplier {
        private int value = 1;

        @Override
        public int getAsInt() {
            return value;
        }
    }

    @Named("counted")
    @ConfigScoped
    static class Counted implements IntSupplier {
        private int value = 1;

        @Override
        public int getAsInt() {
            return value;
        }

        @PreDestroy
        void close() {
            value = 0;
        }
    }
}
