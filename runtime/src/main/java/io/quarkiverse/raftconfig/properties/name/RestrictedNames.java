package io.quarkiverse.raftconfig.properties.name;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names that need a trial, or those that need an approval. One list ignores profiles. Each of the others holds only for the
 * names of one application, {@code %orders.x}. Immutable.
 */
public final class RestrictedNames {
    static final RestrictedNames NONE = of(List.of(), List.of());

    private static final Pattern OF_APPLICATION = Pattern.compile("%[\\w-]+\\.[^%.](.*[^.])?");
    /** Earlier versions may have stored {@code %{a,b}.x} and {@code %a.%b.x}. */
    private static final Pattern BETWEEN_PROFILES = Pattern.compile("[^\\w-]+");
    /** What a stored plan or proposal has before the profile, in lower case: {@code %at-20261224T180000Z--orders.x}. */
    private static final Pattern BEFORE_PROFILE = Pattern
            .compile("^(?:(?:(?:at|until)(?:\\+|-\\d{8}t\\d{6}z)|proposal-[0-9a-f]{16})[\\w+-]*?--)+");

    private final NameListMatcher ofAll;
    /** By the name of the application, in lower case. */
    private final Map<String, NameListMatcher> byApplication;

    private RestrictedNames(NameListMatcher ofAll, Map<String, NameListMatcher> byApplication) {
        this.ofAll = ofAll;
        this.byApplication = Map.copyOf(byApplication);
    }

    /**
     * @param ofAll globs, as in {@link NameListMatcher}
     * @param ofApplications globs for which {@link #isOfApplication} holds
     */
    public static RestrictedNames of(List<String> ofAll, List<String> ofApplications) {
        Map<String, NameListMatcher> byApplication = ofApplications.stream().collect(Collectors.groupingBy(
                glob -> Objects.requireNonNull(ParsedName.of(glob).profile()).toLowerCase(Locale.ROOT),
                Collectors.collectingAndThen(Collectors.toList(), NameListMatcher::new)));
        return new RestrictedNames(new NameListMatcher(ofAll), byApplication);
    }

    /** Whether {@code glob} has one application in front, and can match a name: {@code %orders.payments.*}. */
    public static boolean isOfApplication(String glob) {
        return OF_APPLICATION.matcher(glob).matches();
    }

    boolean isEmpty() {
        return ofAll.listed().isEmpty() && byApplication.isEmpty();
    }

    /** The globs of all lists, without profiles. */
    Stream<String> listed() {
        return Stream.concat(Stream.of(ofAll), byApplication.values().stream()).flatMap(it -> it.listed().stream());
    }

    /** The lists that hold for a stored name. */
    Stream<NameListMatcher> listsOf(String name) {
        return Stream.concat(Stream.of(ofAll), applicationListsOf(name));
    }

    /** As {@link #listsOf}, without the list that ignores profiles. */
    Stream<NameListMatcher> applicationListsOf(String name) {
        String profile = byApplication.isEmpty() ? null : ParsedName.of(name).profile();
        if (profile == null) {
            return Stream.empty();
        }
        return BETWEEN_PROFILES.splitAsStream(BEFORE_PROFILE.matcher(profile.toLowerCase(Locale.ROOT)).replaceFirst(""))
                .distinct().flatMap(it -> Stream.ofNullable(byApplication.get(it)));
    }

    /** The lists that hold for a deployed setting. Without a profile, it may be that of any application. */
    Stream<NameListMatcher> listsOfSetting(String setting) {
        return ParsedName.of(setting).profile() != null ? listsOf(setting)
                : Stream.concat(Stream.of(ofAll), byApplication.values().stream());
    }

    /** The same, with {@code more} in each list of {@code setting} that {@code covers} it. */
    RestrictedNames with(String setting, Predicate<NameListMatcher> covers, Collection<String> more) {
        List<NameListMatcher> covering = listsOfSetting(setting).filter(covers).toList();
        Map<String, NameListMatcher> extended = new HashMap<>(byApplication);
        extended.replaceAll((application, list) -> covering.contains(list) ? list.with(more) : list);
        return new RestrictedNames(covering.contains(ofAll) ? ofAll.with(more) : ofAll, extended);
    }
}
