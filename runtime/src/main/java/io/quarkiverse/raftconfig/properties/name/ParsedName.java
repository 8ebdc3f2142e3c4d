package io.quarkiverse.raftconfig.properties.name;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A property name, split into its parts:
 *
 * <pre>
 * %prod.shop."eu.west".hosts[0]
 *  |    |    |         |    index
 *  |    |    quoted    plain
 *  |    plain
 *  profile
 * </pre>
 *
 * As in SmallRye Config, dots and brackets in quotes are text. Any text can be read as a name, because requests, patterns and
 * earlier versions have invalid ones: {@link PropertyName#problem} checks it. Thread-safe.
 */
public final class ParsedName {
    private final String text;
    /** Where the first segment begins. */
    private final int start;
    /** Null until they are needed: most callers only remove the profile. Threads may compute equal lists. */
    private @Nullable List<Segment> segments;

    public enum Kind {
        PLAIN,
        QUOTED,
        /** A number in brackets: an element of a list. */
        INDEX,
        /** Other text in brackets: the key of a map as some libraries write it, such as {@code properties[registry.url]}. */
        KEY
    }

    /** The characters of {@code name} from {@code start} to before {@code end}, with their quotes or brackets. */
    public record Segment(String name, Kind kind, int start, int end) {
        /** With its quotes or brackets. */
        public String written() {
            return name.substring(start, end);
        }

        /** Without its quotes or brackets. */
        public String text() {
            return kind == Kind.PLAIN ? written() : name.substring(start + 1, end - 1);
        }

        /** The name up to here, with its profile. */
        public String upToHere() {
            return name.substring(0, end);
        }

        /** The name before this segment and its dot, with its profile. Not for the first segment. */
        public String before() {
            return name.substring(0, name.startsWith("[", start) ? start : start - 1);
        }

        public boolean isInBrackets() {
            return kind == Kind.INDEX || kind == Kind.KEY;
        }

        public boolean isWrittenLike(Segment other) {
            return end - start == other.end - other.start && name.regionMatches(start, other.name, other.start, end - start);
        }

        /** The key by which a mapping reads a group from a map: {@code a} for {@code a}, {@code "a"} and {@code "a[1]"}. */
        public String keyOfGroup() {
            String key = text();
            String list = key.endsWith("]") ? ParsedName.of(key).list() : null;
            return list == null ? key : list;
        }
    }

    private ParsedName(String text) {
        this.text = text;
        this.start = endOfProfile(text);
    }

    public static ParsedName of(String text) {
        return new ParsedName(text);
    }

    /** {@code name} as it is written for one profile. */
    public static String withProfile(String profile, String name) {
        return "%" + profile + "." + name;
    }

    /** What the names begin with that an application with these profiles reads. The first is empty. */
    public static Stream<String> prefixesOf(List<String> profiles) {
        return Stream.concat(Stream.of(""), profiles.stream().map(it -> withProfile(it, "")));
    }

    /** {@code key} as one segment: in quotes if it has a dot, and no quotes yet. */
    public static String segment(String key) {
        return key.indexOf('.') < 0 || key.startsWith("\"") ? key : '"' + key + '"';
    }

    /** The ways to write {@code key} as one segment: without quotes, if it has no dot, and with them. */
    public static List<String> formsOf(String key) {
        String quoted = '"' + key + '"';
        return key.indexOf('.') < 0 ? List.of(key, quoted) : List.of(quoted);
    }

    /**
     * Whether {@code prefix} covers {@code name}. Compares the texts, as sorted tables do. A prefix ends where a segment does:
     *
     * <pre>
     * prefix     pricing.  pricing
     * covers     pricing.x pricing.x, pricing, pricing[0]
     * but not    pricing   pricingx, "pricing".x
     * </pre>
     */
    public static boolean isBelow(String prefix, String name) {
        return name.startsWith(prefix) && (prefix.isEmpty() || prefix.endsWith(".") || name.length() == prefix.length()
                || isSeparator(name.charAt(prefix.length())));
    }

    /** {@code dev} for {@code %dev.a}, and {@code dev,test} for {@code %dev,test.a} in a file; null if there is none. */
    public @Nullable String profile() {
        return start == 0 ? null : text.substring(1, start - 1);
    }

    /** Whether an application with these profiles reads it. */
    public boolean isReadWith(List<String> profiles) {
        return start == 0 || profiles.contains(profile());
    }

    public String withoutProfile() {
        return text.substring(start);
    }

    /** Without profile and quotes. */
    String unquoted() {
        return withoutProfile().replace("\"", "");
    }

    /** The form that rules compare: without profile and quotes, in lower case. */
    public String bare() {
        return unquoted().toLowerCase(Locale.ROOT);
    }

    /** At least one. The profile is not a segment. */
    public List<Segment> segments() {
        List<Segment> found = segments;
        if (found == null) {
            found = List.copyOf(parse());
            segments = found;
        }
        return found;
    }

    /** The name up to the end of each segment: {@code a}, {@code a[0]} and {@code a[0].b} for {@code a[0].b}. */
    public List<String> beginnings() {
        return segments().stream().map(Segment::upToHere).toList();
    }

    /** What contains it: {@code a.b} for {@code a.b.c} and {@code a.b[0]}; empty for a single segment. */
    public String around() {
        return segments().size() == 1 ? "" : last().before();
    }

    /** {@code tags} for {@code tags[0]}; null if it is not an element of a list, such as {@code tags[0].name}. */
    public @Nullable String list() {
        return text.endsWith("]") && last().kind() == Kind.INDEX ? last().before() : null;
    }

    /**
     * The list and the maps of which it is an element: {@code a.b} and the map {@code a} for {@code a.b[0]}.
     *
     * @param isWanted is asked first, because the search among the declared maps is slow
     */
    public List<String> wholes(Predicate<String> isWanted, Predicate<String> isMap) {
        List<String> wholes = new ArrayList<>(0);
        String list = list();
        if (list != null && isWanted.test(list)) {
            wholes.add(list);
        }
        for (Segment key : segments().subList(1, segments().size())) {
            String map = key.isInBrackets() ? null : key.before();
            if (map != null && isWanted.test(map) && isMap.test(map)) {
                wholes.add(map);
            }
        }
        return wholes;
    }

    /** Its indexes, the outermost first. */
    public List<Segment> indexes() {
        return text.indexOf('[') < 0 ? List.of() : brackets().filter(it -> it.kind() == Kind.INDEX).toList();
    }

    /** The lists that contain it, or what is around it: for {@code a[0].b[1]}, {@code a} and {@code a[0].b}. */
    public List<String> listsAround() {
        return text.indexOf('[') < 0 ? List.of() : indexes().stream().map(Segment::before).toList();
    }

    /** The name before each bracket, whatever that contains: {@code a} and {@code a[x].b} for {@code a[x].b[1]}. */
    public List<String> beforeBrackets() {
        return text.indexOf('[') < 0 ? List.of() : brackets().map(Segment::before).toList();
    }

    /** The name before its first bracket: {@code a.b} for {@code a.b[0].c}, and for {@code a.b}. */
    public String root() {
        List<String> before = beforeBrackets();
        return before.isEmpty() ? text : before.getFirst();
    }

    @Override
    public String toString() {
        return text;
    }

    /** The segments that begin with a bracket, the outermost first. */
    private Stream<Segment> brackets() {
        return segments().stream().filter(it -> it.start() > start && text.startsWith("[", it.start()));
    }

    private Segment last() {
        return segments().getLast();
    }

    /** Earlier versions may have stored several profiles in a row, and profiles in braces. */
    private static int endOfProfile(String text) {
        int start = 0;
        while (text.startsWith("%", start)) {
            int dot = text.startsWith("%{", start) ? text.indexOf("}.", start) + 1 : text.indexOf('.', start);
            if (dot <= start) {
                break;
            }
            start = dot + 1;
        }
        return start;
    }

    private List<Segment> parse() {
        List<Segment> found = new ArrayList<>();
        Segment next = afterDot(start);
        found.add(next);
        while (next.end() < text.length()) {
            next = text.charAt(next.end()) == '.' ? afterDot(next.end() + 1) : fromBracket(next.end());
            found.add(next);
        }
        return found;
    }

    private Segment afterDot(int from) {
        int end = nextSeparator(from);
        boolean quoted = text.startsWith("\"", from) && text.indexOf('"', from + 1) == end - 1;
        return new Segment(text, quoted ? Kind.QUOTED : Kind.PLAIN, from, end);
    }

    /** If the bracket does not close at the end of the segment, it is text. */
    private Segment fromBracket(int opening) {
        int closing = text.indexOf(']', opening);
        int end = nextSeparator(Math.max(opening, closing) + 1);
        Kind kind = end != closing + 1 ? Kind.PLAIN : isNumber(opening + 1, closing) ? Kind.INDEX : Kind.KEY;
        return new Segment(text, kind, opening, end);
    }

    /** The next dot or opening bracket outside of quotes, or the end. */
    private int nextSeparator(int from) {
        boolean quoted = false;
        int at = from;
        while (at < text.length() && (quoted || !isSeparator(text.charAt(at)))) {
            quoted ^= text.charAt(at) == '"';
            at++;
        }
        return at;
    }

    private boolean isNumber(int from, int to) {
        int at = from;
        while (at < to && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        return at == to && from < to;
    }

    private static boolean isSeparator(char c) {
        return c == '.' || c == '[';
    }
}
