package io.quarkiverse.raftconfig.deployment.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Supplier;
import java.util.logging.Level;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkus.test.QuarkusUnitTest;

/** The tests of a service whose values are only in the store, as in docs/how-to/testing-your-application.md. */
@Tag("applications")
class ExportedValuesTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addAsResource(new StringAsset("""
                    quarkus.raft-config.follow=127.0.0.1:7431
                    %test.quarkus.config.locations=orders.properties,shared.properties
                    %test.bank.key=not-a-real-key
                    %test.shop.banner=Of the profile
                    """), "application.properties").addAsResource(new StringAsset("""
                    # bank.key is secret and not shown
                    shop.banner=Sale
                    shop.discount-percent=15
                    """), "orders.properties").addAsResource(new StringAsset("shop.banner=Shared"), "shared.properties"))
            // Without the audit log of the writes, and without warnings that a busy machine may cause.
            .setLogRecordPredicate(it -> it.getLoggerName().equals("io.quarkiverse.raftconfig")
                    && it.getLevel().intValue() == Level.INFO.intValue())
            .assertLogRecords(records -> assertThat(records).map(new PatternFormatter("%s")::format)
                    .containsExactly("RAFTCFG01261: The application has a private store for tests. Stored properties: 0. "
                            + "To use quarkus.raft-config.follow, set quarkus.raft-config.node-id."));

    @ConfigProperty(name = "shop.banner")
    String banner = "";

    @ConfigProperty(name = "bank.key")
    String key = "";

    @Inject
    @ConfigProperty(name = "shop.discount-percent")
    Supplier<Integer> discount;

    @Inject
    ConfigStore store;

    @Test
    void theFirstExportWinsAgainstAllOtherFiles() {
        assertThat(banner).isEqualTo("Sale");
    }

    @Test
    void aSecretComesFromTheFileOfTheService() {
        assertThat(key).isEqualTo("not-a-real-key");
    }

    @Test
    void aWriteWinsAgainstTheExportUntilItIsDeleted() {
        store.put("shop.discount-percent", "20");
        assertThat(discount.get()).isEqualTo(20);

        store.delete("shop.discount-percent");
        assertThat(discount.get()).isEqualTo(15);
    }
}
