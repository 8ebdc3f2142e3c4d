package io.quarkiverse.raftconfig.rest.applications;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.Config;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.testing.StoredState;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.config.ConfigMapping;

/**
 * A name that a newer build has written below a mapping does not prevent this build from starting, so a release can be
 * reverted.
 */
@Tag("applications")
class UnmappedNameTest {
    private static final Path DIRECTORY = StoredState.newDirectory();

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Shop.class, Terms.class, StoredState.class))
            .setBeforeAllCustomizer(() -> StoredState.write(DIRECTORY, "a", List.of(), Map.of(
                    "shop.terms.discount", "15",
                    "shop.terms.unheard-of", "x")))
            .overrideRuntimeConfigKey("quarkus.raft-config.data-dir", DIRECTORY.toString());

    @Inject
    Shop shop;

    @Inject
    Config config;

    @Inject
    ConfigStore store;

    @Test
    void isNotListedButThere() {
        assertThat(shop.terms.discount()).isEqualTo(15);
        List<String> names = new ArrayList<>();
        config.getPropertyNames().forEach(names::add);
        assertThat(names).contains("shop.terms.discount").doesNotContain("shop.terms.unheard-of");
        assertThat(config.getValue("shop.terms.unheard-of", String.class)).isEqualTo("x");
    }

    /** For this build, the name is a typing error. */
    @Test
    void isRefusedWhenItIsWritten() {
        assertThatThrownBy(() -> store.put("shop.terms.discuont", "1")).isInstanceOf(Refused.class)
                .hasMessageContaining("Terms maps");
    }

    /** A backup or a revision of this cluster has the name, so it must not block the way back. */
    @Test
    void comesBackByARollbackOrARestore() {
        long before = store.snapshot().revision();
        byte[] backup = when().get("/raft-config/v1/backup").asByteArray();
        store.delete("shop.terms.unheard-of");

        store.rollback(before, "", WriteOptions.DEFAULTS);
        assertThat(store.get("shop.terms.unheard-of")).isPresent();
        // The backup passes its checks. Only this cluster is not empty.
        given().contentType("application/octet-stream").body(backup).post("/raft-config/v1/restore").then().statusCode(409);
    }

    @Singleton
    @Unremovable
    public static class Shop {
        @Inject
        Terms terms;
    }

    @ConfigMapping(prefix = "shop.terms")
    public interface Terms {
        /** In the store, next to a name that the mapping does not have. */
        int discount();
    }
}
