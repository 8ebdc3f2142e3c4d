package io.quarkiverse.raftconfig.rest.access;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.NameRules;

/**
 * Which roles have which rights. They are checked for each request, so that a caller who loses a role loses its rights.
 *
 * @param readers of all properties
 * @param writers of all properties
 * @param admins of everything
 * @param readersBelow by prefix
 * @param writersBelow by prefix
 * @param names know what only admins may write, and which names are one setting
 * @param approvers of the changes that they may write; null for everyone
 * @param applications the roles for one application
 */
public record Roles(List<String> readers, List<String> writers, List<String> admins,
        Map<String, List<String>> readersBelow, Map<String, List<String>> writersBelow, NameRules names,
        @Nullable List<String> approvers, ApplicationRoles applications) {

    /** Stands for every authenticated caller, as in the rest of Quarkus. */
    private static final String ANY = "**";

    /**
     * @param has whether an authenticated caller has a role
     * @param listed the roles of that caller, as far as its login lists them
     */
    Rights of(Predicate<String> has, Collection<String> listed) {
        Predicate<Collection<String>> any = roles -> roles.stream().anyMatch(role -> role.equals(ANY) || has.test(role));
        boolean approves = approvers == null || any.test(approvers);
        if (any.test(admins)) {
            return approves ? Rights.ALL : Rights.ofAdmin(false);
        }
        List<String> writable = any.test(writers) ? List.of("") : prefixes(writersBelow, any);
        List<String> readable = new ArrayList<>(any.test(readers) ? List.of("") : prefixes(readersBelow, any));
        readable.addAll(writable);
        return new Rights(false, readable, writable, applications.of(listed), names, approves);
    }

    private static List<String> prefixes(Map<String, List<String>> below, Predicate<Collection<String>> any) {
        return below.entrySet().stream().filter(it -> any.test(it.getValue())).map(Map.Entry::getKey).toList();
    }
}
