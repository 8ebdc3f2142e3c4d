package io.quarkiverse.raftconfig.properties.name;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/**
 * Which property names are valid, and how messages show them. {@link ParsedName} has the parts of a name.
 *
 * <pre>
 * name    = [ "%" profile "." ] segment { index } { "." segment { index } }
 * profile = word
 * segment = plain | '"' quoted '"'
 * word    = one or more of A-Z a-z 0-9 _ -
 * plain   = one or more of A-Z a-z 0-9 _ - / : @ $ + and spaces, but none at its beginning or end
 * quoted  = one or more printable ASCII characters but " and \, no two dots in a row
 * index   = "[" 0 or a number without leading zero, at most nine digits "]"
 *         | "[" word { "." word } "]", a letter first
 * </pre>
 *
 * A plain segment can be any key without a dot in {@code application.yaml}. A star is only allowed in quotes: elsewhere
 * SmallRye Config matches it with other names. Two dots in a row are not allowed, because a proxy that normalizes paths could
 * request another property.
 */
public final class PropertyName {
    public static final int BYTES_MAX = 255;
    /** What {@link #isApplication} allows, for messages. */
    public static final String APPLICATION_FORM = "1 to 63 characters of [A-Za-z0-9_-]";
    private static final int SHOWN_MAX = 20;

    private static final List<String> STANDARD_PROFILES = List.of("prod", "dev", "test");

    /** Compiled when the first name is checked: a start only compares names. */
    private static final class Grammar {
        static final String WORD = "[\\w-]+";

        static final String PLAIN = "[\\w/:@$+-]+(?: +[\\w/:@$+-]+)*+";
        static final String QUOTED = "\"(?:[ -~&&[^\"\\\\.]]|\\.(?!\\.))++\"";
        /** Of a list, or the key of a map as some libraries name it: {@code additional-properties[registry.url]}. */
        static final String INDEX = "\\[(?:0|[1-9]\\d{0,8}|[A-Za-z][\\w-]*+(?:\\." + WORD + ")*+)]";
        static final String SEGMENT = "(?:" + PLAIN + "|" + QUOTED + ")(?:" + INDEX + ")*+";
        static final Pattern NAME = Pattern.compile("(?:%" + WORD + "\\.)?" + SEGMENT + "(?:\\." + SEGMENT + ")*+");
        static final Pattern VARIABLE = Pattern.compile("(?=.*_)\\w+|[A-Z][A-Z0-9]*");
    }

    private PropertyName() {
    }

    /** Whether {@code text} can be the name of an application, which is the profile of its own properties. */
    public static boolean isApplication(String text) {
        return text.length() <= 63 && isProfile(text);
    }

    /** As {@link #isApplication}, but not for the profiles that all applications of Quarkus have. */
    public static boolean canNameApplication(String profile) {
        return isApplication(profile) && !isStandardProfile(profile);
    }

    /** Whether two names of applications differ at most in case, dashes and underscores. */
    public static boolean isSameButForSpelling(String application, String other) {
        return application.replaceAll("[-_]", "").equalsIgnoreCase(other.replaceAll("[-_]", ""));
    }

    /** Whether {@code name} looks like that of an environment variable: it has an underscore, or no small letter. */
    public static boolean isVariable(String name) {
        return name.length() <= BYTES_MAX && Grammar.VARIABLE.matcher(name).matches();
    }

    public static boolean isStandardProfile(String profile) {
        return STANDARD_PROFILES.contains(profile);
    }

    /** Whether {@code text} matches {@code [\w-]+}. A loop, because each write calls this often. */
    public static boolean isProfile(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > 'z' || !(Character.isLetterOrDigit(c) || c == '_' || c == '-')) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    /** What is wrong with {@code name}, and what is allowed; null if it is valid. The text does not contain the name. */
    @SuppressWarnings("JdkObsolete")
    public static @Nullable CodedReason problem(String name) {
        if (name.isEmpty()) {
            return ReasonCode.NAME_EMPTY.of();
        } else if (name.length() > BYTES_MAX || name.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
            return ReasonCode.NAME_TOO_LONG.of(BYTES_MAX);
        }
        Matcher matcher = Grammar.NAME.matcher(name);
        if (matcher.matches()) {
            return null;
        }
        // The longest beginning of a name, by a binary search.
        int valid = 0;
        for (int step = BYTES_MAX / 2 + 1; step > 0; step /= 2) {
            int end = valid + step;
            if (end <= name.length() && (matcher.region(0, end).matches() || matcher.hitEnd())) {
                valid = end;
            }
        }
        int position = Math.min(valid, name.stripTrailing().length()) + 1;
        return ReasonCode.NAME_SYNTAX.of(position);
    }

    /** A name from a request in a form that can be logged: without control characters, and not too long. */
    public static String printable(String text) {
        StringBuilder shown = new StringBuilder(Math.min(text.length(), BYTES_MAX));
        for (int at = 0; at < text.length() && shown.length() < BYTES_MAX; at = text.offsetByCodePoints(at, 1)) {
            char c = text.charAt(at);
            shown.append(c < ' ' || c > '~' ? '?' : c);
        }
        return shown.toString();
    }

    /** The first names, in a form that can be logged, and the number of the others. */
    public static <T> String shortened(Collection<T> all, Function<? super T, String> name) {
        String first = all.stream().limit(SHOWN_MAX).map(it -> printable(name.apply(it))).collect(Collectors.joining(", "));
        return all.size() <= SHOWN_MAX ? first : first + " and " + (all.size() - SHOWN_MAX) + " more";
    }
}
