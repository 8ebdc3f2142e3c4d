package io.quarkiverse.raftconfig.runtime.schema;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.properties.name.DeclaredNames;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.OpenedSettings;
import io.quarkiverse.raftconfig.properties.name.ParsedName;

/** All properties that this build of the application declares. Immutable. */
public final class Schema {
    private static final String QUARKUS = "quarkus.";

    private final String fingerprint;
    private final List<MappingRoot> roots;
    private final List<MappingRoot> mappings;
    /** Also those that declare no property. */
    private final List<PropertyDeclaration> all;
    private final List<PropertyDeclaration> declarations;
    private final Map<String, List<PropertyDeclaration>> byName = new HashMap<>();
    private final Map<String, List<PropertyDeclaration>> readByName;
    private final List<Wild> wild = new ArrayList<>();
    /** Whether one of {@link #wild} can match a name outside of {@code quarkus}. */
    private final boolean hasOwnWild;
    private final boolean declaresMaps;
    private final boolean declaresSecrets;
    private final boolean declaresSettings;
    private final boolean opensSettings;
    private final boolean listsNames;
    /** The beginnings of the names that extensions pass to their libraries. */
    private final List<String> libraries;
    /** Those below {@code quarkus} that are the application's own, and not of an extension. */
    private final Set<String> ownPrefixes;
    private final @Nullable PropertyDeclaration flagCheck;

    private record Wild(NamePattern pattern, PropertyDeclaration declaration) {
    }

    Schema(String fingerprint, List<MappingRoot> roots, List<PropertyDeclaration> all) {
        this.all = all;
        List<PropertyDeclaration> declarations = all.stream()
                .filter(it -> !it.has(DeclarationTrait.LIBRARY) && !it.has(DeclarationTrait.FLAG_CHECK)
                        && !it.has(DeclarationTrait.LISTING) && !it.has(DeclarationTrait.READ_BY_NAME))
                .toList();
        this.readByName = all.stream().filter(it -> it.has(DeclarationTrait.READ_BY_NAME))
                .collect(Collectors.groupingBy(PropertyDeclaration::name));
        this.listsNames = all.stream().anyMatch(it -> it.has(DeclarationTrait.LISTING));
        this.flagCheck = all.stream().filter(it -> it.has(DeclarationTrait.FLAG_CHECK)).findFirst().orElse(null);
        this.libraries = all.stream().filter(it -> it.has(DeclarationTrait.LIBRARY)).map(PropertyDeclaration::name).toList();
        this.opensSettings = all.stream().anyMatch(PropertyDeclaration::isBelowOpenedPrefix);
        this.ownPrefixes = all.stream().filter(it -> it.has(DeclarationTrait.INJECTED) && it.name().startsWith(QUARKUS))
                .map(it -> extensionOf(it.name())).collect(Collectors.toSet());
        this.fingerprint = fingerprint;
        this.roots = List.copyOf(roots);
        this.mappings = roots.stream().filter(it -> !it.isClass()).toList();
        this.declarations = List.copyOf(declarations);
        this.declaresMaps = declarations.stream().anyMatch(Schema::isMap);
        this.declaresSecrets = declarations.stream().anyMatch(it -> it.has(DeclarationTrait.SECRET));
        boolean hasSettings = false;
        for (PropertyDeclaration declaration : declarations) {
            hasSettings |= declaration.has(DeclarationTrait.SETTING);
            if (NamePattern.isWild(declaration.name())) {
                wild.add(new Wild(NamePattern.of(declaration), declaration));
            } else {
                byName.computeIfAbsent(declaration.name(), it -> new ArrayList<>()).add(declaration);
            }
        }
        byName.replaceAll((name, places) -> List.copyOf(places));
        this.declaresSettings = hasSettings;
        this.hasOwnWild = wild.stream().anyMatch(it -> !it.declaration.name().startsWith(QUARKUS));
    }

    /** The schema that the build has added to the application; empty if there is none. */
    public static Schema of(ClassLoader application) {
        return of(application, SchemaTextFormat.RESOURCE);
    }

    static Schema of(ClassLoader application, String resource) {
        try (InputStream text = application.getResourceAsStream(resource)) {
            return SchemaTextFormat.read(text == null ? SchemaTextFormat.write(List.of(), List.of())
                    : new String(text.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + resource, e);
        }
    }

    /** Without the settings that only followers open. The fingerprint stays that of the build. */
    public Schema ofMember() {
        return new Schema(fingerprint, roots, all.stream().filter(it -> !it.has(DeclarationTrait.ONLY_FOLLOWERS)).toList());
    }

    /** The SHA-256 of its text, in hexadecimal. It is equal for builds with equal declarations. */
    public String fingerprint() {
        return fingerprint;
    }

    /** Sorted by name. */
    public List<PropertyDeclaration> declarations() {
        return declarations;
    }

    /** The places that pass a constant name to {@code Config}, in any order. They are not among the {@link #declarations}. */
    public Stream<PropertyDeclaration> readsByName() {
        return readByName.values().stream().flatMap(List::stream);
    }

    /** Whether one of {@link #readsByName} has {@code name}, which has no profile. */
    public boolean isReadByName(String name) {
        return readByName.containsKey(name);
    }

    /** Empty without the extension for OpenFeature. */
    Optional<PropertyDeclaration> flagCheck() {
        return Optional.ofNullable(flagCheck);
    }

    /** Each {@code @ConfigMapping}, sorted by prefix. */
    public List<MappingRoot> mappings() {
        return mappings;
    }

    /** The mappings and the classes with {@code @ConfigProperties}: each is built as a whole when the application starts. */
    public List<MappingRoot> roots() {
        return roots;
    }

    /** @param name with or without a profile in front; or as it is declared, with wildcards */
    public List<PropertyDeclaration> declarationsOf(String name) {
        String plain = ParsedName.of(name).withoutProfile();
        List<PropertyDeclaration> exact = byName.getOrDefault(plain, List.of());
        // Each build opens settings of Quarkus, which must not slow down the application's own names.
        if (!hasOwnWild && !plain.startsWith(QUARKUS)) {
            return exact;
        }
        List<PropertyDeclaration> found = new ArrayList<>(exact);
        ParsedName parsed = ParsedName.of(plain);
        for (Wild it : wild) {
            if (it.pattern.matches(parsed) || it.declaration.name().equals(plain)) {
                found.add(it.declaration);
            }
        }
        if (opensSettings
                && found.stream().anyMatch(it -> it.has(DeclarationTrait.SETTING) || it.has(DeclarationTrait.OTHER_NAME))) {
            // A setting that is live stays so.
            found.removeIf(PropertyDeclaration::isBelowOpenedPrefix);
        }
        return found;
    }

    /** Whether {@code name} is a run-time setting that is tunable, or below an opened prefix. */
    public boolean isOpened(String name) {
        return phaseOf(name) == DeclarationTrait.OPENED;
    }

    /** Whether {@code name} is below an opened prefix, but the build has fixed it. */
    public boolean isFixed(String name) {
        return phaseOf(name) == DeclarationTrait.FIXED;
    }

    /** The declaration with the longest literal part decides: the star of a map also matches other settings. */
    private @Nullable DeclarationTrait phaseOf(String name) {
        List<PropertyDeclaration> found = opensSettings ? declarationsOf(name) : List.of();
        return found.isEmpty() ? null
                : found.stream().filter(PropertyDeclaration::isBelowOpenedPrefix)
                        .max(Comparator.<PropertyDeclaration> comparingInt(it -> it.name().replace(".*", "").length())
                                .thenComparing(it -> it.has(DeclarationTrait.FIXED)))
                        .map(it -> it.has(DeclarationTrait.FIXED) ? DeclarationTrait.FIXED : DeclarationTrait.OPENED)
                        .orElse(null);
    }

    /** Whether the build has {@link DeclarationTrait#SETTING}s, because of the setting {@code live}. */
    public boolean declaresSettings() {
        return declaresSettings;
    }

    /** Whether code of the application lists the names of its configuration, so that it may use any name. */
    public boolean listsNames() {
        return listsNames;
    }

    /** Whether Quarkus or a library may read {@code name}, although it is not declared. */
    public boolean isOfPlatform(String name) {
        if (name.startsWith(QUARKUS)) {
            return ownPrefixes.stream().noneMatch(prefix -> ParsedName.isBelow(prefix, name));
        }
        return !libraries.isEmpty()
                && libraries.stream().anyMatch(start -> name.regionMatches(true, 0, start, 0, start.length()));
    }

    /** The beginnings of the names that may be {@link #isOfPlatform of the platform}. */
    public Stream<String> platformPrefixes() {
        return Stream.concat(Stream.of(QUARKUS), libraries.stream());
    }

    /** {@code quarkus.http} for {@code quarkus.http.port}. */
    public static String extensionOf(String name) {
        int end = name.indexOf('.', name.indexOf('.') + 1);
        return end < 0 ? name : name.substring(0, end);
    }

    /** Whether the application declares {@code name}, or has a mapping with a prefix of it. */
    public boolean isRead(String name) {
        for (MappingRoot root : roots) {
            if (ParsedName.isBelow(root.prefix(), name)) {
                return true;
            }
        }
        return !declarationsOf(name).isEmpty();
    }

    /**
     * The map or list for which a declared name stands: {@code fees} for {@code fees.*.label}. Other names stay as they are.
     */
    public static String withoutWildcards(String declared) {
        return NamePattern.isWild(declared) ? new NamePattern(declared, NamePattern.Key.SEGMENT).whole() : declared;
    }

    /** The innermost element of a list or map in a mapping that contains {@code name}; the plain name if there is none. */
    public String elementAround(String name) {
        ParsedName plain = ParsedName.of(ParsedName.of(name).withoutProfile());
        return wild.stream().filter(it -> it.declaration.mapped()).map(it -> it.pattern.element(plain)).filter(Objects::nonNull)
                .min(Comparator.comparingInt(String::length)).orElse(plain.toString());
    }

    /**
     * The outermost element of a list or map in a mapping that contains {@code name}, without quotes; empty if there is none.
     */
    public String outermostElement(String name) {
        return outermostElements(ParsedName.of(name)).min(Comparator.comparingInt(String::length)).orElse("");
    }

    private Stream<String> outermostElements(ParsedName name) {
        return wild.stream().filter(it -> it.declaration.mapped()).flatMap(it -> it.pattern.outermostElement(name).stream());
    }

    /**
     * Prefixes of all that a write of {@code names} can break in mappings: of lists and maps only the elements that contain
     * them, except where a constraint may depend on other elements.
     */
    public Set<String> partsConcerned(Collection<String> names) {
        Set<String> parts = new HashSet<>(byName.keySet());
        roots.forEach(it -> parts.addAll(it.constrained()));
        parts.addAll(names);
        names.stream().map(ParsedName::of).flatMap(this::outermostElements).forEach(parts::add);
        return parts;
    }

    /**
     * The names of all parts that an element of a map or list can have, whether they exist or not: {@code fees.new.percent} for
     * {@code fees.new.}, if a mapping declares {@code fees.*.percent}.
     */
    public Stream<String> partsBelow(String prefix) {
        ParsedName parsed = ParsedName.of(prefix);
        return wild.stream().flatMap(it -> Stream.ofNullable(it.pattern.partBelow(parsed)));
    }

    /**
     * The mappings with a prefix of {@code name}, if no mapping contains {@code name}. Empty if a mapping has no prefix: then
     * SmallRye Config accepts every name.
     */
    public List<MappingRoot> notMappedBy(String name) {
        String plain = ParsedName.of(name).withoutProfile();
        // Not a stream: each listing of names calls this for every stored one.
        List<MappingRoot> around = new ArrayList<>();
        for (MappingRoot mapping : mappings) {
            if (mapping.contains(plain)) {
                around.add(mapping);
            }
        }
        boolean known = around.isEmpty() || mappings.stream().anyMatch(it -> it.prefix().isEmpty())
                || declarationsOf(name).stream().anyMatch(PropertyDeclaration::mapped);
        return known ? List.of() : List.copyOf(around);
    }

    /** False if the application declares {@code name} as a property of its own, and not as an element of a list or map. */
    public boolean mayBeElement(String name) {
        List<PropertyDeclaration> declared = declarationsOf(name);
        return declared.isEmpty() || declared.stream().anyMatch(it -> NamePattern.isWild(it.name()));
    }

    /** By name, a place that injects it, and of which the build does not know how long it lives. */
    public Map<String, String> placesOfUnknownLifetime() {
        return declarations.stream()
                .filter(it -> it.has(DeclarationTrait.LIFETIME_UNKNOWN) && it.has(DeclarationTrait.INJECTED))
                .collect(Collectors.toMap(PropertyDeclaration::name, PropertyDeclaration::declaredBy, (first, other) -> first));
    }

    /** Whether {@code name} is declared as a map anywhere. */
    public boolean isMap(String name) {
        return declaresMaps && declarationsOf(name).stream().anyMatch(Schema::isMap);
    }

    /** Whether a {@code @ConfigMapping} declares {@code name} as a map. It can't read a map in one text, {@code a=1;b=2}. */
    public boolean isMappedMap(String name) {
        return declaresMaps && declarationsOf(name).stream().anyMatch(it -> isMap(it) && it.mapped());
    }

    /** Whether {@code name} is a map that the application reads in one text as well as by entry. */
    public boolean isInjectedMap(String name) {
        return isMap(name) && !isMappedMap(name);
    }

    /** Whether only mappings declare {@code name}, and only as a map. Then nothing reads a value with that name. */
    public boolean isOnlyMappedMap(String name) {
        return isMappedMap(name) && declarationsOf(name).stream().allMatch(it -> isMap(it) && it.mapped());
    }

    /** Whether a mapping declares names with any key directly below {@code name}. */
    boolean hasMappedEntries(String name) {
        ParsedName entry = ParsedName.of(ParsedName.of(name).withoutProfile() + ".key");
        return wild.stream().filter(it -> it.declaration.mapped())
                .flatMap(it -> ParsedName.of(it.declaration.name()).segments().stream())
                .anyMatch(key -> key.written().equals("*")
                        && new NamePattern(key.upToHere(), NamePattern.Key.SEGMENT).matches(entry));
    }

    /** Whether all places that declare {@code name} declare a single value, not a list or map. */
    public boolean isSingle(String name) {
        List<PropertyDeclaration> found = declarationsOf(name);
        return !found.isEmpty() && found.stream().allMatch(it -> it.has(DeclarationTrait.ONE_TEXT) || !it.type().hasSeveral());
    }

    /** Whether all places that declare {@code name} declare a number, a duration, a size or a boolean. */
    public boolean isNumberOrSwitch(String name) {
        List<PropertyDeclaration> found = declarationsOf(name);
        return !found.isEmpty() && found.stream().allMatch(it -> it.type().isNumber() || it.type().isBoolean());
    }

    /** A name with another profile may belong to an application that lacks these declarations, and keeps a secret there. */
    private boolean isDeclaredNotSecret(String name, @Nullable String application) {
        String profile = ParsedName.of(name).profile();
        List<PropertyDeclaration> found = profile == null || profile.equals(application) ? declarationsOf(name) : List.of();
        return !found.isEmpty() && found.stream().allMatch(it -> it.has(DeclarationTrait.FLAG));
    }

    /** Whether the application evaluates {@code name} as a feature flag. */
    public boolean isFlag(String name) {
        return FeatureFlags.isName(name) && declarationsOf(name).stream().anyMatch(it -> it.has(DeclarationTrait.FLAG));
    }

    /** Whether a mapping declares {@code name} as a {@code Secret}. */
    public boolean isSecret(String name) {
        return declaresSecrets && declarationsOf(name).stream().anyMatch(it -> it.has(DeclarationTrait.SECRET));
    }

    /**
     * What these declarations add to the rules for names.
     *
     * @param propertyOf returns the property to which a stored name belongs: a plan for a secret is secret too
     * @param application the setting of that name; null if it is not set
     */
    public DeclaredNames declaredNames(UnaryOperator<String> propertyOf, @Nullable String application) {
        return new DeclaredNames(name -> isNumberOrSwitch(name) || isDeclaredNotSecret(propertyOf.apply(name), application),
                name -> isSecret(propertyOf.apply(name)),
                declaresSettings ? new DeclaredSettings(this) : null,
                opensSettings ? new OpenedSettings(application, this::isOpened) : OpenedSettings.NONE);
    }

    /** Whether lists for people leave out {@code name}, because they have another name of the same setting. */
    public boolean isOtherName(String name) {
        List<PropertyDeclaration> found = declaresSettings ? declarationsOf(name) : List.of();
        return !found.isEmpty() && found.stream().allMatch(it -> it.has(DeclarationTrait.OTHER_NAME));
    }

    private static boolean isMap(PropertyDeclaration declaration) {
        return declaration.type().is(Map.class) && !declaration.has(DeclarationTrait.ONE_TEXT);
    }

    /**
     * When the application sees a new value of it, by its declarations alone. {@code uses.PropertyUsageAnalyzer} knows more.
     */
    public ChangeEffect effect(String name) {
        List<PropertyDeclaration> found = declarationsOf(name);
        if (found.isEmpty()) {
            // Most properties of the platform are not in the schema. It reads them once, but log levels are applied at once.
            return LogLevelNames.isSetBy(name) ? ChangeEffect.LIVE
                    : isOfPlatform(ParsedName.of(name).withoutProfile()) ? ChangeEffect.RESTART : ChangeEffect.UNUSED;
        }
        return found.stream().anyMatch(PropertyDeclaration::live) ? ChangeEffect.LIVE : ChangeEffect.RESTART;
    }
}
