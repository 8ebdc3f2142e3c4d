package io.quarkiverse.raftconfig.properties.name;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Decides which names can't be replicated (protected names), which have secret values, and which must be tried or approved
 * before they are written. All are globs, in which {@code *} is any text. Profiles, quotes and upper case are ignored.
 * Only {@link RestrictedNames} can have lists for one profile.
 * <p>
 * With a protected name, anyone who can write properties could take over the application. So writes of these names are
 * rejected, and if an old log or snapshot has one, the application does not see it. The same holds for names to which settings
 * of the application's security refer. They are found while the application starts.
 * <p>
 * There are three exceptions: administrators may write log levels, and {@link StorableSettings} and {@link OpenedSettings} are
 * only protected on request. A rule for one name of such a setting holds for all of them.
 * <p>
 * What a setting needs, the names need to which it refers: otherwise {@code payments.limit=${bank.limit}} would be a way around
 * the approval of {@code payments.limit}.
 */
public final class NameRules {
    /** The default of {@code names.protected}. */
    public static final List<String> PROTECTED = List.of("quarkus.*", "mp.*", "smallrye.*", "java.*", "javax.*",
            "jakarta.*", "jdk.*", "sun.*", "io.netty.*", "vertx.*", "org.jboss.*", "kubernetes.*", "kafka.*");
    private static final List<Glob> DEFAULT_PROTECTED = globs(PROTECTED);
    /** An exporter sends its credentials in them. */
    private static final List<Glob> EXPORTER_HEADERS = globs(List.of("quarkus.otel.exporter.*.headers*"));
    /** What counts as secret without {@code names.secret}. */
    public static final Predicate<String> SECRET = SecretNames::include;
    /** The default of {@code names.secret} in version 0.1.0, by which it has encrypted the stored values. */
    private static final List<Glob> FORMER_SECRETS = globs(List.of("*password*", "*passwd*", "*passphrase*", "*secret*",
            "*token*", "*credential*", "*private*", "*apikey*", "*api-key*"));

    /** The settings of this extension: always protected. */
    private static final List<Glob> OWN = globs(List.of("quarkus.raft-config.*"));
    /** The secret settings of this extension: always secret. */
    private static final List<Glob> OWN_SECRETS = globs(List.of("quarkus.raft-config.peer.secret",
            "quarkus.raft-config.peer.previous-secret", "quarkus.raft-config.secrets.*"));
    /**
     * Names that concern the application's security: a glob with {@code !} can only permit one by one.
     * {@code client/mp-rest/url} is the application's own, but not what a REST client trusts, loads and connects through.
     */
    private static final List<Glob> SECURITY = globs(Stream.concat(Stream.of("quarkus.http.auth.*", "quarkus.security.*",
            "quarkus.oidc.*", "quarkus.tls.*", "quarkus.datasource.*", "QuarkusSecurityRolesAllowedConfigSource.*"),
            SecuritySettings.REST_CLIENTS.stream()).toList());

    /** The size at which {@link #secretVerdicts} is cleared. More names than an import usually has. */
    private static final int VERDICTS_MAX = 20_000;

    /** With {@link #PROTECTED} and {@link #SECRET}. */
    public static final NameRules DEFAULTS = new NameRules(null, SECRET);

    private final List<Glob> protectedNames;
    /** Those of {@link #protectedNames} that the operator has listed: all, or none. */
    private final List<Glob> protectedOnRequest;
    private final List<Glob> permitted;
    private final Predicate<String> secretNames;
    private volatile RestrictedNames triedFirst;
    private volatile RestrictedNames approved;
    /** The names to which settings of logging refer. */
    private volatile NameListMatcher logging = NameListMatcher.NONE;
    /** The names that the beans of the application's login read, and those to which they or libraries refer. */
    private volatile NameListMatcher login = NameListMatcher.NONE;
    private volatile Predicate<String> otherLogins = name -> false;
    private final DeclaredNames declared;
    private final Embedding embedding;
    /** By bare name, the setting that refers to it. */
    private final Map<String, String> references = new ConcurrentHashMap<>();
    /** The results of {@link #isSecret(String)}, which never change. A write asks about each of its names many times. */
    private final Map<String, Boolean> secretVerdicts = new ConcurrentHashMap<>();

    public static Predicate<String> matching(List<String> globs) {
        return anyOf(globs(globs));
    }

    /** As {@link #matching}, and also true for the lists and maps that have such a name as an element, or are below one. */
    public static Predicate<String> covering(List<String> globs) {
        return new NameListMatcher(globs)::include;
    }

    private static Predicate<String> anyOf(List<Glob> globs) {
        return name -> matches(globs, ParsedName.of(name).bare());
    }

    /** Without names that must be tried or approved. */
    public NameRules(@Nullable List<String> protectedNames, Predicate<String> secretNames) {
        this(protectedNames, secretNames, List.of(), List.of());
    }

    /** For an application that declares nothing. */
    public NameRules(@Nullable List<String> protectedNames, Predicate<String> secretNames, List<String> triedFirst,
            List<String> approved) {
        this(protectedNames, secretNames, triedFirst, approved, DeclaredNames.NONE);
    }

    /** Without lists for one application. */
    public NameRules(@Nullable List<String> protectedNames, Predicate<String> secretNames, List<String> triedFirst,
            List<String> approved, DeclaredNames declared) {
        this(protectedNames, secretNames, RestrictedNames.of(triedFirst, List.of()), RestrictedNames.of(approved, List.of()),
                declared);
    }

    /** For a store that is not embedded. */
    public NameRules(@Nullable List<String> protectedNames, Predicate<String> secretNames, RestrictedNames triedFirst,
            RestrictedNames approved, DeclaredNames declared) {
        this(protectedNames, secretNames, triedFirst, approved, declared, Embedding.NONE);
    }

    /**
     * @param protectedNames globs; one with {@code !} in front permits names that other globs protect. If all have it, they
     *        permit names of {@link #PROTECTED}. The names of this extension can't be permitted, and those of the application's
     *        security only one by one, without {@code *}. Null for the default
     * @param secretNames decides by the name as it was written
     */
    public NameRules(@Nullable List<String> protectedNames, Predicate<String> secretNames, RestrictedNames triedFirst,
            RestrictedNames approved, DeclaredNames declared, Embedding embedding) {
        this.declared = declared;
        this.embedding = embedding;
        List<String> closing = new ArrayList<>();
        List<String> opening = new ArrayList<>();
        for (String glob : protectedNames == null ? List.<String> of() : protectedNames) {
            if (glob.startsWith("!")) {
                opening.add(glob.substring(1));
            } else {
                closing.add(glob);
            }
        }
        this.protectedOnRequest = globs(closing);
        this.protectedNames = protectedNames == null || (closing.isEmpty() && !opening.isEmpty()) ? globs(PROTECTED)
                : protectedOnRequest;
        this.permitted = globs(opening);
        this.secretNames = secretNames;
        this.triedFirst = triedFirst;
        this.approved = approved;
    }

    public Embedding embedding() {
        return embedding;
    }

    /**
     * Whether {@code name} is a setting that only an embedding application can have, although it is not an own property. No
     * other application may get it. A follower that serves others gives the same answer as a member.
     */
    public boolean isSettingOfEmbedding(String name) {
        return Embedding.hasNoOwner(name) && needsOpening(name);
    }

    /** Whether the application takes {@code name} as a setting of Quarkus or a library, and nobody has permitted it for all. */
    public boolean isOwnSetting(String name) {
        return (isOpened(name) || !reachedBy(name).isEmpty()) && !isProtected(name)
                && !matches(permitted, ParsedName.of(name).bare());
    }

    /** In an embedded store, the application needs no name for the settings that it has opened. */
    private boolean isOpened(String name) {
        return declared.opened().include(name)
                || (embedding.isEmbedded() && Embedding.hasNoOwner(name) && declared.opened().includeInAnyProfile(name));
    }

    public boolean isProtected(String name) {
        return isGuarded(name) && !LogLevelNames.isSetBy(name);
    }

    /** Whether the application can get a stored value of {@code name}, if only from an own property. */
    public boolean canBeStored(String name) {
        return !isProtected(name) || !isProtected(declared.opened().own(name));
    }

    /** Whether {@code name} can only be stored for an application that opens it. */
    public boolean needsOpening(String name) {
        String bare = ParsedName.of(name).bare();
        return matches(DEFAULT_PROTECTED, bare) && !matches(permitted, bare) && !LogLevelNames.isSetBy(name)
                && !StorableSettings.haveFormOf(name) && (matches(protectedNames, bare) || matches(SECURITY, bare));
    }

    /** Whether it is protected as a TLS or SASL setting that an extension passes to its library. */
    public boolean isProtectedForLibrary(String name) {
        return SecuritySettings.isSecurityOfLibrary(ParsedName.of(name).withoutProfile()) && isProtected(name);
    }

    /** Whether only administrators may change {@code name}: it concerns logging, the login, or the library of an extension. */
    public boolean isForAdministrators(String name) {
        return isRestrictedHere(name)
                || (otherLogins.test(name) && !isPermitted(ParsedName.of(name).bare())
                        && (!isGuarded(name) || isStorableForOthers(name)));
    }

    /** As {@link #isForAdministrators}, without what only the logins of other applications read. */
    public boolean isRestrictedHere(String name) {
        String bare = ParsedName.of(name).bare();
        return isOfLogging(name) || (((isListed(login, name) && !isPermitted(bare))
                || isOfLibrary(name)) && !isGuarded(name));
    }

    private boolean isOfLibrary(String name) {
        String bare = ParsedName.of(name).bare();
        return SecuritySettings.isPassedToLibrary(bare) && !matches(permitted, bare);
    }

    /** From now on, only administrators may change these names, which the application's login reads. */
    public synchronized void restrictLogin(Collection<String> globs) {
        login = login.with(globs);
    }

    /** @param isRead true for the stored names that the login of an application on another node reads */
    public void restrictOtherLogins(Predicate<String> isRead) {
        otherLogins = isRead;
    }

    /** The globs that the login and the logging of this application read, for the members of its store. */
    public List<String> ofLogin() {
        return Stream.concat(login.listed().stream(), logging.listed().stream()).filter(it -> !isPermitted(it)).toList();
    }

    /** Whether {@code name} is a log level that would be protected otherwise, or a setting of logging refers to it. */
    public boolean isOfLogging(String name) {
        return LogLevelNames.isSetBy(name) ? isGuarded(name)
                : isListed(logging, name) && !isGuarded(name) && !isPermitted(ParsedName.of(name).bare());
    }

    /**
     * Whether another application may have {@code name} among its {@link StorableSettings} or {@link OpenedSettings}, and the
     * operator has not protected it. Each application that does not have this setting still ignores the value.
     */
    public boolean isStorableForOthers(String name) {
        String bare = ParsedName.of(name).bare();
        boolean isSetting = StorableSettings.haveFormOf(name) ? !SecuritySettings.include(bare)
                : needsOpening(name) && SecuritySettings.mayBeOpened(name);
        return isSetting && referringSetting(name) == null
                && (!matches(protectedOnRequest, bare) || matches(permitted, bare));
    }

    private boolean isGuarded(String name) {
        String bare = ParsedName.of(name).bare();
        if (matches(OWN, bare)) {
            return true;
        }
        if (isOpened(name)) {
            return referringSetting(name) != null || (matches(protectedOnRequest, bare) && !matches(permitted, bare));
        }
        List<List<String>> reached = reachedBy(name);
        // The name of a REST client or of a header may look like a setting of security. Then it counts as one.
        if (!reached.isEmpty() && reached.stream().flatMap(List::stream)
                .noneMatch(it -> SecuritySettings.include(ParsedName.of(it).withoutProfile()))) {
            return referringSetting(name) != null
                    || (!isPermitted(bare) && reached.stream().anyMatch(this::isProtectedOnRequest));
        } else if (matches(SECURITY, bare) || SecuritySettings.isSecurityOfLibrary(bare)) {
            return !isPermitted(bare);
        }
        return (matches(protectedNames, bare) && !matches(permitted, bare)) || referringSetting(name) != null;
    }

    /**
     * A glob protects the whole setting, unless one of the names that it matches is permitted. So
     * {@code quarkus.*,!quarkus.rest-client.bank.*} permits the client, though its other names begin with {@code quarkus.} too.
     */
    private boolean isProtectedOnRequest(List<String> namesOfSetting) {
        List<String> bare = namesOfSetting.stream().map(it -> ParsedName.of(it).bare()).toList();
        return bare.stream().noneMatch(this::isPermitted)
                && protectedOnRequest.stream().map(glob -> bare.stream().filter(glob::matches).toList())
                        .anyMatch(matched -> !matched.isEmpty() && matched.stream().noneMatch(it -> matches(permitted, it)));
    }

    /** For each setting of {@link StorableSettings} whose value {@code name} can change, its names. */
    private List<List<String>> reachedBy(String name) {
        StorableSettings storable = declared.settings();
        List<StorableSettings.Setting> settings = storable == null ? List.of() : storable.settingsOf(name);
        return settings.isEmpty() ? List.of() : settings.stream().flatMap(it -> it.reachedBy(name)).distinct().toList();
    }

    /** All names of the setting of {@link StorableSettings} that is called {@code name}; empty if there is none. */
    public List<String> namesOfSetting(String name) {
        return reachedBy(name).stream().filter(it -> it.contains(name)).flatMap(List::stream).toList();
    }

    private boolean isListed(NameListMatcher listed, String name) {
        return listed.include(name) || (declared.settings() != null && !listed.listed().isEmpty()
                && reachedBy(name).stream().flatMap(List::stream).anyMatch(listed::include));
    }

    /**
     * Whether a right for some names extends to {@code name}: a right for one name of a setting is one for all of them.
     *
     * @param covers true for the names for which the right was given
     */
    public boolean isCovered(String name, Predicate<String> covers) {
        StorableSettings storable = declared.settings();
        if (covers.test(name)) {
            return true;
        }
        List<StorableSettings.Setting> settings = storable == null ? List.of() : storable.settingsOf(name);
        // Two REST clients may share a name.
        return !settings.isEmpty()
                && settings.stream().allMatch(it -> it.names().contains(name) && it.names().stream().anyMatch(covers));
    }

    /** From now on, {@code names} are protected, unless they are permitted one by one: {@code setting} refers to them. */
    public void protectReferences(String setting, Collection<String> names) {
        names.forEach(it -> references.putIfAbsent(ParsedName.of(it).bare(), SecuritySettings.shown(setting)));
    }

    /** The globs of {@code names.trial}, {@code names.approval} and the login, and the names to which these settings refer. */
    public List<String> listed() {
        return Stream.concat(Stream.of(triedFirst, approved).flatMap(RestrictedNames::listed), login.listed().stream())
                .toList();
    }

    /** Whether changes of {@code setting} need a trial, an approval or an administrator, at least for one application. */
    public boolean isRestricted(String setting) {
        return Stream.of(triedFirst, approved).flatMap(it -> it.listsOfSetting(setting)).anyMatch(it -> isListed(it, setting))
                || LoggingSettings.include(setting) || isListed(login, setting) || isOfLibrary(setting);
    }

    /**
     * From now on, changes of {@code names} need what a change of {@code setting} needs, which refers to them.
     *
     * @param names may be globs
     * @param canBeTried false if the application uses a new value of {@code setting} only after a restart
     */
    public synchronized void restrictReferences(String setting, Collection<String> names, boolean canBeTried) {
        approved = approved.with(setting, list -> isListed(list, setting), names);
        if (canBeTried) {
            triedFirst = triedFirst.with(setting, list -> isListed(list, setting), names);
        }
        if (LoggingSettings.include(setting)) {
            logging = logging.with(names);
        }
        if (isListed(login, setting) || isOfLibrary(setting)) {
            restrictLogin(names);
        }
    }

    /**
     * The security setting that refers to {@code name}, to another name of the same setting, or to the list of which it is an
     * element; null if none does.
     */
    public @Nullable String referringSetting(String name) {
        if (references.isEmpty()) {
            return null;
        }
        String setting = referringToName(name);
        return setting != null || declared.settings() == null || isPermitted(ParsedName.of(name).bare()) ? setting
                : reachedBy(name).stream().flatMap(List::stream).map(this::referringToName).filter(Objects::nonNull).findFirst()
                        .orElse(null);
    }

    private @Nullable String referringToName(String name) {
        String bare = ParsedName.of(name).bare();
        String setting = references.get(bare);
        for (String list : ParsedName.of(bare).beforeBrackets()) {
            setting = setting == null ? references.get(list) : setting;
        }
        return setting == null || isPermitted(bare) ? null : setting;
    }

    /** Whether settings of the application's security may have the replicated value of {@code name}. */
    public boolean mayChangeSecurity(String name) {
        return !isProtected(name) && (SecuritySettings.include(name) || isPermitted(ParsedName.of(name).bare())
                || (isOpened(name) && SecuritySettings.isOfCors(ParsedName.of(name).withoutProfile())));
    }

    private boolean isPermitted(String bare) {
        return permitted.stream().anyMatch(it -> it.isExactly(bare));
    }

    /** Whether only the application may read the value. */
    public boolean isSecret(String name) {
        Boolean isSecret = secretVerdicts.get(name);
        if (isSecret == null) {
            isSecret = declared.secret().test(name) || isSecretByName(name);
            if (secretVerdicts.size() >= VERDICTS_MAX) {
                secretVerdicts.clear();
            }
            // A request may have an invalid name of any length.
            if (name.length() <= PropertyName.BYTES_MAX) {
                secretVerdicts.put(name, isSecret);
            }
        }
        return isSecret;
    }

    /** As {@link #isSecret(String)}, but a URL with a password is secret too, and a feature flag is not. */
    public boolean isSecret(String name, String value) {
        return (isSecret(name) && !isReadableFlag(name, value)) || hasPassword(name, value);
    }

    /**
     * Whether this is a flag of booleans or numbers. It is secret only if the operator has set {@code names.secret}, and that
     * list has its name.
     *
     * @param value null or empty for none
     */
    @SuppressWarnings("ReferenceEquality")
    public boolean isReadableFlag(String name, @Nullable String value) {
        return secretNames == SECRET && FeatureFlags.isName(name) && !declared.secret().test(name)
                && (value == null || value.isEmpty() || FeatureFlags.isValueWithoutText(value));
    }

    /** Only in a setting that needs opening. For other names the writer decides, because clients may read them. */
    public boolean hasPassword(String name, String value) {
        return (value.indexOf('@') >= 0 || value.indexOf('=') >= 0) && needsOpening(name) && EmbeddedPasswords.areIn(value);
    }

    /** As {@link #isSecret(String)}, for a build that does not declare {@code name} as a secret. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isSecretByName(String name) {
        String bare = ParsedName.of(name).bare();
        return matches(OWN_SECRETS, bare) || RestClientHeaderNames.hasCredentials(bare)
                || (matches(EXPORTER_HEADERS, bare) && needsOpening(name))
                || (secretNames.test(name) && !LogLevelNames.isSetBy(name)
                        && (secretNames != SECRET || !declared.plain().test(name)));
    }

    /** Whether the new values of some names must be tried. */
    public boolean haveTrials() {
        return !triedFirst.isEmpty();
    }

    /** Whether a new value of {@code name} must be tried before it is written. */
    public boolean isTriedFirst(String name) {
        return haveTrials() && triedFirst.listsOf(withOwner(name)).anyMatch(it -> isListed(it, name));
    }

    /** Whether a list for the application in the profile of {@code name} requires a trial. */
    public boolean isTriedForApplication(String name) {
        return triedFirst.applicationListsOf(withOwner(name)).anyMatch(it -> isListed(it, name));
    }

    /** Whether a second person must approve a change of {@code name}. */
    public boolean needsApproval(String name) {
        return haveApprovals() && approved.listsOf(withOwner(name)).anyMatch(it -> isListed(it, name));
    }

    /** The lists of an embedding application also hold for its settings that are not stored as own properties. */
    private String withOwner(String name) {
        String application = embedding.application();
        return application != null && isSettingOfEmbedding(name)
                ? ParsedName.withProfile(application, ParsedName.of(name).withoutProfile())
                : name;
    }

    /** Whether a second person must approve the changes of some names. */
    public boolean haveApprovals() {
        return !approved.isEmpty();
    }

    /** From now on, no change needs approval: the callers are unknown. */
    public synchronized void turnOffApprovals() {
        approved = RestrictedNames.NONE;
    }

    /**
     * The rules by which nodes of one cluster may decide what is secret, that of this node first: others may run an earlier
     * version, or another build of the application.
     */
    @SuppressWarnings("ReferenceEquality")
    public List<Predicate<String>> secretRules() {
        return secretNames == SECRET
                ? List.of(this::isSecret, this::isSecretByName, SECRET, SecretNames::haveSecretWord, anyOf(FORMER_SECRETS))
                : List.of(this::isSecret, this::isSecretByName, secretNames);
    }

    static List<Glob> globs(List<String> globs) {
        return globs.stream().map(Glob::new).toList();
    }

    static boolean matches(List<Glob> globs, String bare) {
        for (Glob glob : globs) {
            if (glob.matches(bare)) {
                return true;
            }
        }
        return false;
    }
}
