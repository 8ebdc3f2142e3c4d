package io.quarkiverse.raftconfig.openfeature;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** The operators of JsonLogic that read the data: {@code var}, {@code missing} and {@code missing_some}. */
final class VariableOperators {

    private static final Pattern INDEX = Pattern.compile("0|[1-9]\\d{0,8}");

    private VariableOperators() {
    }

    /** @param path the names of nested attributes, with dots between them; null or empty for all of {@code data} */
    static @Nullable Object read(@Nullable Object data, @Nullable Object path, @Nullable Object fallback) {
        if (path == null || path.equals("")) {
            return data;
        }
        Object value = data;
        for (String name : JavaScriptCoercion.text(path).split("\\.", -1)) {
            switch (value) {
                case Map<?, ?> map when map.containsKey(name) -> value = map.get(name);
                case List<?> list when name.equals("length") || isIndex(name, list.size()) ->
                    value = name.equals("length") ? (Object) (double) list.size() : list.get(Integer.parseInt(name));
                case String text when name.equals("length") || isIndex(name, text.length()) ->
                    value = name.equals("length") ? (Object) (double) text.length()
                            : String.valueOf(text.charAt(Integer.parseInt(name)));
                case null, default -> {
                    return fallback;
                }
            }
        }
        return value;
    }

    private static boolean isIndex(String name, int size) {
        return INDEX.matcher(name).matches() && Integer.parseInt(name) < size;
    }

    /** @param arguments paths, or a list of them */
    static List<@Nullable Object> missing(@Nullable Object data, List<?> arguments) {
        List<@Nullable Object> missing = new ArrayList<>();
        for (Object path : !arguments.isEmpty() && arguments.getFirst() instanceof List<?> paths ? paths : arguments) {
            Object value = read(data, path, null);
            if (value == null || value.equals("")) {
                missing.add(path);
            }
        }
        return missing;
    }

    /** Empty if at least {@code needed} of {@code paths} have a value. */
    static List<@Nullable Object> missingSome(@Nullable Object data, double needed, @Nullable Object paths) {
        List<?> all = paths instanceof List<?> list ? list : List.of();
        List<@Nullable Object> missing = missing(data, all);
        return all.size() - missing.size() >= needed ? new ArrayList<>() : missing;
    }
}
