package io.quarkiverse.raftconfig.rest.imports;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/**
 * Keeps the secrets of the store from the placeholders of an imported file, and finds the secrets that the store lacks.
 *
 * @param now the properties of the store
 * @param write has the options of the import
 */
record ImportedSecrets(ConfigTable now, NameRules names, SecretClassifier classifier, FileContent file, Write write) {

    /** Nothing, asterisks, or these in quotes, which a {@code .properties} file takes for a part of the value. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\s*([\"']?)(\\*{3,})?\\1\\s*");

    /** Whether the store has a value that the caller can't read, so that it must not be compared with the file. */
    boolean isStored(String name) {
        return SecretClassifier.isStoredSecret(now.properties().get(name), names);
    }

    /** Whether the import would write the value of the file as a secret. */
    boolean isSecret(String name) {
        String value = file.values().get(name);
        return isStored(name) || write.declaresSecret(value) || classifier.isSecret(name, value);
    }

    /** Whether the stored value stays if the file has none. A readable one only stays for a placeholder. */
    boolean staysWithoutValue(String name) {
        return file.values().containsKey(name) ? isSecret(name) : isStored(name);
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
        Predicate<Change> isStored = it -> it.value() != null && isStored(it.name());
        Set<String> changedLists = differences.stream().filter(isStored.negate())
                .flatMap(it -> ParsedName.of(it.name()).listsAround().stream()).collect(Collectors.toSet());
        differences.removeIf(isStored.and(it -> Collections.disjoint(changedLists, ParsedName.of(it.name()).listsAround())));
    }

    /** The stored secrets for which the file has a value that {@code changes} don't write. It may be another one. */
    List<String> kept(Predicate<String> isImported, List<Change> changes) {
        Set<String> written = changes.stream().map(Change::name).collect(Collectors.toSet());
        return withoutPlaceholders(file.values()).entrySet().stream().filter(it -> it.getValue() != null)
                .map(Map.Entry::getKey)
                .filter(it -> isImported.test(it) && isStored(it) && !written.contains(it)).toList();
    }

    /**
     * Rejects the changes beside or below a stored secret whose value in the file is ignored: a new {@code db.user} would be
     * used with the old {@code db.password}. Another secret is written only if it is missing, and a list takes its secrets
     * along.
     */
    Function<Change, @Nullable CodedReason> besideKept(Predicate<String> isImported) {
        Map<String, List<String>> byGroup = kept(isImported, List.of()).stream()
                .filter(it -> ParsedName.of(it).listsAround().isEmpty())
                .collect(Collectors.groupingBy(it -> inAnyProfile(it).around()));
        return change -> {
            if (byGroup.isEmpty() || isSecret(change.name())) {
                return null;
            }
            ParsedName name = inAnyProfile(change.name());
            return Stream.concat(Stream.of(name.around()), name.beginnings().stream())
                    .flatMap(group -> byGroup.getOrDefault(group, List.of()).stream())
                    .filter(secret -> PropertyOwners.mayBeReadTogether(secret, change.name())).findFirst()
                    .map(it -> ReasonCode.BESIDE_KEPT_SECRET.of(RequestChecks.printable(it)))
                    .orElse(null);
        };
    }

    private static ParsedName inAnyProfile(String name) {
        return ParsedName.of(ParsedName.of(name).withoutProfile());
    }

    /** The secrets among the names of a file that the store could have, but lacks even after {@code changes}. */
    List<String> missing(Stream<String> inFile, List<Change> changes, WriteValidator validator) {
        Set<String> written = changes.stream().map(Change::name).collect(Collectors.toSet());
        return inFile.filter(it -> now.get(it).isEmpty() && !written.contains(it)
                && (isSecret(it) || file.withheld().contains(it))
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
