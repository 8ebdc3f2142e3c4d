package io.quarkiverse.raftconfig.runtime.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.States;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.FallbackConfigSourceInterceptor;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.RelocateConfigSourceInterceptor;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** What stands in front of a replicated list, whatever form it is in: it has to be what the application gets. */
class OverrideResolverTest {
    private final ConfigState state = new ConfigState();
    private long index;

    @Test
    void aListOfTheEnvironmentStandsInFrontOfEachElement() {
        assertThat(winners(Map.of(), Map.of("LOOK_TAGS", "e1,e2"), "look.tags[0]", "look.tags[1]"))
                .containsExactly("look.tags of EnvConfigSource", "look.tags of EnvConfigSource");
    }

    @Test
    void anElementOfTheEnvironmentStandsInFrontOfAWholeList() {
        assertThat(winners(Map.of("look.tags[0]", "file"), Map.of("LOOK_TAGS_0_", "e1"), "look.tags"))
                .containsExactly("look.tags[0] of EnvConfigSource");
    }

    @Test
    void aMapInOneTextStandsInFrontOfEachElementUntilQuarkus4() {
        assertThat(winners(Map.of("map", "x=1"), Map.of(), "map.x")).containsExactly(QuarkusCompat.CURRENT.prefersWholeMaps()
                ? "map of PropertiesConfigSource[source=file]"
                : "map.x of raft-config");
        assertThat(winners(Map.of("map.x", "1"), Map.of(), "map")).containsExactly("map of raft-config");
    }

    @Test
    void whatTheFileHasStandsInFrontOfNothing() {
        assertThat(winners(Map.of("look.tags", "x,y"), Map.of(), "look.tags[0]"))
                .containsExactly("look.tags[0] of raft-config");
        assertThat(winners(Map.of("look.ids[0]", "x", "look.ids[1]", "y"), Map.of(), "look.ids"))
                .containsExactly("look.ids of raft-config");
    }

    @Test
    void theLaterFormStandsInFrontOfTheOther() {
        assertThat(winners(Map.of(), Map.of(), "look.tags[0]", "look.tags"))
                .containsExactly("look.tags of raft-config", "look.tags of raft-config");
        assertThat(winners(Map.of(), Map.of(), "look.ids", "look.ids[0]"))
                .containsExactly("look.ids[0] of raft-config", "look.ids[0] of raft-config");
    }

    @Test
    void anElementStandsInFrontOfNoSingleValue() {
        assertThat(winners(Map.of(), Map.of(), "single", "single[0]"))
                .containsExactly("single of raft-config", "single[0] of raft-config");
    }

    @Test
    void anotherSourceOfTheSameOrdinalIsATie() {
        // given sources of which some have what is replicated, and one lists no names, as that of Vault
        write("shop.a", "shop.b");
        ConfigSource vault = new PropertiesConfigSource(Map.of("shop.b", "secret"), "vault", 270) {
            private static final long serialVersionUID = 1L;

            @Override
            public Set<String> getPropertyNames() {
                return Set.of();
            }
        };
        ConfigSource file = new PropertiesConfigSource(Map.of("shop.a", "x"), "file", 260);
        ConfigSource other = new PropertiesConfigSource(Map.of("shop.c", "x"), "other", 270);

        // then the one of the same ordinal is named, with the property
        assertThat(overrideResolver(file, other, vault).tie())
                .isEqualTo(new OverrideResolver.Winner("shop.b", vault.getName(), 270));
        assertThat(overrideResolver(file, other).tie()).isNull();
    }

    @Test
    void aValueThatAnInterceptorRenamesKeepsItsName() {
        // given two names that stand for each other, as in the extension for messaging
        write("mp.topic");

        // then the stored one is not overridden by the other, whichever the application asks for
        assertThat(overrideResolver().winner("mp.topic", "mp.topic").name()).isEqualTo("mp.topic");
        assertThat(overrideResolver().winner("mp.topic", "quarkus.topic").name()).isEqualTo("mp.topic");

        // but it is overridden by the name that a higher source really has
        for (String name : List.of("mp.topic", "quarkus.topic")) {
            ConfigSource higher = new PropertiesConfigSource(Map.of(name, "x"), "higher", 300);
            assertThat(overrideResolver(higher).winner("mp.topic", "mp.topic"))
                    .isEqualTo(new OverrideResolver.Winner(name, higher.getName(), 300));
        }

        // and by the preferred name, once that is stored
        write("quarkus.topic");
        assertThat(overrideResolver().winner("mp.topic", "mp.topic").name()).isEqualTo("quarkus.topic");
    }

    @Test
    void aRenamedValueKeepsItsProfile() {
        write("mp.topic", "%prod.mp.topic");

        assertThat(overrideResolver().winner("%prod.mp.topic", "mp.topic").name()).isEqualTo("%prod.mp.topic");
    }

    /** Of each name, once all are written in this order. */
    private List<String> winners(Map<String, String> file, Map<String, String> environment, String... names) {
        write(names);
        OverrideResolver overrideResolver = overrideResolver(new PropertiesConfigSource(file, "file", 250),
                new EnvConfigSource(environment, 300));
        return Stream.of(names).map(name -> overrideResolver.winner(name, name)).map(it -> it.name() + " of " + it.source())
                .toList();
    }

    private void write(String... names) {
        for (String name : names) {
            index++;
            state.apply(index,
                    TransactionCodec.encode(new Transaction(new Transaction.Stamp(index, 10, 1000), "test", null, null,
                            List.of(new Change(name, "v", Expectation.none())))));
        }
        state.publish();
    }

    private OverrideResolver overrideResolver(ConfigSource... others) {
        RaftConfigSource source = new RaftConfigSource(States.seenIn(state), name -> false, name -> false,
                new CollectionSyntax("map"::equals, name -> false, "single"::equals), 270, true,
                Runnable::run);
        SmallRyeConfig config = new SmallRyeConfigBuilder()
                .addDefaultInterceptors().withProfile("prod")
                .withInterceptors(new RelocateConfigSourceInterceptor(Map.of("mp.topic", "quarkus.topic")),
                        new FallbackConfigSourceInterceptor(Map.of("quarkus.topic", "mp.topic")))
                .withSources(others)
                .withSources(source, source.lastValues())
                .build();
        return new OverrideResolver(config, source);
    }
}
