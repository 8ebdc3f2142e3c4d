package io.quarkiverse.raftconfig.rest.access;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;

/**
 * Gives rights for an application to the roles that have its name, such as {@code team-orders}. An application and a profile
 * are stored alike, so a role never counts for a profile that others read.
 *
 * @param sharedProfiles that an owner may give to a token
 * @param reserved the profiles of this node, and its name if it is a member
 * @param tokens the scopes of all stored tokens
 */
public record ApplicationRoles(List<Pattern> patterns, List<String> sharedProfiles, Set<String> reserved,
        Supplier<List<TokenScope>> tokens) {

    /** The roles that begin with {@code before} and end with {@code after}. */
    public record Pattern(String before, String after, Right right) {

        /** @param text such as <code>team-{application}</code> */
        public static Pattern of(String text, Right right) {
            String placeholder = RaftConfigSettings.Rights.Applications.PLACEHOLDER;
            int at = text.indexOf(placeholder);
            return new Pattern(text.substring(0, at), text.substring(at + placeholder.length()), right);
        }

        private int fixedLength() {
            return before.length() + after.length();
        }

        private boolean matches(String role) {
            return role.length() >= fixedLength() && role.startsWith(before) && role.endsWith(after);
        }

        private String applicationIn(String role) {
            return role.substring(before.length(), role.length() - after.length());
        }
    }

    ApplicationRights of(Collection<String> roles) {
        SortedMap<String, Right> byName = new TreeMap<>();
        for (String role : roles) {
            // Otherwise team-orders-owner would also be the team of an application orders-owner.
            patterns.stream().filter(it -> it.matches(role))
                    .max(Comparator.comparingInt(Pattern::fixedLength).thenComparing(Pattern::right))
                    .ifPresent(it -> byName.merge(it.applicationIn(role), it.right,
                            BinaryOperator.maxBy(Comparator.naturalOrder())));
        }
        if (byName.isEmpty()) {
            return ApplicationRights.NONE;
        }
        List<TokenScope> scopes = tokens.get();
        byName.keySet().removeIf(name -> !isApplication(name, scopes));
        SortedSet<String> shared = new TreeSet<>(sharedProfiles);
        scopes.stream().filter(it -> byName.containsKey(it.application())).forEach(it -> shared.addAll(it.profiles()));
        return new ApplicationRights(byName, shared);
    }

    private boolean isApplication(String name, List<TokenScope> scopes) {
        return TokenScope.isPossibleApplication(name) && !reserved.contains(name) && !sharedProfiles.contains(name)
                && scopes.stream().noneMatch(it -> it.sharesProfile(name));
    }
}
