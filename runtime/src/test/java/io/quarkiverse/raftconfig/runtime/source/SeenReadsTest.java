package io.quarkiverse.raftconfig.runtime.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.cluster.ask.model.Effect;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.ClearState;
import io.quarkiverse.raftconfig.runtime.schema.Dependents;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.uses.PropertyUses;
import io.quarkiverse.raftconfig.runtime.uses.Readers;
import io.smallrye.config.FallbackConfigSourceInterceptor;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** What the application reads is recorded within bounds, and decides the effect of a write. */
class SeenReadsTest {
    private final SeenReads seen = new SeenReads();
    private final RaftConfigSource source = new RaftConfigSource(ClearState.EMPTY::seen, name -> false, name -> false,
            new Forms(name -> false, name -> false, name -> false), 270, true, Runnable::run);
    private final SmallRyeConfig config = new SmallRyeConfigBuilder().withProfile("test").withSources(source)
            .withInterceptors(seen, new FallbackConfigSourceInterceptor(Map.of("rate.new", "former"))).build();
    private final NameRules names = new NameRules(NameRules.PROTECTED, NameRules.SECRET, List.of("rate.*"), List.of("rate.*"));
    private final Schema schema = Schema.of(getClass().getClassLoader());
    private final Dependents dependents = new Dependents(schema, config, source, seen, List::of);
    private final LiveParts parts = new LiveParts(ClearState.EMPTY::seen, List.of(), Runnable::run);
    private final PropertyUses uses = new PropertyUses(schema, seen, dependents,
            new Readers(schema, seen, dependents, parts, ClearState.EMPTY.after(List.of()), Set.of(), false),
            names, config.getProfiles());

    @Test
    void whatTheStartAsksForNeedsARestartHoweverOftenItAsks() {
        read("early", 10);
        uses.startHasEnded(Runnable::run);

        assertThat(uses.effect("early")).isEqualTo(Effect.RESTART);
        assertThat(uses.effect("%test.early")).isEqualTo(Effect.RESTART);
        assertThat(uses.effect("other")).isEqualTo(Effect.UNUSED);
    }

    @Test
    void whatIsReadAgainAndAgainIsLive() {
        uses.startHasEnded(Runnable::run);

        read("late", SeenReads.SEVERAL - 1);
        assertThat(uses.effect("late")).isEqualTo(Effect.RESTART);
        read("late", 1);
        assertThat(uses.effect("late")).isEqualTo(Effect.LIVE);
    }

    @Test
    void aReadLiftsNoTrial() {
        uses.startHasEnded(Runnable::run);

        read("rate.once", 1);

        assertThat(uses.effect("rate.once")).isEqualTo(Effect.RESTART);
        assertThat(uses.needsRestart("rate.once")).isFalse();
    }

    @Test
    void aFormerNameIsUsedAndRestrictedLikeTheNewOne() {
        uses.startHasEnded(Runnable::run);

        read("rate.new", SeenReads.SEVERAL);

        assertThat(names.isTriedFirst("former")).isTrue();
        assertThat(names.needsApproval("former")).isTrue();
        assertThat(uses.effect("former")).isEqualTo(Effect.LIVE);
    }

    @Test
    void readsOfThisExtensionDoNotCount() {
        new Shadows(config, source).value("shown");
        source.without(() -> config.getConfigValue("checked"));

        assertThat(seen.names()).doesNotContain("shown", "checked");
    }

    @Test
    void onlyNamesOfTheStartAreSuggested() {
        read("shop.banner", 1);
        uses.startHasEnded(Runnable::run);
        read("user.anna", 1);

        assertThat(uses.nearest("%dev.shop.baner")).isEqualTo("%dev.shop.banner");
        assertThat(uses.nearest("shop.burger")).isNull();
        assertThat(uses.nearest("user.anne")).isNull();
    }

    @Test
    void afterAMillionNamesNothingIsUnused() {
        // given a name that is known
        uses.startHasEnded(Runnable::run);
        read("known", 1);

        // when the application asks for more names than fit
        for (int i = 0; i < 1_000_000; i++) {
            seen.saw("user." + i, null);
        }

        // then the record stays small, any name may be in use, and known ones are still counted
        assertThat(seen.names()).hasSizeLessThan(SeenReads.CHARACTERS_MAX / 100);
        assertThat(seen.pollPending()).isNull();
        assertThat(uses.effect("never.seen")).isEqualTo(Effect.RESTART);
        assertThat(uses.needsRestart("never.seen")).isFalse();
        read("known", SeenReads.SEVERAL);
        assertThat(uses.effect("known")).isEqualTo(Effect.LIVE);
    }

    private void read(String name, int times) {
        for (int i = 0; i < times; i++) {
            assertThat(config.getOptionalValue(name, String.class)).isEmpty();
        }
    }
}
