package io.quarkiverse.raftconfig.runtime.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.StateDecrypter;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.properties.state.TrialOverlay;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** What an application sees while it tries values, and after that. */
class TrialOverlayTest {
    private final ConfigState state = new ConfigState();
    private final TrialOverlay tried = new TrialOverlay();
    private final StateDecrypter decrypter = new StateDecrypter(encrypted -> null);
    private long index;
    private final RaftConfigSource source = new RaftConfigSource(this::seen, name -> false, name -> false,
            new CollectionSyntax(name -> name.endsWith("map"), "mapped.map"::equals, name -> false), 270, true, Runnable::run);
    private final SmallRyeConfig config = new SmallRyeConfigBuilder().addDefaultInterceptors()
            .withSources(new PropertiesConfigSource(Map.of("price", "0"), "file", 250))
            .withSources(source, source.lastValues()).build();
    private final LiveValues values = new LiveValues(source, this::seen, config, ConfigBuilderSettings.PLAIN,
            getClass().getClassLoader(),
            ConfigValidator.EMPTY);
    private final LiveValue<?> price = values.property("price", Integer.class, null);
    private final LiveValue<?> shop = values.mapping(Shop.class, "");

    /** As the application declares it. */
    public interface Shop {
        int price();

        List<String> tags();

        Map<String, String> map();
    }

    private StateWithTrial seen() {
        if (index == 0) {
            write(put("price", "1"), put("tags[0]", "a"), put("tags[1]", "b"), put("map.x", "1"));
        }
        return tried.of(decrypter.of(state.published()));
    }

    private void write(Change... changes) {
        index++;
        state.apply(index, TransactionCodec.encode(
                new Transaction(new Transaction.Stamp(index, 10, 1000), "test", null, null, List.of(changes))));
        state.publish();
    }

    private static Change put(String name, @Nullable String value) {
        return new Change(name, value, Expectation.none());
    }

    private void begin(Change... changes) {
        tried.begin(List.of(changes), state.published().revision(), decrypter.of(state.published()));
        follow();
    }

    private void end() {
        tried.end(decrypter.of(state.published()));
        follow();
    }

    private void follow() {
        values.refreshNames(seen());
        values.update(seen()).join();
    }

    private String shown() {
        Shop mapping = (Shop) shop.get();
        return price.get() + " " + config.getValue("price", Integer.class) + " " + mapping.price() + " " + mapping.tags() + " "
                + mapping.map();
    }

    @Test
    void everythingShowsTriedValuesAndForgetsThem() {
        assertThat(shown()).isEqualTo("1 1 1 [a, b] {x=1}");
        assertThat(seen()).isSameAs(seen());

        // when values are tried, also in another form of a list, and removed
        begin(put("price", "2"), put("tags", "c"), put("map.x", null), put("map.y", "2"));
        assertThat(shown()).isEqualTo("2 2 2 [c] {y=2}");

        // then other writes don't end that, and the end does
        write(put("other", "1"));
        follow();
        assertThat(shown()).isEqualTo("2 2 2 [c] {y=2}");
        end();
        assertThat(shown()).isEqualTo("1 1 1 [a, b] {x=1}");

        // and later writes are visible
        write(put("price", "3"));
        follow();
        assertThat(shown()).isEqualTo("3 3 3 [a, b] {x=1}");
    }

    @Test
    void aWriteOfTheSamePropertyOrListWins() {
        for (Change write : List.of(put("price", "4"), put("tags[1]", "z"), put("map.y", "3"), put("tags", "w"))) {
            String before = shown();
            begin(put("price", "2"), put("tags[0]", "c"), put("map.y", "2"));
            assertThat(shown()).isNotEqualTo(before);
            write(write);
            follow();
            assertThat(seen().properties()).as("%s", write).isEqualTo(state.published().properties());
            assertThat(price.get()).isEqualTo(config.getValue("price", Integer.class));
        }
    }

    @Test
    void keysWithBracketsInQuotesAreNotElementsOfOneList() {
        // given a trial of one key
        begin(put("paths.\"/a[1]\"", "tried"));

        // when somebody writes other keys that begin alike
        write(put("paths.\"/a[2]\"", "x"), put("paths.\"/a.b\"", "y"));

        // then the trial goes on
        assertThat(config.getValue("paths.\"/a[1]\"", String.class)).isEqualTo("tried");
    }

    @Test
    void aValueThatCanNotBeReadMakesALiveValueStale() {
        begin(put("price", "many"));
        assertThat(price.get()).isEqualTo(1);
        assertThat(values.rejections().count()).isEqualTo(2);
        end();
        assertThat(values.rejections().count()).isZero();
    }
}
