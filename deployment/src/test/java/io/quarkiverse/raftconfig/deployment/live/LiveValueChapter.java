package io.quarkiverse.raftconfig.deployment.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.validation.constraints.Max;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.MDC;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.testing.Chapter;
import io.quarkus.arc.Arc;
import io.quarkus.arc.Unremovable;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** Live values return the current value for every type. */
@Chapter(of = LiveApplicationTest.class)
public class LiveValueChapter {
    @Inject
    ConfigStore store;

    @Inject
    Shop shop;

    @Inject
    ConfigSnapshot snapshot;

    @Inject
    UsageReporter usage;

    @Test
    void aPropertyIsWhatTheWholeConfigurationSays() {
        // given the values that the application was deployed with
        assertThat(shop.discount.get()).isZero();
        assertThat(shop.sign.get()).isEqualTo("Cups & Saucers");

        // when properties are written
        store.apply(Changes.none().put("shop.discount", "15").put("shop.name", "Plates").put("shop.fixed", "replicated")
                .put("%test.shop.profiled", "replicated").put("%prod.shop.discount", "99"));

        // then live values return them, also through expressions, except where another source overrides them
        await().atMost(ONE_MINUTE).untilAsserted(() -> {
            assertThat(shop.discount.get()).isEqualTo(15);
            assertThat(shop.sign.get()).isEqualTo("Plates & Saucers");
            assertThat(shop.profiled.get()).isEqualTo("replicated");
        });
        assertThat(shop.fixed.get()).isEqualTo("from above");

        // and when they are removed, then the default and the file are used again
        store.apply(Changes.none().remove("shop.discount").remove("shop.name"));
        await().atMost(ONE_MINUTE).untilAsserted(() -> {
            assertThat(shop.discount.get()).isZero();
            assertThat(shop.sign.get()).isEqualTo("Cups & Saucers");
        });
    }

    @Test
    void optionalsListsAndMapsFollowToo() {
        assertThat(shop.pause.get()).isEmpty();
        assertThat(shop.colours.get()).containsExactly("white");

        store.apply(Changes.none().put("shop.pause", "2s").put("shop.colours[0]", "red").put("shop.colours[1]", "blue")
                .put("shop.stock.cup", "7"));

        await().atMost(ONE_MINUTE).untilAsserted(() -> {
            assertThat(shop.pause.get()).contains(Duration.ofSeconds(2));
            assertThat(shop.colours.get()).containsExactly("red", "blue");
            assertThat(shop.stock.get()).isEqualTo(Map.of("saucer", 1, "cup", 7));
        });
    }

    @Test
    void aMappingIsSwappedAsAWhole() {
        // given a mapping that was read
        Terms before = shop.terms.get();
        assertThat(before.discount()).isEqualTo(5);
        assertThat(before.delivery().days()).isEqualTo(3);

        // when two of its properties change in one transaction
        store.apply(Changes.none().put("terms.discount", "10").put("terms.delivery.days", "1"));

        // then a new mapping has both, and the old one is unchanged
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(shop.terms.get().discount()).isEqualTo(10));
        assertThat(shop.terms.get().delivery().days()).isEqualTo(1);
        assertThat(before.discount()).isEqualTo(5);
    }

    @Test
    void whatItCouldNotBeIsRefused() {
        assertThatThrownBy(() -> store.put("shop.discount", "much")).isInstanceOf(Refused.class)
                .hasMessageContaining("Shop#discount declares java.lang.Integer");
        assertThatThrownBy(() -> store.put("terms.discount", "51")).isInstanceOf(Refused.class)
                .hasMessageContaining("@Max(value=50)");
    }

    @Test
    void whoWritesIsToldThatItIsLive() {
        for (String name : List.of("shop.discount", "terms.discount")) {
            assertThat(usage.usageAnalyzer().effect(name)).as(name).isEqualTo(ChangeEffect.LIVE);
        }
    }

    @Test
    void aValueThatCannotBeUsedLeavesTheLastGoodOne() {
        // given a number that depends on another property, which was no number while a stored value hid it
        long wrong = store.apply(Changes.none().put("shop.rate", "1").put("currency.rate", "two")).revision();
        store.apply(Changes.none().remove("shop.rate").put("currency.rate", "2"));
        await().atMost(ONE_MINUTE).untilAsserted(() -> assertThat(shop.rate.get()).isEqualTo(2));

        // when a rollback brings that back
        store.rollback(wrong, "currency.", WriteOptions.DEFAULTS);

        // then reads do not fail
        await().atMost(ONE_MINUTE).until(shop.rate::isStale);
        assertThat(shop.rate.get()).isEqualTo(2);

        // and when it is a number again, then the value is live again
        store.put("currency.rate", "3");
        await().atMost(ONE_MINUTE).until(() -> !shop.rate.isStale());
        assertThat(shop.rate.get()).isEqualTo(3);
    }

    @Test
    void eachBeanGetsTheSameOne() {
        duringRequest(() -> assertThat(Arc.container().instance(Till.class).get().discount()).isSameAs(shop.discount));
    }

    @Test
    void aRequestMayStayWithOneRevision() {
        store.put("sign", "open");
        duringRequest(() -> {
            // given a request that has read the value
            assertThat(snapshot.get("sign")).get().extracting(Property::value).isEqualTo("open");

            // when the property changes
            store.put("sign", "closed");

            // then this request keeps the old value, and its log lines can show the revision
            assertThat(snapshot.get("sign")).get().extracting(Property::value).isEqualTo("open");
            assertThat(MDC.get("raftConfigRevision")).isEqualTo(Long.toString(snapshot.revision()));
        });
        assertThat(MDC.get("raftConfigRevision")).isNull();

        // and the next one gets the new value
        duringRequest(() -> assertThat(snapshot.get("sign")).get().extracting(Property::value).isEqualTo("closed"));
    }

    private static void duringRequest(Runnable task) {
        var request = Arc.container().requestContext();
        request.activate();
        try {
            task.run();
        } finally {
            request.terminate();
        }
    }

    @Singleton
    public static class Shop {
        @ConfigProperty(name = "shop.discount", defaultValue = "0")
        LiveValue<Integer> discount;

        @ConfigProperty(name = "shop.sign")
        LiveValue<String> sign;

        @ConfigProperty(name = "shop.fixed")
        LiveValue<String> fixed;

        @ConfigProperty(name = "shop.profiled")
        LiveValue<String> profiled;

        @ConfigProperty(name = "shop.pause")
        LiveValue<Optional<Duration>> pause;

        @ConfigProperty(name = "shop.colours", defaultValue = "white")
        LiveValue<List<String>> colours;

        @ConfigProperty(name = "shop.stock")
        LiveValue<Map<String, Integer>> stock;

        @ConfigProperty(name = "shop.rate")
        LiveValue<Integer> rate;

        @Inject
        LiveValue<Terms> terms;
    }

    @Unremovable
    @RequestScoped
    public static class Till {
        private final LiveValue<Integer> discount;

        Till(@ConfigProperty(name = "shop.discount", defaultValue = "0") LiveValue<Integer> discount) {
            this.discount = discount;
        }

        LiveValue<Integer> discount() {
            return discount;
        }
    }

    @ConfigMapping(prefix = "terms")
    public interface Terms {
        /** In percent. */
        @Max(50)
        int discount();

        /** The shipping method. */
        Delivery delivery();

        /** A group of {@link Terms}. */
        interface Delivery {
            /** The delivery time. */
            int days();

            /** The carrier. */
            @WithDefault("post")
            String by();
        }
    }
}
