package io.quarkiverse.raftconfig.it.combinations;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * One write, with an option of each dimension. To add a dimension, add an enum and a component here, let {@link Request} send
 * it, and add its rules to the table in {@link CombinationsTest}.
 */
record Combination(Name name, Operation operation, Timing timing, Safeguard safeguard, Api api, Through through,
        Attempts attempts, Value value, Pipeline pipeline) {

    enum Name {
        PLAIN("shop.limit"),
        SECRET("shop.password"),
        /** Secret only because an earlier write had {@code secret=true}. */
        MARKED("shop.pin"),
        LIST_ELEMENT("shop.sizes[1]"),
        WITH_PROFILE("%prod.shop.fee"),
        /** Lists of names, and the prefixes of followers, have only another name of this setting. */
        OF_REST_CLIENT("quarkus.rest-client.bank.read-timeout"),
        /** Only the application {@code orders} has this setting. The members store it because of {@code followers.settings}. */
        OWN_OF_FOLLOWER("%orders.quarkus.datasource.jdbc.max-size");

        final String written;

        Name(String written) {
            this.written = written;
        }

        /** The name by which applications read it. */
        String read() {
            return written.replaceFirst("^%\\w+\\.", "");
        }

        boolean isSecret() {
            return this == SECRET || this == MARKED;
        }

        boolean isReadOn(String node) {
            return this != OWN_OF_FOLLOWER || node.startsWith("orders");
        }
    }

    enum Operation {
        PUT,
        REMOVE,
        /** It also removes a property that does not exist. */
        PATCH,
        IMPORT,
        ROLLBACK
    }

    enum Timing {
        NOW,
        AT_A_TIME,
        AFTER_A_DURATION,
        WITH_AN_END,
        AT_A_TIME_WITH_AN_END;

        boolean beginsLater() {
            return this != NOW && this != WITH_AN_END;
        }

        boolean ends() {
            return this == WITH_AN_END || this == AT_A_TIME_WITH_AN_END;
        }
    }

    enum Safeguard {
        DIRECT,
        /** The name is in {@code names.approval}. */
        APPROVED,
        /** The name is in {@code names.trial}, and the write asks for a trial. */
        TRIED
    }

    enum Api {
        JAVA,
        HTTP
    }

    enum Through {
        MEMBER,
        FOLLOWER
    }

    enum Attempts {
        /** Without an idempotency key. */
        ONCE,
        /** With a key, and again after each step. */
        RETRIED
    }

    /** Whether the second application, which declares a number, can use the new value. */
    enum Value {
        USABLE("2222222"),
        UNUSABLE("plenty");

        final String text;

        Value(String text) {
            this.text = text;
        }
    }

    /** The parameters of an import. Somebody else has written the old value. */
    enum Pipeline {
        NONE(Map.of()),
        /** All that don't prevent this change. The prefix is added to them. */
        GUARDED(Map.of("mode", "replace", "maxRemovals", "0", "unused", "reject", "logLevels", "keep", "source", "git",
                "commit", "abc", "drift", "overwrite")),
        REJECTS_DRIFT(Map.of("source", "git")),
        KEEPS_DRIFT(Map.of("source", "git", "drift", "keep")),
        KEEPS_SECRETS(Map.of("secrets", "missing"));

        @SuppressWarnings("ImmutableEnumChecker")
        final Map<String, String> parameters;

        Pipeline(Map<String, String> parameters) {
            this.parameters = parameters;
        }
    }

    /** Whether it is an import that must leave the old value, and succeed. */
    boolean keepsOldValue() {
        return pipeline == Pipeline.KEEPS_DRIFT || (pipeline == Pipeline.KEEPS_SECRETS && name.isSecret());
    }

    static final String OLD_VALUE = "1111111";

    /** Null for a removal. */
    @Nullable
    String newValue() {
        return operation == Operation.REMOVE ? null : value.text;
    }

    /**
     * The Java API has neither imports nor durations, and a removal has no value. A marked secret differs from other
     * secrets only in how it is recognized.
     */
    private boolean exists() {
        return !(api == Api.JAVA && (operation == Operation.IMPORT || timing == Timing.AFTER_A_DURATION))
                && !(operation == Operation.REMOVE && value == Value.UNUSABLE)
                && (pipeline == Pipeline.NONE || (operation == Operation.IMPORT && timing == Timing.NOW))
                && (name != Name.MARKED || value == Value.USABLE);
    }

    /** The whole product, always in the same order. */
    static List<Combination> all() {
        List<List<Object>> rows = List.of(List.of());
        for (RecordComponent dimension : Combination.class.getRecordComponents()) {
            rows = rows.stream().flatMap(row -> Stream.of(dimension.getType().getEnumConstants())
                    .map(option -> Stream.<Object> concat(row.stream(), Stream.of(option)).toList())).toList();
        }
        return rows.stream().map(Combination::of).filter(Combination::exists).toList();
    }

    private static Combination of(List<Object> options) {
        try {
            return (Combination) Combination.class.getDeclaredConstructors()[0].newInstance(options.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** One of each dimension. */
    List<Object> options() {
        List<Object> options = new ArrayList<>();
        try {
            for (RecordComponent dimension : Combination.class.getRecordComponents()) {
                options.add(dimension.getAccessor().invoke(this));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        return options;
    }

    @Override
    public String toString() {
        return options().stream().map(Object::toString).collect(Collectors.joining(" "));
    }
}
