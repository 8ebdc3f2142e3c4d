package io.quarkiverse.raftconfig.properties.name;

/** A pattern in which {@code *} stands for any text. Time to match is at most the product of both lengths. */
final class Glob {
    private final String pattern;

    Glob(String pattern) {
        this.pattern = ParsedName.of(pattern).bare();
    }

    /** @param bare as {@link ParsedName#bare} returns it */
    boolean matches(String bare) {
        int at = 0;
        int in = 0;
        int star = -1;
        int starAt = 0;
        while (at < bare.length()) {
            if (in < pattern.length() && pattern.charAt(in) == '*') {
                star = in++;
                starAt = at;
            } else if (in < pattern.length() && pattern.charAt(in) == bare.charAt(at)) {
                in++;
                at++;
            } else if (star >= 0) {
                // The last star matches one more character. The earlier ones never need to match more than they do.
                in = star + 1;
                at = ++starAt;
            } else {
                return false;
            }
        }
        while (in < pattern.length() && pattern.charAt(in) == '*') {
            in++;
        }
        return in == pattern.length();
    }

    /** True for a pattern without a star that is this name. */
    boolean isExactly(String bare) {
        return pattern.indexOf('*') < 0 && pattern.equals(bare);
    }
}
