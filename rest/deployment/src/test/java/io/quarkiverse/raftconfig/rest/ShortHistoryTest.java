package io.quarkiverse.raftconfig.rest;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

import io.quarkiverse.raftconfig.rest.imports.FilesApiChapter;
import io.quarkiverse.raftconfig.rest.properties.HistoryApiChapter;
import io.quarkiverse.raftconfig.rest.properties.RollbacksApiChapter;
import io.quarkiverse.raftconfig.testing.SharedApplication;
import io.quarkus.test.QuarkusUnitTest;

/** The chapters that reach the end of the history, or the limit of an import. */
@Tag("slow")
public class ShortHistoryTest implements SharedApplication {
    @Override
    public QuarkusUnitTest application() {
        return new QuarkusUnitTest().withEmptyApplication()
                .overrideRuntimeConfigKey("quarkus.raft-config.history.revisions", "20")
                .overrideRuntimeConfigKey("quarkus.raft-config.limits.import-size", "100K");
    }

    @Nested
    class HistoryApi extends HistoryApiChapter {
    }

    @Nested
    class RollbacksApi extends RollbacksApiChapter {
    }

    @Nested
    class FilesApi extends FilesApiChapter {
    }
}
