package io.quarkiverse.raftconfig.rest.access;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;

/**
 * Decides what a caller may do, by property name; {@link Caller} rejects the rest. Names are compared as they are
 * stored, so {@code %dev.pricing.x} does not begin with {@code pricing.}.
 *
 * <pre>
 * prefix     pricing.  pricing
 * covers     pricing.x pricing.x, pricing, pricing[0]
 * but not    pricing   pricingx, "pricing".x
 * </pre>
 */
public final class Rights {
    /** Each includes those before it. */
    public enum Right {
        /** Callers only have to be authenticated. */
        NONE,
        READ,
        WRITE,
        /** Makes the tokens of an application, and retires it. */
        OWN,
        ADMIN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public static final Rights ALL = ofAdmin(true);
    static final Rights NONE = new Rights(false, List.of(), List.of(), ApplicationRights.NONE, NameRules.DEFAULTS, false);

    private final boolean admin;
    private final SortedSet<String> readable;
    private final SortedSet<String> writable;
    private final ApplicationRights applications;
    private final NameRules names;
    private final boolean approves;

    static Rights ofAdmin(boolean approves) {
        return new Rights(true, List.of(""), List.of(""), ApplicationRights.NONE, NameRules.DEFAULTS, approves);
    }

    /**
     * @param readable prefixes; the empty one stands for all names
     * @param names know what only admins may write, whatever the prefixes are, and which names are one setting
     * @param approves whether the caller may approve changes that others propose, and that the caller may write
     */
    Rights(boolean admin, Collection<String> readable, Collection<String> writable, ApplicationRights applications,
            NameRules names, boolean approves) {
        this.admin = admin;
        this.readable = new TreeSet<>(readable);
        this.writable = new TreeSet<>(writable);
        applications.byName().keySet().forEach(application -> {
            addPrefixOf(application, this.readable);
            if (applications.have(Right.WRITE, application)) {
                addPrefixOf(application, this.writable);
            }
        });
        this.applications = applications;
        this.names = names;
        this.approves = approves;
    }

    private static void addPrefixOf(String application, SortedSet<String> prefixes) {
        if (!prefixes.contains("")) {
            prefixes.add(ParsedName.withProfile(application, ""));
        }
    }

    ApplicationRights applications() {
        return applications;
    }

    public boolean approve() {
        return approves;
    }

    /** Whether the caller has this right for at least one name. */
    public boolean have(Right right) {
        return switch (right) {
            case NONE -> true;
            case READ, WRITE -> !prefixes(right).isEmpty();
            case OWN -> admin || applications.byName().containsValue(Right.OWN);
            case ADMIN -> admin;
        };
    }

    public boolean cover(Right right, String name) {
        return names.isCovered(name, it -> prefixes(right).stream().anyMatch(prefix -> ParsedName.isBelow(prefix, it)));
    }

    /** As {@link #cover}, with the shared values that the caller's applications read. */
    public boolean mayRead(String name) {
        return isReadableShared(name) || cover(Right.READ, name);
    }

    private boolean isReadableShared(String name) {
        return applications.isReadableShared(name) && !names.isSettingOfEmbedding(name);
    }

    public boolean owns(String application) {
        return admin || applications.have(Right.OWN, application);
    }

    /** The names with this prefix that the caller may read; null if the caller may not list them. */
    @Nullable
    PropertySelection select(String prefix) {
        if (coverAll(Right.READ, prefix)) {
            return PropertySelection.of(prefix);
        } else if (!applications.isReadableShared(prefix)) {
            return null;
        }
        return new PropertySelection(prefix,
                name -> isReadableShared(name) || readable.stream().anyMatch(own -> ParsedName.isBelow(own, name)),
                readableOwners());
    }

    /** Null if a prefix of the caller covers the names of any application. */
    private @Nullable Set<String> readableOwners() {
        List<@Nullable String> owners = readable.stream().<@Nullable String> map(PropertyOwners::ofPrefix).toList();
        return owners.contains(null) ? null
                : PropertyOwners.readWith(Stream.concat(owners.stream(), applications.sharedProfiles().stream()));
    }

    /**
     * Whether the property is only for admins, and the caller is none. A team may change its own log levels, and the
     * owner of an application what its login reads.
     */
    public boolean needAdminFor(String name) {
        return !admin && names.isForAdministrators(name) && !isOwnLogLevel(name) && !isOfOwnLogin(name);
    }

    private boolean isOfOwnLogin(String name) {
        String application = ParsedName.of(name).profile();
        return application != null && owns(application) && !names.isRestrictedHere(name);
    }

    private boolean isOwnLogLevel(String name) {
        String application = ParsedName.of(name).profile();
        return application != null && applications.have(Right.WRITE, application) && LogLevelNames.isSetBy(name);
    }

    /** Whether the caller has this right for all names that begin with {@code start}, which may end within a segment. */
    public boolean coverAll(Right right, String start) {
        return prefixes(right).stream()
                .anyMatch(prefix -> ParsedName.isBelow(prefix, start) && !(start.equals(prefix) && isOpen(prefix)));
    }

    /** The prefixes for which the caller has this right, in a form that lists and watches accept. */
    List<String> below(Right right) {
        return prefixes(right).stream().map(prefix -> isOpen(prefix) ? prefix + "." : prefix).distinct().toList();
    }

    /** The prefixes for which the caller has this right, as {@link ParsedName#isBelow} needs them. */
    SortedSet<String> prefixes(Right right) {
        return right == Right.READ ? readable : writable;
    }

    /** Whether the prefix ends without a dot. It then covers the segment itself and everything below it. */
    private static boolean isOpen(String prefix) {
        return !prefix.isEmpty() && !prefix.endsWith(".");
    }
}
