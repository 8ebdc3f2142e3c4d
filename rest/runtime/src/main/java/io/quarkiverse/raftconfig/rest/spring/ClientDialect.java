package io.quarkiverse.raftconfig.rest.spring;

import java.util.List;
import java.util.SortedMap;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.ParsedName.Kind;
import io.quarkiverse.raftconfig.properties.name.ParsedName.Segment;

/**
 * The syntax that a client expects for the keys of maps, and for dollars that it would otherwise take for an expression or an
 * escape:
 *
 * <pre>
 * stored     fees."a.b" = \$5
 * SPRING     fees[a.b]  = \$5
 * QUARKUS    fees."a.b" = \\$5
 * </pre>
 */
enum ClientDialect {
    SPRING {
        @Override
        String name(String stored) {
            StringBuilder name = new StringBuilder();
            for (Segment segment : ParsedName.of(stored).segments()) {
                boolean isFirst = name.isEmpty();
                if (segment.isInBrackets()) {
                    name.append(segment.written());
                } else if (segment.kind() == Kind.QUOTED || (!isFirst && !WORD.matcher(segment.text()).matches())) {
                    name.append('[').append(segment.text()).append(']');
                } else {
                    name.append(isFirst ? "" : ".").append(segment.text());
                }
            }
            return name.toString();
        }

        @Override
        String value(String stored) {
            return stored.replace("${", "\\${");
        }

        @Override
        List<SortedMap<String, String>> lists(List<SortedMap<String, String>> sources, boolean keepsKeys, LongConsumer memory) {
            return SpringListMerger.of(sources, keepsKeys, memory);
        }
    },

    QUARKUS {
        @Override
        String name(String stored) {
            return stored;
        }

        // Only where Quarkus would change the text: other clients may know no escapes.
        @Override
        String value(String stored) {
            boolean changes = stored.contains("${") || stored.contains("$$") || stored.contains("\\$");
            return changes ? stored.replace("$", "\\$") : stored;
        }

        // Quarkus accepts gaps, and merges elements by their indexes, also with those of the application's own files.
        @Override
        List<SortedMap<String, String>> lists(List<SortedMap<String, String>> sources, boolean keepsKeys, LongConsumer memory) {
            return sources;
        }
    };

    /** Spring keeps other characters only in brackets. */
    private static final Pattern WORD = Pattern.compile("[\\w-]*");

    /** @param stored without a profile */
    abstract String name(String stored);

    /** The store accepts no expressions, but a restored backup may have some: no client may replace them. */
    abstract String value(String stored);

    /** The same sources, the weakest first, with lists that the client can read. */
    abstract List<SortedMap<String, String>> lists(List<SortedMap<String, String>> sources, boolean keepsKeys,
            LongConsumer memory);
}
