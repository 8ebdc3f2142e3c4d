package io.quarkiverse.raftconfig.rest.imports;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.writes.WriteValidator;

/**
 * Recognizes the secrets of an imported file. An export has a placeholder for each secret, and that must not overwrite the
 * stored value.
 *
 * @param now the properties of the store
 * @param file its values, by stored name
 */
record ImportedSecrets(ConfigTable now, NameRules names, Map<String, @Nullable String> file) {

    /** Nothing, asterisks, or these in quotes, which a {@code .properties} file takes for a part of the value. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\s*([\"']?)(\\*{3,})?\\1\\s*");

    boolean isSecret(String name) {
        Property stored = now.properties().get(name);
        String value = file.get(name);
        boolean hasValue = value != null && !value.isEmpty();
        boolean isFlag = hasValue ? names.isReadableFlag(name, value)
                : (stored != null && names.isReadableFlag(name, stored.value()));
        return (names.isSecret(name) && !isFlag) || PropertyViews.isSecret(stored, names);
    }

    /** The same values, but an empty secret, such as {@code shop.token=}, has none. */
    SortedMap<String, @Nullable String> withoutPlaceholders(SortedMap<String, @Nullable String> values) {
        SortedMap<String, @Nullable String> real = new TreeMap<>();
        values.forEach((name, value) -> real.put(name,
                value != null && PLACEHOLDER.matcher(value).matches() && isSecret(name) ? null : value));
        return real;
    }

    /**
     * Removes the new values of secrets that the store has. In a list that changes otherwise, they stay: the stored secret may
     * belong to another element.
     */
    void removeStored(List<Change> differences) {
        Predicate<Change> isStored = it -> it.value() != null && isSecret(it.name()) && now.get(it.name()).isPresent();
        Set<String> changedLists = differences.stream().filter(isStored.negate())
                .flatMap(it -> ParsedName.of(it.name()).listsAround().stream()).collect(Collectors.toSet());
        differences.removeIf(isStored.and(it -> Collections.disjoint(changedLists, ParsedName.of(it.name()).listsAround())));
    }

    /** The stored secrets for which the file has a value that {@code changes} don't write. It may be another one. */
    List<String> kept(Predicate<String> isImported, List<Change> changes) {
        Set<String> written = changes.stream().map(Change::name).collect(Collectors.toSet());
        return withoutPlaceholders(new TreeMap<>(file)).entrySet().stream().filter(it -> it.getValue() != null)
                .map(Map.Entry::getKey)
                .filter(it -> isImported.test(it) && isSecret(it) && now.get(it).isPresent() && !written.contains(it)).toList();
    }

    /** The secrets among the names of a file that the store could have, but lacks even after {@code changes}. */
    List<String> missing(Stream<String> inFile, List<Change> changes, WriteValidator validator) {
        Set<String> written = changes.stream().map(Change::name).collect(Collectors.toSet());
        return inFile.filter(it -> isSecret(it) && now.get(it).isEmpty() && !written.contains(it)
                && validator.canStore(it) && !validator.needsConfirmation(it)).toList();
    }

    /**
     * Whether it is a value of SOPS, eyaml, Spring Cloud Config, Ansible Vault or Jasypt. Other applications may decrypt those
     * of Spring and Jasypt themselves, but they never get secrets.
     */
    boolean isEncrypted(String name, String value) {
        String text = value.startsWith("\"") || value.startsWith("'") ? value.substring(1) : value;
        return text.startsWith("ENC[") || text.startsWith("$ANSIBLE_VAULT;")
                || ((text.startsWith("ENC(") || text.startsWith("{cipher}")) && isSecret(name));
    }
}
