package io.quarkiverse.raftconfig.runtime.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDependents;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.usage.PropertyReaderFinder;
import io.quarkiverse.raftconfig.runtime.usage.PropertyUsageAnalyzer;
import io.smallrye.config.FallbackConfigSourceInterceptor;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** What the application reads is recorded within bounds, and decides the effect of a write. */
class ConfigReadTrackerTest {
    private final ConfigReadTracker tracker = new ConfigReadTracker();
    private final RaftConfigSource source = new RaftConfigSource(DecryptedState.EMPTY::seen, name -> false, name -> false,
            new CollectionSyntax(name -> false, name -> false, name -> false), 270, true, Runnable::run);
    private final SmallRyeConfig config = new SmallRyeConfigBuilder().withProfile("test").withSources(source)
            .withInterceptors(tracker, new FallbackConfigSourceInterceptor(Map.of("rate.new", "former"))).build();
    private final NameRules names = new NameRules(NameRules.PROTECTED, NameRules.SECRET, List.of("rate.*"), List.of("rate.*"));
    private final Schema schema = Schema.of(getClass().getClassLoader());
    private final PropertyDependents dependents = new PropertyDependents(schema, config, source, tracker, List::of);
    private final LiveComponentRegistry components = new LiveComponentRegistry(DecryptedState.EMPTY::seen, List.of(),
            Runnable::run);
    private final PropertyUsageAnalyzer usageAnalyzer = new PropertyUsageAnalyzer(schema, tracker, dependents,
            new PropertyReaderFinder(schema, tracker, dependents, components, DecryptedState.EMPTY.after(List.of()), Set.of(),
                    false),
            names, config.getProfiles());

    @Test
    void whatTheStartAsksForNeedsARestartHoweverOftenItAsks() {
        read("early", 10);
        usageAnalyzer.startHasEnded(Runnable::run);

        assertThat(usageAnalyzer.effect("early")).isEqualTo(ChangeEffect.RESTART);
        assertThat(usageAnalyzer.effect("%test.early")).isEqualTo(ChangeEffect.RESTART);
        assertThat(usageAnalyzer.effect("other")).isEqualTo(ChangeEffect.UNUSED);
    }

    @Test
    void whatIsReadAgainAndAgainIsLive() {
        usageAnalyzer.startHasEnded(Runnable::run);

        read("late", ConfigReadTracker.SEVERAL - 1);
        assertThat(usageAnalyzer.effect("late")).isEqualTo(ChangeEffect.RESTART);
        read("late", 1);
        assertThat(usageAnalyzer.effect("late")).isEqualTo(ChangeEffect.LIVE);
    }

    @Test
    void aReadLiftsNoTrial() {
        usageAnalyzer.startHasEnded(Runnable::run);

        read("rate.once", 1);

        assertThat(usageAnalyzer.effect("rate.once")).isEqualTo(ChangeEffect.RESTART);
        assertThat(usageAnalyzer.needsRestart("rate.once")).isFalse();
    }

    @Test
    void aFormerNameIsUsedAndRestrictedLikeTheNewOne() {
        usageAnalyzer.startHasEnded(Runnable::run);

        read("rate.new", ConfigReadTracker.SEVERAL);

        assertThat(names.isTriedFirst("former")).isTrue();
        assertThat(names.needsApproval("former")).isTrue();
        assertThat(usageAnalyzer.effect("former")).isEqualTo(ChangeEffect.LIVE);
    }

    @Test
    void readsOfThisExtensionDoNotCount() {
        new OverrideResolver(config, source).value("shown");
        source.without(() -> config.getConfigValue("checked"));

        assertThat(tracker.names()).doesNotContain("shown", "checked");
    }

    @Test
    void onlyNamesOfTheStartAreSuggested() {
        read("shop.banner", 1);
        usageAnalyzer.startHasEnded(Runnable::run);
        read("user.anna", 1);

        assertThat(usageAnalyzer.nearest("%dev.shop.baner")).isEqualTo("%dev.shop.banner");
        assertThat(usageAnalyzer.nearest("shop.burger")).isNull();
        assertThat(usageAnalyzer.nearest("user.anne")).isNull();
    }

    @Test
    void afterAMillionNamesNothingIsUnused() {
        // given a name that is known
        usageAnalyzer.startHasEnded(Runnable::run);
        read("known", 1);

        // when the application asks for more names than fit
        for (int i = 0; i < 1_000_000; i++) {
            tracker.saw("user." + i, null);
        }

        // then the record stays small, any name may be in use, and known ones are still counted
        assertThat(tracker.names()).hasSizeLessThan(ConfigReadTracker.CHARACTERS_MAX / 100);
        assertThat(tracker.pollPending()).isNull();
        assertThat(usageAnalyzer.usedNames().mayInclude("never.seen")).isTrue();
        assertThat(usageAnalyzer.effect("never.seen")).isEqualTo(ChangeEffect.RESTART);
        assertThat(usageAnalyzer.needsRestart("never.seen")).isFalse();
        read("known", ConfigReadTracker.SEVERAL);
        assertThat(usageAnalyzer.effect("known")).isEqualTo(ChangeEffect.LIVE);
    }

    private void read(String name, int times) {
        for (int i = 0; i < times; i++) {
            assertThat(config.getOptionalValue(name, String.class)).isEmpty();
        }
    }
}
