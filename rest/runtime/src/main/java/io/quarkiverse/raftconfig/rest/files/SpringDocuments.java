package io.quarkiverse.raftconfig.rest.files;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.name.Name;
import io.quarkiverse.raftconfig.rest.http.Checks;
import io.quarkiverse.raftconfig.rest.http.Problem;

/** In a file of Spring Boot, a document can be for some profiles only. Its values must not reach the others (ADR 0072). */
final class SpringDocuments {
    /** The second name is that of Spring Boot before 2.4. */
    private static final Pattern PROFILES = Pattern
            .compile("spring\\.(config\\.activate\\.on[-_]?profile|profiles)(\\[\\d+])?");
    private static final String CONDITION = "spring.config.activate.";
    private static final Pattern OR = Pattern.compile("[,|]");
    private static final Pattern PROFILE = Pattern.compile("[\\w-]+");

    private SpringDocuments() {
    }

    /**
     * Removes the condition from the values of a document.
     *
     * @return the profiles for which the other values are; empty for all
     * @throws Problem if names with a profile can't express the condition
     */
    static List<String> removeCondition(Map<String, @Nullable String> document) {
        List<String> profiles = new ArrayList<>();
        for (Iterator<Map.Entry<String, @Nullable String>> all = document.entrySet().iterator(); all.hasNext();) {
            Map.Entry<String, @Nullable String> entry = all.next();
            String name = entry.getKey();
            String value = entry.getValue();
            if (value == null || value.isBlank() || !name.regionMatches(true, 0, "spring.", 0, "spring.".length())) {
                continue;
            }
            String bare = Name.of(name).bare();
            if (PROFILES.matcher(bare).matches()) {
                OR.splitAsStream(value).forEach(it -> profiles.add(profile(name, it.strip())));
                all.remove();
            } else if (bare.startsWith(CONDITION)) {
                throw unsupported(name);
            }
        }
        return profiles;
    }

    private static String profile(String name, String text) {
        // For Spring, "default" means that no profile is active.
        if (!PROFILE.matcher(text).matches() || text.equals("default")) {
            throw unsupported(name);
        }
        return text;
    }

    private static Problem unsupported(String name) {
        return Problem.invalid(Checks.printable(name), "is a condition that the store can't keep. Only a list of profiles "
                + "is possible, such as dev,test. List them, or remove the document from the file");
    }
}
