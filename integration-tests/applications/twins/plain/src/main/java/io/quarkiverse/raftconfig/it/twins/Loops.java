package io.quarkiverse.raftconfig.it.twins;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import io.smallrye.config.ConfigMapping;

/** Loops in a bean that is never replaced. */
@Singleton
class Loops implements Shapes {
    private static final int ROWS = 100;

    @Inject
    Paging paging;

    @Override
    public void behavior(Report report) {
        report.add("paging.size", () -> pages() + " pages of " + paging.size());
        report.add("paging.step", () -> steps() + " steps of " + paging.step());
        report.add("paging.paused", this::work);
    }

    private int pages() {
        int pages = 0;
        int at = 0;
        int read;
        do {
            read = Math.min(paging.size(), ROWS - at);
            at += paging.size();
            pages++;
        } while (read == paging.size());
        return pages;
    }

    private int steps() {
        int steps = 0;
        for (int at = 0; at < ROWS; at += paging.step()) {
            steps++;
        }
        return steps;
    }

    private int work() {
        int done = 0;
        for (int row = 0; row < ROWS && !paging.paused(); row++) {
            done += paging.paused() ? 0 : 1;
        }
        return done;
    }

    @ConfigMapping(prefix = "paging")
    interface Paging {
        int size();

        int step();

        boolean paused();
    }
}
