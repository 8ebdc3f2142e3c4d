package io.quarkiverse.raftconfig.rest.imports;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.ask.model.SchemaDescription;
import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.reason.ReasonCode;
import io.quarkiverse.raftconfig.reason.RejectedWrite;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.common.utils.StringUtil;
import io.smallrye.mutiny.Uni;

/**
 * Gives the environment variables in a file the names of the properties that they would set: {@code STALL_SEATS} becomes
 * {@code stall.seats} or {@code stall-seats}. That can't be told from the variable alone, so the running applications are asked
 * what they declare, and SmallRye Config decides which of these names a variable sets.
 *
 * @param schemas asks the running builds that pass the test
 * @param own the build of the application on this node
 */
public record VariableNames(Function<Predicate<ApplicationBuild>, Uni<List<SchemaDescription>>> schemas, ApplicationBuild own,
        ConfigClient client) {

    private static final int SIMILAR_MAX = 100;
    private static final Pattern OTHER_CHARACTERS = Pattern.compile("[^A-Za-z0-9]+");

    /** In the result, {@link FileContent#variables} has those that set no known property. They keep their names. */
    Uni<FileContent> resolve(FileContent file, ImportOptions options, Rights rights) {
        if (file.variables().isEmpty()) {
            return Uni.createFrom().item(file);
        }
        String application = options.application().application();
        return schemas.apply(build -> (application == null || build.has(application))
                && (build.equals(own) || rights.coverAll(Right.READ, ParsedName.withProfile(build.application(), ""))))
                .map(all -> resolve(file, options, all, rights));
    }

    private FileContent resolve(FileContent file, ImportOptions options, List<SchemaDescription> all, Rights rights) {
        String prefix = options.application().stored("");
        Map<String, String> environment = file.variables().stream()
                .collect(Collectors.toMap(it -> it.substring(prefix.length()), it -> it));
        Set<String> declared = all.stream().flatMap(VariableNames::namesIn).collect(Collectors.toSet());
        // A stored variable is from an earlier import that could not resolve it.
        Stream<String> stored = client.state().table().after(prefix, null).map(Property::name).filter(rights::mayRead)
                .map(it -> it.substring(prefix.length())).filter(it -> !environment.containsKey(it));
        Map<String, String> variableByName = setBy(environment,
                Stream.concat(declared.stream().filter(it -> !it.contains("*")), stored));
        environment.values().removeAll(new HashSet<>(variableByName.values()));
        variableByName.putAll(setBy(environment,
                environment.keySet().stream().map(StringUtil::toLowerCaseAndDotted).filter(it -> isElement(it, declared))));

        NavigableMap<String, @Nullable String> values = new TreeMap<>(file.values());
        NavigableSet<String> unresolved = new TreeSet<>(file.variables());
        variableByName.values().forEach(values::remove);
        variableByName.values().forEach(unresolved::remove);
        // As in an application, a variable wins against a file.
        variableByName.forEach((name, variable) -> values.put(prefix + name, file.values().get(variable)));
        values.keySet().removeIf(it -> options.ignores(it, client.validator().names()));
        return new FileContent(values, unresolved, file.skipped());
    }

    private static Stream<String> namesIn(SchemaDescription schema) {
        return Stream.concat(
                schema.declarations().stream().filter(it -> !it.isOtherName()).map(SchemaDescription.Declared::name),
                Stream.ofNullable(schema.deployed()).flatMap(List::stream).map(SchemaDescription.Deployed::name));
    }

    /** For each of {@code names} that {@code environment} sets, its value there. */
    private static Map<String, String> setBy(Map<String, String> environment, Stream<String> names) {
        // One source for all would take quadratic time, because names with the same letters have the same hash code there.
        Map<String, Map<String, String>> similar = new HashMap<>();
        environment.forEach((variable, value) -> {
            Map<String, String> group = similar.computeIfAbsent(letters(variable), it -> new HashMap<>());
            group.put(variable, value);
            if (group.size() > SIMILAR_MAX) {
                throw Problem.invalid(variable, "is one of more than " + SIMILAR_MAX
                        + " variables whose names differ only in case and underscores. Rename them");
            }
        });
        Map<String, EnvConfigSource> sources = new HashMap<>();
        Map<String, String> found = new HashMap<>();
        names.forEach(name -> {
            EnvConfigSource source = sources.computeIfAbsent(letters(name),
                    it -> similar.containsKey(it) ? new EnvConfigSource(similar.get(it), EnvConfigSource.ORDINAL) : null);
            found.compute(name, (same, earlier) -> source == null ? null : source.getValue(name));
        });
        return found;
    }

    /** A variable has the letters and digits of the property that it sets, in any case. */
    private static String letters(String name) {
        return OTHER_CHARACTERS.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Whether the name is a log level, or belongs to a declared list or map. */
    private static boolean isElement(String name, Set<String> declared) {
        var parsed = new io.smallrye.config.PropertyName(name);
        return LogLevelNames.isSetBy(name) || declared.stream()
                .anyMatch(it -> it.contains("*") && new io.smallrye.config.PropertyName(it).equals(parsed));
    }

    /** Adds to the rejection of an unused variable why it has kept its name. */
    static Throwable explain(Throwable refused, Set<String> unresolved) {
        return RejectedWrite.refused(RejectedWrite.refusalsIn(refused).stream()
                .map(it -> unresolved.contains(it.name()) && it.reason().is(ReasonCode.UNUSED_NAME)
                        ? ReasonCode.UNUSED_NAME.of("is a variable that sets no declared property, and " + it.message())
                                .at(it.name())
                        : it)
                .toList());
    }
}
