package io.quarkiverse.raftconfig.runtime.schema;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a constraint, as the schema stores it, into its name and attributes. */
public final class ConstraintDetails {
    private static final Pattern ANNOTATION = Pattern.compile("@([^(]+)(?:\\((.*)\\))?", Pattern.DOTALL);
    /** A regular expression may contain anything. Attributes are sorted, so it is the last one of the standard constraints. */
    private static final Pattern ATTRIBUTE = Pattern.compile("(\\w+)=((?<=\\bregexp=).*|.*?)(?:, (?=\\w+=)|\\z)",
            Pattern.DOTALL);

    private ConstraintDetails() {
    }

    /** For {@code @Size(max=40)}: {@code name} is {@code Size}, and {@code attributes.max} is {@code 40}. */
    public static Map<String, String> of(String constraint) {
        Matcher annotation = ANNOTATION.matcher(constraint);
        if (!annotation.matches()) {
            return Map.of("name", constraint);
        }
        Map<String, String> details = new LinkedHashMap<>();
        details.put("name", annotation.group(1));
        if (annotation.group(2) != null) {
            ATTRIBUTE.matcher(annotation.group(2)).results()
                    .forEach(it -> details.put("attributes." + it.group(1), it.group(2)));
        }
        return Collections.unmodifiableMap(details);
    }
}
