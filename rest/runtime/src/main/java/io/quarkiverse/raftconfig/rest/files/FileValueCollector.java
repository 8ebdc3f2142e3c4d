package io.quarkiverse.raftconfig.rest.files;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * Collects the values of a file by name while it is read, up to the limits of an import. These count the resulting names and
 * values, because a small file with nested names can expand to a very large number of bytes. As in Quarkus, the last value of
 * a name counts, and a name with several profiles, such as {@code %dev,test.a}, sets the value for each profile that has no
 * value of its own. The values of a {@linkplain SpringDocuments document for some profiles} get these profiles.
 */
public final class FileValueCollector {
    /** A list of ConfigMaps has files. One of these may be a ConfigMap again, with files of its own. */
    private static final int PARTS_DEPTH_MAX = 3;

    private final NavigableMap<String, @Nullable String> byName = new TreeMap<>();
    private final NavigableMap<String, @Nullable String> ofSeveralProfiles = new TreeMap<>();
    /** The current document. Its condition may come last. */
    private final Map<String, @Nullable String> document = new LinkedHashMap<>();
    private final SpringDocuments spring = new SpringDocuments();
    private final Set<String> variables = new TreeSet<>();
    private final Set<String> withheld = new TreeSet<>();
    private final List<CodedReason> otherObjects = new ArrayList<>();
    private final FileLimits limits;
    private final int depth;
    private long charactersOfDocument;
    private long characters;

    private boolean emptyOnPurpose;
    private boolean hasDocumentForAll;

    FileValueCollector(FileLimits limits) {
        this(limits, 0);
    }

    private FileValueCollector(FileLimits limits, int depth) {
        this.limits = limits;
        this.depth = depth;
    }

    /** For a ConfigMap or a file within this file. */
    FileValueCollector forPart() {
        if (depth == PARTS_DEPTH_MAX) {
            throw Problem.invalid("body", "has ConfigMaps within each other. Import the innermost one");
        }
        return new FileValueCollector(limits, depth + 1);
    }

    FileLimits limits() {
        return limits;
    }

    /** @param value null for a name without a value */
    void add(String written, @Nullable String value) {
        charactersOfDocument += length(written, value);
        limits.requireRoomForCharacters(characters + charactersOfDocument);
        limits.countText(written.length());
        String name = shortened(written);
        limits.claim(MemoryEstimates.NODE + name.length());
        if (value != null) {
            // The order decides between names with several profiles.
            document.remove(name);
        }
        document.putIfAbsent(name, value);
        limits.requireRoomFor(2L * document.size());
    }

    /**
     * Cuts a name that is too long, because the work for its parts grows with the square of its length. The rest is never
     * valid, even without its profile, so the import rejects or skips it like any invalid name.
     */
    private static String shortened(String name) {
        return name.length() > PropertyName.BYTES_MAX ? name.substring(0, PropertyName.BYTES_MAX) + '\u2026' : name;
    }

    /** Notes that the file marks {@code name} as an export marks a secret. The importing store may not know the secret. */
    void markWithheld(String name) {
        withheld.add(shortened(name));
    }

    public Set<String> withheld() {
        return Collections.unmodifiableSet(withheld);
    }

    /** Notes that {@code name} is that of an environment variable. */
    void markVariable(String name) {
        if (name.length() <= PropertyName.BYTES_MAX) {
            variables.add(name);
        }
    }

    /** The names that stand for properties as environment variables do. */
    public Set<String> variables() {
        return Collections.unmodifiableSet(variables);
    }

    void addOtherObject(CodedReason reason) {
        limits.claim(MemoryEstimates.ofWritten("", reason.message()));
        otherObjects.add(reason);
    }

    /** The objects of Kubernetes that were left out, because they have no properties. */
    public List<CodedReason> otherObjects() {
        return List.copyOf(otherObjects);
    }

    /** Takes over what was found in a part of this file, besides its values. */
    void addNotesOf(FileValueCollector part) {
        variables.addAll(part.variables);
        withheld.addAll(part.withheld);
        otherObjects.addAll(part.otherObjects);
    }

    /** Values count only after this. */
    void endDocument() {
        limits.countDocument();
        hasDocumentForAll |= spring.read(document, this::keep, byName::remove, limits);
        document.clear();
        charactersOfDocument = 0;
    }

    private void keep(String withProfiles, @Nullable String value) {
        String name = shortened(withProfiles);
        ParsedName parsed = ParsedName.of(name);
        String profiles = parsed.profile();
        if (profiles == null || !profiles.contains(",")) {
            put(byName, name, value);
            return;
        }
        for (String profile : profiles.split(",", -1)) {
            if (!profile.isBlank()) {
                put(ofSeveralProfiles, ParsedName.withProfile(profile.strip(), parsed.withoutProfile()), value);
            }
        }
    }

    private void put(SortedMap<String, @Nullable String> values, String name, @Nullable String value) {
        characters += length(name, value);
        limits.requireRoomForCharacters(characters);
        if (depth == 0) {
            limits.claim(MemoryEstimates.ofWritten(name, value));
        } else {
            limits.countVisit(name.length());
        }
        if (value == null) {
            values.putIfAbsent(name, null);
        } else {
            values.put(name, value);
        }
        limits.requireRoomFor(2L * (byName.size() + ofSeveralProfiles.size()));
    }

    private static int length(String name, @Nullable String value) {
        return name.length() + (value == null ? 0 : value.length());
    }

    /** Whether all values are from documents of Spring for some profiles. */
    public boolean isOnlyForProfiles() {
        return !hasDocumentForAll && !byName.isEmpty();
    }

    void markEmptyOnPurpose() {
        emptyOnPurpose = true;
    }

    /** Whether the file is <code>{}</code>. */
    public boolean isEmptyOnPurpose() {
        return emptyOnPurpose;
    }

    /** The values; null for a name without a value, such as a secret in an export. */
    public SortedMap<String, @Nullable String> byName() {
        SortedMap<String, @Nullable String> all = new TreeMap<>(ofSeveralProfiles);
        byName.forEach((name, value) -> {
            if (value != null || !all.containsKey(name)) {
                all.put(name, value);
            }
        });
        return Collections.unmodifiableSortedMap(all);
    }
}
