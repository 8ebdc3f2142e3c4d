package io.quarkiverse.raftconfig.cli;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.quarkiverse.raftconfig.api.Page;
import io.quarkiverse.raftconfig.api.properties.PropertyPage;
import io.quarkiverse.raftconfig.api.properties.PropertyView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Received;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.report.OwnNames;
import io.quarkiverse.raftconfig.cli.report.ValueFormat;

/**
 * A name that no property has. It may be that of a list or map that is stored by element, or an element of one that is stored
 * as one value.
 *
 * @param prefix what the store has before the names that the user knows
 * @param page the stored properties whose names begin with {@link #whole}
 */
record AbsentName(String name, String prefix, Received<PropertyPage> page) {
    private static final Pattern LAST_INDEX = Pattern.compile("\\[\\d+]$");
    private static final Pattern FROM_INDEX = Pattern.compile("(?s)\\[\\d+].*");

    static AbsentName read(CommandContext context, String name, ReadOptions state) {
        Request request = state.addTo(context.request("GET", "properties").with("prefix", wholeOf(name)));
        return new AbsentName(name, context.stored(""),
                pagesIfAllowed(context, request, PropertyPage.class));
    }

    /** Empty if the user may not read them. */
    static <T extends Record & Page<?>> Received<T> pagesIfAllowed(CommandContext context, Request request, Class<T> type) {
        try {
            return context.readPages(request, type, Integer.MAX_VALUE);
        } catch (CommandFailure failure) {
            if (failure.is("forbidden") || failure.is("not-found")) {
                return new Received<>(Json.MISSING, type);
            }
            throw failure;
        }
    }

    /** Whether {@code name} is an element of {@code list}, or a part of one, such as {@code list[0].label}. */
    static boolean isOfList(String name, String list) {
        return name.startsWith(list) && FROM_INDEX.matcher(name.substring(list.length())).matches();
    }

    private static String wholeOf(String name) {
        return LAST_INDEX.matcher(name).replaceFirst("");
    }

    /** The name without its last index. */
    String whole() {
        return wholeOf(name);
    }

    boolean isElementOfOneValue() {
        return around().stream().anyMatch(it -> nameOf(it).equals(whole()));
    }

    /** Whether a stored name continues it, as an entry of a map or an element of a list does. */
    boolean hasParts() {
        return around().stream().map(this::nameOf).anyMatch(it -> it.startsWith(name + ".") || isOfList(it, name));
    }

    /** The names of its elements and their parts. */
    List<String> namesInList() {
        return elements().stream().map(this::nameOf).toList();
    }

    /** The list as a property with one value, and with its {@code elements}. Empty unless each element is one text. */
    Optional<Json> asOneValue() {
        List<PropertyView> elements = elements();
        if (elements.isEmpty() || !elements.stream().allMatch(it -> wholeOf(nameOf(it)).equals(name))) {
            return Optional.empty();
        }
        Json list = Json.EMPTY.with("name", prefix + name);
        String value = elements.stream().map(it -> ValueFormat.orEmpty(it.value()).replace("\\", "\\\\").replace(",", "\\,"))
                .collect(Collectors.joining(","));
        boolean isMasked = elements.stream().anyMatch(PropertyView::masked);
        List<Json> sent = page.jsonOf(around());
        Map<String, Json> byName = new HashMap<>();
        IntStream.range(0, sent.size()).forEach(i -> byName.put(around().get(i).name(), sent.get(i)));
        return Optional.of((isMasked ? list.with("masked", true) : list.with("value", value))
                .with("elements", elements.stream().map(it -> byName.get(it.name())).toList()));
    }

    private List<PropertyView> around() {
        return page.value().properties();
    }

    private List<PropertyView> elements() {
        return around().stream().filter(it -> isOfList(nameOf(it), name)).sorted(Comparator.comparing(this::indexOf)).toList();
    }

    private BigInteger indexOf(PropertyView element) {
        String stored = nameOf(element);
        return new BigInteger(stored.substring(name.length() + 1, stored.indexOf(']', name.length())));
    }

    private String nameOf(PropertyView property) {
        String stored = property.name();
        // Without --app, an embedded store also lists the own properties of its application.
        return name.startsWith("%") ? stored : OwnNames.withoutProfile(stored);
    }
}
