package io.quarkiverse.raftconfig.it.twins;

import java.util.List;
import java.util.stream.IntStream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** Loops that read the size of a page once. The bean that they call reads it again, or gets it as an argument. */
@Singleton
class Exports implements Shapes {
    private static final int ROWS = 100;

    @Inject
    Export export;
    @Inject
    Table table;

    @Override
    public void behavior(Report report) {
        report.add("export.size", () -> readingAgain() + " rows in pages of " + export.size());
        report.add("export.batch", () -> passingOn() + " rows in pages of " + export.batch());
    }

    private int readingAgain() {
        int size = export.size();
        int rows = 0;
        for (int offset = 0; offset < ROWS; offset += size) {
            rows += table.page(offset).size();
        }
        return rows;
    }

    private int passingOn() {
        int size = export.batch();
        int rows = 0;
        for (int offset = 0; offset < ROWS; offset += size) {
            rows += table.page(offset, size).size();
        }
        return rows;
    }

    @ApplicationScoped
    static class Table {
        @Inject
        Export export;

        List<Integer> page(int offset) {
            return page(offset, export.size());
        }

        List<Integer> page(int offset, int size) {
            return IntStream.range(offset, ROWS).limit(size).boxed().toList();
        }
    }

    @ConfigMapping(prefix = "export")
    interface Export {
        @WithDefault("1")
        int size();

        @WithDefault("1")
        int batch();
    }
}
