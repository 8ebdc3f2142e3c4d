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
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.reason.CodedReason;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * Collects the values of a file by name while it is read, up to the limits of an import. These count the resulting names and
 * values, because a small file with nested names can expand to a very large number of bytes. As in Quarkus, the last value of
 * a name counts, and a name with several profiles, such as {@code %dev,test.a}, sets the value for each profile that has no
 * value of its own. The values of a {@linkplain SpringDocuments document for some profiles} get these profiles.
 */
public final class FileValueCollector {
    /** Has an underscore, or no small letter. */
    private static final Pattern VARIABLE = Pattern.compile("(?=.*_)\\w+|[A-Z][A-Z0-9]*");
    /** The minimum size that a name or value counts for, because it needs more memory than its text. */
    private static final int EACH_BYTES = 32;

    private final NavigableMap<String, @Nullable String> byName = new TreeMap<>();
    private final NavigableMap<String, @Nullable String> ofSeveralProfiles = new TreeMap<>();
    /** The current document. Its condition may come last. */
    private final Map<String, @Nullable String> document = new LinkedHashMap<>();
    private final SpringDocuments spring = new SpringDocuments();
    private final Set<String> variables = new TreeSet<>();
    private final List<CodedReason> otherObjects = new ArrayList<>();
    private final long charactersMax;
    private long charactersOfDocument;
    private long characters;
    private long visited;
    private boolean emptyOnPurpose;
    private boolean hasDocumentForAll;

    /** @param bytesMax the limit of an import; each character counts as one byte */
    FileValueCollector(long bytesMax) {
        this.charactersMax = bytesMax;
    }

    /** For a file within this file. */
    FileValueCollector ofSameSize() {
        return new FileValueCollector(charactersMax);
    }

    /** Counts a name or value that is read, even if it is not added. Rejects the file if it has too many. */
    void count() {
        requireRoomFor(++visited);
    }

    /** @throws Problem if a file may not have so many names and values */
    void requireRoomFor(long namesAndValues) {
        if (namesAndValues > charactersMax / EACH_BYTES) {
            throw Problem.tooLarge("The file has more than " + charactersMax / EACH_BYTES
                    + " names and values. Split it, or raise quarkus.raft-config.limits.import-size: it allows one per "
                    + EACH_BYTES + " bytes");
        }
    }

    /** @param value null for a name without a value */
    void add(String name, @Nullable String value) {
        charactersOfDocument += length(name, value);
        requireRoomForCharacters(characters + charactersOfDocument);
        if (value != null) {
            // The order decides between names with several profiles.
            document.remove(name);
        }
        document.putIfAbsent(name, value);
        requireRoomFor(2L * document.size());
    }

    /** Notes that {@code name} comes from a place where it may be the name of an environment variable. */
    void markVariable(String name) {
        if (VARIABLE.matcher(name).matches()) {
            variables.add(name);
        }
    }

    /** The names that stand for properties as environment variables do. */
    public Set<String> variables() {
        return Collections.unmodifiableSet(variables);
    }

    void addOtherObject(CodedReason reason) {
        otherObjects.add(reason);
    }

    /** The objects of Kubernetes that were left out, because they have no properties. */
    public List<CodedReason> otherObjects() {
        return List.copyOf(otherObjects);
    }

    /** Takes over what was found in a part of this file, besides its values. */
    void addNotesOf(FileValueCollector part) {
        variables.addAll(part.variables);
        otherObjects.addAll(part.otherObjects);
    }

    /** Values count only after this. */
    void endDocument() {
        hasDocumentForAll |= spring.read(document, this::keep, byName::remove);
        document.clear();
        charactersOfDocument = 0;
    }

    private void keep(String name, @Nullable String value) {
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
        requireRoomForCharacters(characters);
        if (value == null) {
            values.putIfAbsent(name, null);
        } else {
            values.put(name, value);
        }
        requireRoomFor(2L * (byName.size() + ofSeveralProfiles.size()));
    }

    private static int length(String name, @Nullable String value) {
        return name.length() + (value == null ? 0 : value.length());
    }

    void requireRoomForCharacters(long count) {
        if (count > charactersMax) {
            throw Problem.tooLarge("The names and values in the file have more than " + charactersMax
                    + " bytes. Split the file, or raise quarkus.raft-config.limits.import-size");
        }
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
