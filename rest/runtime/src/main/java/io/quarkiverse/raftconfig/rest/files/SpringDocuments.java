package io.quarkiverse.raftconfig.rest.files;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;

/**
 * The documents of one file. In a file of Spring Boot, a document can be for some profiles only. Its values must not reach the
 * others, and a later document overrides them (docs/design/imports.md).
 */
final class SpringDocuments {
    private static final Pattern PROFILES = Pattern.compile("spring\\.config\\.activate\\.on[-_]?profile(\\[\\d+])?");
    private static final Pattern PROFILES_BEFORE_2_4 = Pattern.compile("spring\\.profiles(\\[\\d+])?");
    private static final String CONDITION = "spring.config.activate.";
    private static final Pattern OR = Pattern.compile("[,|]");
    private static final Pattern PROFILE = Pattern.compile("[\\w-]{1," + PropertyName.BYTES_MAX + "}");
    /** Each name of a document is repeated for each of its profiles. */
    private static final int PROFILES_MAX = 100;

    /** The names that a later document can override: by {@link #setting}, then by profile. */
    private final Map<String, Map<String, List<String>>> overridable = new HashMap<>();

    /**
     * @param profiles empty for all
     * @param yieldsToLater false for Spring Boot before 2.4, where a document for a profile wins wherever it is
     */
    private record Condition(Set<String> profiles, boolean yieldsToLater) {
    }

    /**
     * Reads the next document.
     *
     * @param add gets its values, with the profiles of the document in their names
     * @param remove gets the names from earlier documents that this one overrides
     * @return whether it has values for all profiles
     * @throws Problem if names with a profile can't express its condition
     */
    boolean read(Map<String, @Nullable String> document, BiConsumer<String, @Nullable String> add, Consumer<String> remove,
            FileLimits limits) {
        Condition condition = removeCondition(document);
        document.forEach((name, value) -> {
            if (value != null) {
                removeOverridden(name, condition.profiles(), remove);
            }
        });
        if (condition.profiles().isEmpty()) {
            document.forEach(add);
            return !document.isEmpty();
        }
        Map<String, @Nullable String> withOwnProfile = removeWithOwnProfile(document, condition.profiles(), limits);
        condition.profiles().forEach(profile -> document.forEach((name, value) -> {
            String withProfile = ParsedName.withProfile(profile, name);
            add.accept(withProfile, value);
            if (condition.yieldsToLater() && !withOwnProfile.containsKey(withProfile)) {
                overridable.computeIfAbsent(setting(name), it -> new HashMap<>())
                        .computeIfAbsent(profile, it -> new ArrayList<>()).add(withProfile);
            }
        }));
        // They come last, because a name with a profile overrides the one without.
        withOwnProfile.forEach(add);
        return false;
    }

    private void removeOverridden(String name, Set<String> profiles, Consumer<String> remove) {
        Map<String, List<String>> earlier = overridable.isEmpty() ? null : overridable.get(setting(name));
        if (earlier != null) {
            List.copyOf(profiles.isEmpty() ? earlier.keySet() : profiles).stream().map(earlier::remove)
                    .filter(Objects::nonNull).flatMap(List::stream).forEach(remove);
        }
    }

    /** Such as {@code %dev.a} in a document for {@code dev}. No name can express that two profiles must be active. */
    private static Map<String, @Nullable String> removeWithOwnProfile(Map<String, @Nullable String> document,
            Set<String> profiles, FileLimits limits) {
        Map<String, @Nullable String> found = new LinkedHashMap<>();
        document.forEach((name, value) -> {
            String own = ParsedName.of(name).profile();
            if (own != null) {
                if (!OR.splitAsStream(own).map(String::strip).allMatch(profiles::contains)) {
                    throw Problem.invalid(RequestChecks.printable(name),
                            "has a profile that its document does not have. Move it to a document without a condition");
                }
                OR.splitAsStream(own).forEach(it -> {
                    limits.countNode();
                    found.put(ParsedName.withProfile(it.strip(), ParsedName.of(name).withoutProfile()), value);
                });
            }
        });
        document.keySet().removeIf(it -> ParsedName.of(it).profile() != null);
        return found;
    }

    /** Spring overrides a list as a whole. */
    private static String setting(String name) {
        List<String> lists = ParsedName.of(name).listsAround();
        return lists.isEmpty() ? name : lists.getFirst();
    }

    private static Condition removeCondition(Map<String, @Nullable String> document) {
        Set<String> profiles = new LinkedHashSet<>();
        boolean yieldsToLater = false;
        for (Iterator<Map.Entry<String, @Nullable String>> all = document.entrySet().iterator(); all.hasNext();) {
            Map.Entry<String, @Nullable String> entry = all.next();
            String name = entry.getKey();
            String value = entry.getValue();
            if (value == null || value.isBlank() || !name.regionMatches(true, 0, "spring.", 0, "spring.".length())) {
                continue;
            }
            String bare = ParsedName.of(name).bare();
            if (PROFILES.matcher(bare).matches() || PROFILES_BEFORE_2_4.matcher(bare).matches()) {
                String[] listed = OR.split(value, PROFILES_MAX + 1);
                if (profiles.size() + listed.length > PROFILES_MAX) {
                    throw Problem.invalid(RequestChecks.printable(name), "must have at most " + PROFILES_MAX + " profiles");
                }
                OR.splitAsStream(value).forEach(it -> profiles.add(profile(name, it.strip())));
                yieldsToLater |= bare.startsWith(CONDITION);
                all.remove();
            } else if (bare.startsWith(CONDITION)) {
                throw unsupported(name);
            }
        }
        return new Condition(profiles, yieldsToLater);
    }

    private static String profile(String name, String text) {
        // For Spring, "default" means that no profile is active.
        if (!PROFILE.matcher(text).matches() || text.equals("default")) {
            throw unsupported(name);
        }
        return text;
    }

    private static Problem unsupported(String name) {
        return Problem.invalid(RequestChecks.printable(name),
                "is a condition that the store can't keep. Only a list of profiles "
                        + "is possible, such as dev,test. List them, or remove the document from the file");
    }
}
