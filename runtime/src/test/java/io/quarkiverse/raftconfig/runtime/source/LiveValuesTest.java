package io.quarkiverse.raftconfig.runtime.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.LiveValue;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.TransactionCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.States;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.WithConverter;

/** When live values are read, and what they show then. */
class LiveValuesTest {
    private final ConfigState state = new ConfigState();
    private final List<String> conversions = new ArrayList<>();
    private long index;
    private SmallRyeConfig config = new SmallRyeConfigBuilder().build();

    @Test
    void aValueIsConvertedOnceForEachChangeOfWhatItWasReadFrom() {
        // given a value that the application's own expression makes of a replicated one, and another that stands above it
        LiveValues values = values(Map.of("price", "${base}", "base", "1"), Map.of("above", "2"));
        LiveValue<?> price = values.property("price", Counted.class, null);
        LiveValue<?> above = values.property("above", Counted.class, null);
        assertThat(conversions).containsExactly("1", "2");

        // when other properties change, and those behind the higher ordinal
        put(values, "base", "3");
        put(values, "other", "x");
        put(values, "other", "y");
        put(values, "above", "4");
        put(values, "above", "5");
        for (int read = 0; read < 100; read++) {
            price.get();
        }

        // then only a new name, which a list or map might have, makes anybody look again
        assertThat(price.get()).hasToString("3");
        assertThat(above.get()).hasToString("2");
        assertThat(conversions).containsExactlyInAnyOrder("1", "2", "3", "2", "3", "2", "3", "2");
        conversions.clear();
        put(values, "other", "z");
        put(values, "above", "6");
        assertThat(conversions).isEmpty();
        put(values, "base", "7");
        assertThat(conversions).containsExactly("7");
    }

    @Test
    void aWrongStateThatWasReplacedIsNotShownAnyMore() {
        // given a value of a state that is not what was committed
        LiveValues values = values(Map.of(), Map.of());
        put(values, "price", "13000");
        LiveValue<?> price = values.property("price", Integer.class, null);

        // when the right state of the same index takes its place
        ConfigState right = new ConfigState();
        right.apply(1, TransactionCodec.encode(new Transaction(new Transaction.Stamp(1, 10, 1000), "test", null, null,
                List.of(new Change("price", "1", Expectation.none())))));
        right.publish();
        state.replaceWith(right);
        values.update(States.seen(state)).join();

        // then the value is the right one
        assertThat(price.get()).isEqualTo(1);
    }

    @Test
    void newNamesAreSeenAfterAStateWithAnEarlierIndex() {
        // given a log that has come further than that of another cluster
        LiveValues values = values(Map.of(), Map.of());
        put(values, "weight", "1");
        put(values, "price", "2");

        // when the state of the other cluster takes the place of the present one, with another name
        ConfigState other = new ConfigState();
        other.apply(1, TransactionCodec.encode(new Transaction(new Transaction.Stamp(1, 10, 1000), "test", null, null,
                List.of(new Change("discount", "3", Expectation.none())))));
        other.publish();
        state.replaceWith(other);
        values.refreshNames(States.seen(state));

        // then the configuration lists it
        List<String> names = new ArrayList<>();
        config.getPropertyNames().forEach(names::add);
        assertThat(names).contains("discount").doesNotContain("price");
    }

    @Test
    void aValueThatCannotBeUsedLeavesTheLastGoodOne() {
        LiveValues values = values(Map.of("price", "1"), Map.of());
        LiveValue<?> price = values.property("price", Integer.class, null);
        assertThat(price.isStale()).isFalse();

        // when it does not convert
        List<String> logged = logged(() -> put(values, "price", "hunter2"));

        // then the application does not notice, unless it asks, and operators are told what happened without the value
        assertThat(price.get()).isEqualTo(1);
        assertThat(price.isStale()).isTrue();
        assertThat(logged).singleElement().asString().contains("price", "java.lang.Integer", "revision 1")
                .doesNotContain("hunter2");

        // and when it can be used again, it is
        put(values, "price", "5");
        assertThat(price.get()).isEqualTo(5);
        assertThat(price.isStale()).isFalse();
    }

    @Test
    void whoIsInjectedBeforeAChangeIsToldHasItsNamesToo() {
        // given a mapping with as many values as there are names
        put(null, "many.of.a", "1");
        LiveValues values = values(Map.of(), Map.of());
        LiveValue<?> many = values.mapping(Many.class, "many");

        // when another bean asks for the same, after a change that nobody was told of yet
        put(null, "many.of.b", "2");
        values.mapping(Many.class, "many");
        values.refreshNames(States.seen(state));
        values.update(States.seen(state)).join();

        // then the new name is not missed
        assertThat(((Many) many.get()).of()).isEqualTo(Map.of("a", "1", "b", "2"));
    }

    @Test
    void aConverterMayThrowWhatItLikes() {
        // given two values, of which one has a converter that ends in an error
        LiveValues values = values(Map.of("broken", "1", "price", "1"), Map.of());
        LiveValue<?> broken = values.property("broken", Counted.class, null);
        LiveValue<?> price = values.property("price", Integer.class, null);

        // when both change
        put(null, "broken", "error");
        put(values, "price", "2");

        // then the one is stale, and the other is not
        assertThat(broken.isStale()).isTrue();
        assertThat(price.get()).isEqualTo(2);
    }

    @Test
    void thereIsNothingToBeginWithWithoutAValue() {
        LiveValues values = values(Map.of(), Map.of());
        assertThatThrownBy(() -> values.property("price", Integer.class, null)).isInstanceOf(NoSuchElementException.class);
        assertThat(values.property("price", Integer.class, "7").get()).isEqualTo(7);
    }

    @Test
    void allThatAMappingHoldsIsOfOneRevision() {
        // given a mapping whose first property is converted so slowly that the second changes meanwhile
        put(null, "pair.first", "1");
        put(null, "pair.second", "1");
        LiveValues values = values(Map.of(), Map.of());
        LiveValue<?> pair = values.mapping(Pair.class, "pair");
        Slow.meanwhile = () -> {
            Slow.meanwhile = () -> {
            };
            put(null, "pair.second", "3");
        };

        // when it is read after a change
        put(values, "pair.first", "2");

        // then it shows that change and nothing later, which it shows next
        assertThat(((Pair) pair.get()).first()).isEqualTo("2");
        assertThat(((Pair) pair.get()).second()).isEqualTo(1);
        values.update(States.seen(state)).join();
        assertThat(((Pair) pair.get()).second()).isEqualTo(3);
    }

    /** SmallRye Config chooses between {@code hosts=x,y} and {@code hosts[0]=x} by ordinal. */
    @Test
    void aListOfHigherOrdinalWinsInEveryForm() throws Exception {
        // given a list in the application's YAML, and another one that is replicated
        Map<String, String> yaml = Map.of("shop.hosts[0]", "a", "shop.hosts[1]", "b", "shop.hosts[2]", "c");
        put(null, "shop.hosts", "x,y");
        LiveValues values = values(yaml, Map.of());

        // then the application has the replicated one, whatever way it asks
        Type list = Hosts.class.getDeclaredMethod("hosts").getGenericReturnType();
        assertThat(values.property("shop.hosts", list, null).get()).isEqualTo(List.of("x", "y"));
        assertThat(((Hosts) values.mapping(Hosts.class, "shop").get()).hosts()).containsExactly("x", "y");

        // and that of the environment, if there is one
        LiveValues replica = values(yaml, Map.of("shop.hosts", "e"));
        assertThat(replica.property("shop.hosts", list, null).get()).isEqualTo(List.of("e"));
        assertThat(((Hosts) replica.mapping(Hosts.class, "shop").get()).hosts()).containsExactly("e");
    }

    @Test
    void aMappingThatBreaksItsRulesIsNotSwapped() {
        put(null, "pair.first", "1");
        put(null, "pair.second", "1");
        LiveValues values = values(Map.of(), Map.of());
        LiveValue<?> pair = values.mapping(Pair.class, "pair");

        put(values, "pair.second", "13");

        assertThat(((Pair) pair.get()).second()).isEqualTo(1);
        assertThat(pair.isStale()).isTrue();
    }

    /** @param values null if they are not told */
    private void put(@Nullable LiveValues values, String name, String value) {
        index++;
        Transaction transaction = new Transaction(new Transaction.Stamp(index, 10, 1000), "test", null, null,
                List.of(new Change(name, value, Expectation.none())));
        state.apply(index, TransactionCodec.encode(transaction));
        state.publish();
        if (values != null) {
            values.refreshNames(States.seen(state));
            values.update(States.seen(state)).join();
        }
    }

    private LiveValues values(Map<String, String> lower, Map<String, String> higher) {
        RaftConfigSource source = new RaftConfigSource(States.seenIn(state), name -> false, name -> false,
                new CollectionSyntax(name -> false, name -> false, name -> false), 270, true,
                Runnable::run);
        config = new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withConverter(Counted.class, 100, text -> {
                    if (text.equals("error")) {
                        throw new AssertionError("told by the test");
                    }
                    conversions.add(text);
                    return new Counted(text);
                })
                .withSources(new PropertiesConfigSource(lower, "lower", 250), new PropertiesConfigSource(higher, "higher", 300))
                .withSources(source)
                .build();
        return new LiveValues(source, States.seenIn(state), config, ConfigBuilderSettings.PLAIN,
                LiveValuesTest.class.getClassLoader(),
                NO_THIRTEEN);
    }

    private static List<String> logged(Runnable task) {
        List<String> messages = new ArrayList<>();
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord entry) {
                messages.add(entry.getMessage() + " " + entry.getThrown());
            }

            @Override
            public void flush() {
            }

            @Override
            public void close() {
            }
        };
        Logger logger = Logger.getLogger("io.quarkiverse.raftconfig");
        logger.addHandler(handler);
        try {
            task.run();
        } finally {
            logger.removeHandler(handler);
        }
        return messages;
    }

    /** Notes that it was made. */
    record Counted(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    /** Without the annotation, or the build would take it for settings of the extension. */
    interface Pair {
        @WithConverter(Slow.class)
        String first();

        int second();
    }

    /** As {@link Pair}. */
    interface Hosts {
        List<String> hosts();
    }

    /** As {@link Pair}. */
    interface Many {
        Map<String, String> of();
    }

    /** Lets others have their way. */
    public static final class Slow implements Converter<String> {
        private static final long serialVersionUID = 1L;

        static Runnable meanwhile = () -> {
        };

        @Override
        public String convert(String value) {
            meanwhile.run();
            return value;
        }
    }

    /** In place of Bean Validation. The last argument of its one method is the mapping, on Quarkus 3 and 4. */
    @SuppressWarnings("ReferenceEquality")
    private static final ConfigValidator NO_THIRTEEN = (ConfigValidator) Proxy.newProxyInstance(
            LiveValuesTest.class.getClassLoader(), new Class<?>[] { ConfigValidator.class }, (self, method, arguments) -> {
                if (method.getName().equals("equals")) {
                    return self == arguments[0];
                } else if (arguments[arguments.length - 1] instanceof Pair pair && pair.second() == 13) {
                    throw new ConfigValidationException(
                            new ConfigValidationException.Problem[] { new ConfigValidationException.Problem("unlucky") });
                }
                return null;
            });
}
