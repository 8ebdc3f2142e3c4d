package io.quarkiverse.raftconfig.deployment.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import org.jboss.logmanager.formatters.PatternFormatter;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.test.QuarkusUnitTest;

/**
 * If two config sources have the same ordinal, it is undefined which one takes precedence. The application logs a warning when
 * it starts.
 */
@Tag("applications")
class SameOrdinalTest {
    private static final Path DIRECTORY = StoredState.newDirectory();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(StoredState.class)
                    .addAsResource(new StringAsset("config_ordinal=270\nshop.both=1\nshop.file=1\n"),
                            "META-INF/microprofile-config.properties"))
            .setBeforeAllCustomizer(
                    () -> StoredState.write(DIRECTORY, "a", List.of(), Map.of("shop.both", "2", "shop.store", "2")))
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString())
            // RAFTCFG01105 reports a slow disk.
            .setLogRecordPredicate(it -> it.getLoggerName().equals("io.quarkiverse.raftconfig")
                    && it.getLevel().intValue() >= 900 && !it.getMessage().startsWith("RAFTCFG01105"))
            .assertLogRecords(records -> assertThat(records).singleElement()
                    .extracting(it -> new PatternFormatter("%s").format(it)).asString()
                    .contains("RAFTCFG05303", "META-INF/microprofile-config.properties", "shop.both",
                            "quarkus.raft-config.ordinal"));

    @Test
    void isLoggedOnce() {
        // The log records are checked after the application has stopped.
    }
}
