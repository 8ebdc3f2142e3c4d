package io.quarkiverse.raftconfig.runtime.schema;

import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.ParsedName.Kind;
import io.quarkiverse.raftconfig.properties.name.ParsedName.Segment;

/**
 * Matches the names that belong to one declaration. As in SmallRye Config, {@code *} stands for one segment, quoted or not, and
 * {@code [*]} for any index. In the name of a map of single values or lists, the last {@code *} stands for any text.
 */
public final class NamePattern {
    private final String text;
    private final List<Segment> segments;
    /** By segment. */
    private final boolean[] wild;
    private final int firstWild;
    private final int lastWild;
    private final String literalPrefix;
    private final Key key;

    /** What the last {@code *} that is not an index stands for. */
    enum Key {
        SEGMENT,
        ANY_TEXT,
        /** Any text that does not end with an index: the values of the map are lists. */
        BEFORE_INDEX
    }

    static NamePattern of(PropertyDeclaration declaration) {
        String name = declaration.name();
        if (!declaration.has(DeclarationTrait.ANY_KEY)) {
            return new NamePattern(name, !declaration.mapped() && name.endsWith("*") ? Key.ANY_TEXT : Key.SEGMENT);
        }
        boolean ofLists = name.endsWith("]")
                || (declaration.type().hasSeveral() && !declaration.has(DeclarationTrait.ONE_TEXT));
        return new NamePattern(name, ofLists ? Key.BEFORE_INDEX : Key.ANY_TEXT);
    }

    /** @param text has at least one wildcard */
    NamePattern(String text, Key key) {
        List<Segment> all = ParsedName.of(text).segments();
        int[] stars = IntStream.range(0, all.size()).filter(i -> isStar(all.get(i))).toArray();
        this.text = text;
        this.segments = all;
        this.wild = new boolean[all.size()];
        for (int star : stars) {
            wild[star] = true;
        }
        this.firstWild = stars[0];
        this.lastWild = stars[stars.length - 1];
        this.literalPrefix = text.substring(0, all.get(firstWild).start());
        this.key = key;
    }

    public static boolean isWild(String text) {
        return text.contains("*") && ParsedName.of(text).segments().stream().anyMatch(NamePattern::isStar);
    }

    private static boolean isStar(Segment segment) {
        return segment.kind() != Kind.QUOTED && segment.text().equals("*");
    }

    /** The outermost map or list: {@code fees} for {@code fees.*.label}. */
    String whole() {
        return firstWild == 0 ? "" : segments.get(firstWild).before();
    }

    /**
     * The declared name that begins with {@code prefix}; null if there is none, or more than one.
     *
     * @param prefix has all variable segments, and the dot after the last one
     */
    @Nullable
    String partBelow(ParsedName prefix) {
        String rest = text.substring(segments.get(lastWild).end());
        if (rest.isEmpty() || !matchesUpTo(lastWild, prefix) || prefix.segments().size() == lastWild + 1) {
            return null;
        }
        String name = prefix.segments().get(lastWild).upToHere() + rest;
        return name.startsWith(prefix.toString()) ? name : null;
    }

    /** @param name without a profile, as in all methods */
    boolean matches(ParsedName name) {
        int last = segments.size() - 1;
        return switch (key) {
            case SEGMENT -> matchesUpTo(last, name) && name.segments().size() == segments.size();
            case ANY_TEXT -> matchesUpTo(last, name);
            case BEFORE_INDEX -> segments.get(last).isInBrackets() ? matchesUpTo(last - 1, name) && name.list() != null
                    : matchesUpTo(last, name) && name.list() == null;
        };
    }

    private boolean matchesUpTo(int last, ParsedName name) {
        if (!name.toString().startsWith(literalPrefix) || name.segments().size() <= last) {
            return false;
        }
        for (int i = 0; i <= last; i++) {
            Segment declared = segments.get(i);
            Segment given = name.segments().get(i);
            if (!(wild[i] ? fits(declared, given) : declared.isWrittenLike(given))) {
                return false;
            }
        }
        return true;
    }

    private static boolean fits(Segment star, Segment given) {
        return star.isInBrackets() ? given.kind() == Kind.INDEX : !given.isInBrackets() && given.start() < given.end();
    }

    /** The innermost element in {@code name}: up to its index or key. Null if the name does not match. */
    @Nullable
    String element(ParsedName name) {
        if (!matches(name)) {
            return null;
        }
        return key == Key.SEGMENT ? name.segments().get(lastWild).upToHere() : name.toString();
    }

    /**
     * Prefixes of the outermost element in {@code name}, in all forms of its key: {@code fees.a}, {@code fees."a"}, and
     * {@code fees."a}, because {@code fees."a[1]"} is {@linkplain ParsedName#isBelow below} it. Empty if the name does not
     * match.
     */
    List<String> outermostElement(ParsedName name) {
        if (!matches(name)) {
            return List.of();
        }
        Segment element = name.segments().get(firstWild);
        if (element.isInBrackets()) {
            return List.of(element.upToHere());
        }
        String group = element.keyOfGroup();
        return List.of(literalPrefix + group, literalPrefix + '"' + group + '"', literalPrefix + '"' + group);
    }
}
