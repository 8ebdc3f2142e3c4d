package io.quarkiverse.raftconfig.rest;

import org.junit.jupiter.api.Nested;

import io.quarkiverse.raftconfig.rest.applications.EffectiveApiChapter;
import io.quarkiverse.raftconfig.rest.applications.KeptValuesChapter;
import io.quarkiverse.raftconfig.rest.cluster.MembersApiChapter;
import io.quarkiverse.raftconfig.rest.imports.HarmfulImportsChapter;
import io.quarkiverse.raftconfig.rest.imports.Imports;
import io.quarkiverse.raftconfig.rest.imports.ProjectFilesApiChapter;
import io.quarkiverse.raftconfig.rest.live.Ways;
import io.quarkiverse.raftconfig.rest.live.WaysOfInjectionChapter;
import io.quarkiverse.raftconfig.rest.monitoring.HealthChapter;
import io.quarkiverse.raftconfig.rest.properties.LargeHistoryChapter;
import io.quarkiverse.raftconfig.rest.properties.LogLevelsApiChapter;
import io.quarkiverse.raftconfig.rest.properties.PlansApiChapter;
import io.quarkiverse.raftconfig.rest.properties.PropertiesApiChapter;
import io.quarkiverse.raftconfig.rest.properties.TransactionsApiChapter;
import io.quarkiverse.raftconfig.testing.SharedApplication;
import io.quarkus.test.QuarkusUnitTest;

/** The chapters that need no login, and the default limits. */
public class PlainApplicationTest implements SharedApplication {
    @Override
    public QuarkusUnitTest application() {
        return new QuarkusUnitTest().withApplicationRoot(jar -> Ways.application(jar.addClass(Imports.class)))
                .overrideRuntimeConfigKey("quarkus.raft-config.node-id", "a")
                // The first revision stays, whatever the other chapters write.
                .overrideRuntimeConfigKey("quarkus.raft-config.history.revisions", "10000")
                // For ConsoleChapter.
                .overrideRuntimeConfigKey("quarkus.http.proxy.proxy-address-forwarding", "true")
                .overrideRuntimeConfigKey("quarkus.http.proxy.enable-forwarded-host", "true")
                // For LogLevelsApiChapter.
                .overrideConfigKey("quarkus.log.category.\"com.acme.traced\".min-level", "TRACE")
                .overrideConfigKey("quarkus.log.category.\"com.acme.quiet\".level", "ERROR")
                .overrideConfigKey("quarkus.log.console.level", "DEBUG")
                .overrideConfigKey("quarkus.log.handler.console.terse.level", "INFO")
                .overrideConfigKey("quarkus.log.category.\"com.acme.terse\".handlers", "terse")
                .overrideConfigKey("quarkus.log.category.\"com.acme.terse\".use-parent-handlers", "false")
                .overrideConfigKey("quarkus.log.handler.console.all.level", "ALL")
                .overrideConfigKey("quarkus.log.category.\"com.acme.traced\".handlers", "all")
                .overrideConfigKey("quarkus.log.category.\"com.acme.console\".min-level", "TRACE");
    }

    @Nested
    class PropertiesApi extends PropertiesApiChapter {
    }

    @Nested
    class TransactionsApi extends TransactionsApiChapter {
    }

    @Nested
    class PlansApi extends PlansApiChapter {
    }

    @Nested
    class LogLevelsApi extends LogLevelsApiChapter {
    }

    @Nested
    class LargeHistory extends LargeHistoryChapter {
    }

    @Nested
    class BodiesApi extends BodiesApiChapter {
    }

    @Nested
    class HarmfulImports extends HarmfulImportsChapter {
    }

    @Nested
    class ProjectFilesApi extends ProjectFilesApiChapter {
    }

    @Nested
    class EffectiveApi extends EffectiveApiChapter {
    }

    @Nested
    class KeptValues extends KeptValuesChapter {
    }

    @Nested
    class WaysOfInjection extends WaysOfInjectionChapter {
    }

    @Nested
    class MembersApi extends MembersApiChapter {
    }

    @Nested
    class Health extends HealthChapter {
    }

    @Nested
    class Console extends ConsoleChapter {
    }
}
