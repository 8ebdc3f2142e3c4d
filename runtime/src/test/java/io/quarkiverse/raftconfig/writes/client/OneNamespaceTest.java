package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.properties.name.DeclaredNames;
import io.quarkiverse.raftconfig.properties.name.Embedding;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.OpenedSettings;
import io.quarkiverse.raftconfig.properties.name.RestrictedNames;
import io.quarkiverse.raftconfig.writes.call.CallingThread;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;

/** What a name without a profile means in the Java API of an embedded store. */
class OneNamespaceTest {
    private static final CallingThread ANY = new AnyThread();
    private static final String SETTING = "quarkus.datasource.jdbc.url";

    private final ConfigStore store = storeOf("shop", new Embedding(true, "shop"));

    @Test
    void aNameMeansTheOwnPropertyWhileThereIsOne() {
        // given a name in both layers, and one that is only shared
        store.apply(Changes.put(Map.of("a", "shared", "%shop.a", "own", "b", "shared")));

        // when they and a new one are written, then each keeps its readers
        store.apply(Changes.put(Map.of("a", "1", "b", "2", "c", "3")));
        assertThat(stored()).containsExactly("%shop.a=1", "a=shared", "b=2", "c=3");
        assertThat(store.get("a")).map(Property::value).contains("1");
        assertThat(store.list("a")).extracting(Property::value).containsExactly("1");
        assertThat(store.history("a")).hasSize(2);

        // when the own one is removed, then the name means the shared one
        store.delete("a");
        assertThat(store.get("a")).map(Property::value).contains("shared");
    }

    @Test
    void aConditionIsAboutTheSameProperty() {
        store.apply(Changes.put(Map.of("a", "shared", "%shop.a", "own")));

        store.apply(Changes.none().put("a", "1", Expectation.value("own")));

        assertThat(stored()).containsExactly("%shop.a=1", "a=shared");
    }

    @Test
    void aListStaysInItsLayerInBothForms() {
        store.apply(Changes.put(Map.of("tags", "shared", "%shop.tags[0]", "a")));

        store.put("tags[1]", "b");
        assertThat(stored()).containsExactly("%shop.tags[0]=a", "%shop.tags[1]=b", "tags=shared");

        store.put("tags", "x,y");
        assertThat(stored()).containsExactly("%shop.tags=x,y", "tags=shared");
    }

    @Test
    void aRepeatedRemovalLeavesTheSharedValue() {
        store.apply(Changes.put(Map.of("a", "shared", "%shop.a", "own")));
        WriteOptions once = WriteOptions.DEFAULTS.withIdempotencyKey("once");

        assertThat(store.delete("a", once)).isTrue();
        assertThat(store.delete("a", once)).isTrue();

        assertThat(stored()).containsExactly("a=shared");
    }

    @Test
    void aNameMeansAnOwnPropertyThatIsOnlyPlanned() {
        WriteOptions later = WriteOptions.DEFAULTS.withAt(Instant.parse("2999-01-01T00:00:00Z"));
        store.put("%shop.a", "later", later);
        store.put("%shop.b", "later", later);

        store.put("a", "now");
        store.cancelPlanned("b");

        assertThat(stored()).containsExactly("%shop.a=now");
        assertThat(store.planned("")).isEmpty();
    }

    @Test
    void anOpenedSettingNeedsNoName() {
        assertThat(store.put(SETTING, "jdbc:h2:mem:a").name()).isEqualTo("%shop." + SETTING);
        assertThat(storeOf(null, new Embedding(true, null)).put(SETTING, "jdbc:h2:mem:a").name()).isEqualTo(SETTING);
    }

    @Test
    void aSettingFromBeforeTheNameStaysWhereItIs() {
        store.apply(Changes.put(Map.of(SETTING, "jdbc:h2:mem:a", "%shop." + SETTING, "jdbc:h2:mem:b")));
        store.delete(SETTING);

        store.put(SETTING, "jdbc:h2:mem:c");

        assertThat(stored()).containsExactly(SETTING + "=jdbc:h2:mem:c");
    }

    @Test
    void theListsOfTheApplicationHoldForItsSettingsInEachLayer() {
        NameRules names = rulesOf("shop", new Embedding(true, "shop"), List.of("%shop.quarkus.datasource.*", "%shop.a"));

        assertThat(List.of(SETTING, "%prod." + SETTING)).allMatch(names::needsApproval).allMatch(names::isTriedFirst);
        assertThat(names.needsApproval("a")).isFalse();
    }

    @Test
    void aFollowerThatServesOthersAlsoKeepsTheSettingsFromThem() {
        NameRules ofFollower = rulesOf(null, Embedding.NONE, List.of());

        assertThat(ofFollower.isSettingOfEmbedding("quarkus.datasource.password")).isTrue();
        assertThat(List.of("%orders." + SETTING, "quarkus.log.level", "a")).noneMatch(ofFollower::isSettingOfEmbedding);
    }

    @Test
    void inAStoreForOthersEachNameMeansItself() {
        ConfigStore shared = storeOf("shop", Embedding.NONE);
        shared.put("%shop.a", "own");

        assertThat(shared.put("a", "shared").name()).isEqualTo("a");
        assertThatExceptionOfType(Refused.class).isThrownBy(() -> shared.put(SETTING, "jdbc:h2:mem:a"));
    }

    private List<String> stored() {
        return store.snapshot().properties().values().stream().map(it -> it.name() + "=" + it.value()).toList();
    }

    private static ConfigStore storeOf(@Nullable String application, Embedding embedding) {
        NameRules names = rulesOf(application, embedding, List.of());
        return new BlockingConfigStore(new ConfigClient(new InMemoryNode(), TestRules.of(WriteLimits.DEFAULTS, names), ANY, 10),
                ANY);
    }

    /** @param restricted the globs that need a trial and an approval */
    private static NameRules rulesOf(@Nullable String application, Embedding embedding, List<String> restricted) {
        RestrictedNames lists = RestrictedNames.of(List.of(), restricted);
        return new NameRules(null, NameRules.SECRET, lists, lists,
                new DeclaredNames(name -> false, name -> false, null, new OpenedSettings(application, SETTING::equals)),
                embedding);
    }
}
