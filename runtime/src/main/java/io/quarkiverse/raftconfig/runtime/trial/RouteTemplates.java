package io.quarkiverse.raftconfig.runtime.trial;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.trial.RequestComparison;

/**
 * Finds the template, in the syntax of Jakarta REST, that a path matches. Quarkus reveals its own match only in applications
 * with metrics or traces, and at a cost for each request (docs/design/safe-changes.md). Immutable.
 */
final class RouteTemplates {
    /** A client can send any word as the method. */
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    /** The expression of a variable may have braces of its own, as in {@code {year: \d{4}}}. */
    private static final Pattern VARIABLE = Pattern.compile("\\{\\s*([\\w.-]+)\\s*(?::((?:[^{}]|\\{[^{}]*})*))?}");

    private final List<Template> templates = new ArrayList<>();

    /**
     * @param start what comes before the first variable
     * @param literals how many characters are not variables
     */
    private record Template(String shown, String start, int literals, Pattern pattern) {
    }

    RouteTemplates(List<String> declared) {
        for (String template : declared) {
            try {
                templates.add(parse(template));
            } catch (PatternSyntaxException notServed) {
                // Quarkus would not start with such a resource, so no request can match it.
            }
        }
        // Jakarta REST §3.7.2: the template with the most literal characters wins.
        templates.sort(Comparator.comparingInt(Template::literals).reversed());
    }

    private static Template parse(String template) {
        StringBuilder pattern = new StringBuilder();
        Matcher variable = VARIABLE.matcher(template);
        int end = 0;
        while (variable.find()) {
            String expression = variable.group(2) == null ? "[^/]+" : variable.group(2).strip();
            pattern.append(Pattern.quote(template.substring(end, variable.start()))).append("(?:" + expression + ")");
            end = variable.end();
        }
        pattern.append(Pattern.quote(template.substring(end))).append("/?");
        return new Template(variable.replaceAll("{$1}"), template.split("\\{", 2)[0], variable.replaceAll("").length(),
                Pattern.compile(pattern.toString()));
    }

    /** Null if {@code path} matches none. */
    @Nullable
    String matching(String path) {
        for (Template template : templates) {
            if (path.startsWith(template.start()) && template.pattern().matcher(path).matches()) {
                return template.shown();
            }
        }
        return null;
    }

    /** The name of a route in objections. It has nothing that a client could choose. */
    static String route(String method, @Nullable String template) {
        return template == null || !METHODS.contains(method) ? RequestComparison.OTHER_ROUTES : method + " " + template;
    }
}
