package io.quarkiverse.raftconfig.cli.client;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.JsonRecords;

/**
 * A response as its record, and as the store has sent it. The JSON also has the fields that only a later store knows, so
 * {@code --json} prints that. The methods that leave out entries of a list do so in both.
 */
public final class Received<T extends Record> {
    private final Json json;
    private final Class<T> type;
    private final T value;
    /** For each list in {@link #value}, that in {@link #json}. */
    private final IdentityHashMap<List<?>, List<?>> sources = new IdentityHashMap<>();

    public Received(Json json, Class<T> type) {
        this.json = json;
        this.type = type;
        this.value = JsonRecords.read(json.tree(), type, sources::put);
    }

    public T value() {
        return value;
    }

    public Json json() {
        return json;
    }

    /** @param list one of {@link #value} */
    public List<Json> jsonOf(List<?> list) {
        return sources.getOrDefault(list, List.of()).stream().map(Json::new).toList();
    }

    /** @param list one of {@link #value} */
    public Received<T> with(List<?> list, List<Json> entries) {
        IdentityHashMap<List<?>, List<Json>> replacements = new IdentityHashMap<>();
        replacements.put(sources.get(list), entries);
        return replacing(replacements);
    }

    public Received<T> first(Function<T, List<?>> list, int count) {
        List<?> all = list.apply(value);
        return with(all, jsonOf(all).stream().limit(Math.max(count, 0)).toList());
    }

    public <E> Received<T> keeping(Function<T, List<E>> list, Predicate<E> isKept) {
        return keepingInEach(List.of(list.apply(value)), isKept);
    }

    /** @param lists of {@link #value} */
    public <E> Received<T> keepingInEach(List<List<E>> lists, Predicate<E> isKept) {
        IdentityHashMap<List<?>, List<Json>> replacements = new IdentityHashMap<>();
        for (List<E> list : lists) {
            List<Json> entries = jsonOf(list);
            List<Json> kept = IntStream.range(0, entries.size()).filter(i -> isKept.test(list.get(i))).mapToObj(entries::get)
                    .toList();
            if (kept.size() < entries.size()) {
                replacements.put(sources.get(list), kept);
            }
        }
        return replacements.isEmpty() ? this : replacing(replacements);
    }

    private Received<T> replacing(IdentityHashMap<List<?>, List<Json>> replacements) {
        return new Received<>(new Json(replaced(json.tree(), replacements)), type);
    }

    private static @Nullable Object replaced(@Nullable Object tree, IdentityHashMap<List<?>, List<Json>> replacements) {
        if (tree instanceof Map<?, ?> fields) {
            Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
            fields.forEach((name, field) -> copy.put(name, replaced(field, replacements)));
            return copy;
        } else if (tree instanceof List<?> elements) {
            List<Json> others = replacements.get(elements);
            return others != null ? others.stream().map(Json::tree).toList()
                    : elements.stream().map(it -> replaced(it, replacements)).toList();
        }
        return tree;
    }
}
