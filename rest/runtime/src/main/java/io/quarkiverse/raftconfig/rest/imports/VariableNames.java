package io.quarkiverse.raftconfig.rest.imports;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.runtime.schema.EnvironmentVariables;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.smallrye.mutiny.Uni;

/**
 * Gives the environment variables in a file the names of the properties that they would set: {@code STALL_SEATS} becomes
 * {@code stall.seats} or {@code stall-seats}. That can't be told from the variable alone, so the running applications are asked
 * what they declare, and {@link EnvironmentVariables} finds which of these names a variable sets.
 *
 * @param schemas asks the running builds that pass the test
 * @param own the build of the application on this node
 */
public record VariableNames(Function<Predicate<ApplicationBuild>, Uni<List<SchemaDescription>>> schemas, ApplicationBuild own,
        ConfigClient client) {

    private static final int SIMILAR_MAX = 100;
    private static final List<String> SETTINGS = List.of("quarkus.", "mp.", "smallrye.");
    private static final String UNRESOLVED = "is a variable that sets no declared property of a running application, so it "
            + "would have no effect in the store. If the application does not run, start it and import again. Otherwise "
            + "write the name of the property in place of the variable, or leave the variable out";

    /**
     * In the result, {@link FileContent#variables} has those that set no known property. They keep their names.
     *
     * @param file with the names that the file has
     * @param running the builds of the application of the import
     */
    Uni<FileContent> resolve(FileContent file, ApplicationFile target, List<ApplicationBuild> running, Rights rights) {
        if (file.variables().isEmpty()) {
            return Uni.createFrom().item(file);
        }
        Set<String> profiles = new TreeSet<>(target.profiles());
        running.forEach(build -> profiles.addAll(build.profiles()));
        EnvironmentVariables environment = new EnvironmentVariables(file.variables(), profiles);
        String oneOfMany = environment.oneOfSimilar(SIMILAR_MAX);
        if (oneOfMany != null) {
            throw Problem.invalid(RequestChecks.printable(oneOfMany), "is one of more than " + SIMILAR_MAX
                    + " variables whose names differ only in profile, case and underscores. Rename them");
        }
        String application = target.application();
        return schemas.apply(build -> (application == null || build.has(application))
                && (build.equals(own) || rights.coverAll(Right.READ, ParsedName.withProfile(build.application(), ""))))
                .map(all -> resolve(file, environment, target, all, rights));
    }

    private FileContent resolve(FileContent file, EnvironmentVariables environment, ApplicationFile target,
            List<SchemaDescription> all, Rights rights) {
        NavigableMap<String, @Nullable String> values = new TreeMap<>(file.values());
        file.variables().forEach(values::remove);
        String prefix = target.stored("");
        Stream<String> stored = client.state().table().after(prefix, null).map(Property::name).filter(rights::mayRead)
                .map(it -> it.substring(prefix.length()));
        Map<String, String> variableByName = environment.byProperty(
                all.stream().flatMap(VariableNames::namesIn).collect(Collectors.toSet()),
                Stream.concat(stored, values.keySet().stream().map(it -> ParsedName.of(it).withoutProfile())));
        if (target.resolvesProfiles()) {
            // As in the application, a variable wins against all profiles of a file.
            values.keySet().removeIf(it -> variableByName.containsKey(ParsedName.of(it).withoutProfile()));
        }

        Set<String> matched = new HashSet<>(variableByName.values());
        NavigableSet<String> unresolved = new TreeSet<>();
        for (String variable : file.variables()) {
            if (matched.contains(variable)) {
                continue;
            }
            if (!PropertyName.isVariable(variable)) {
                variableByName.putIfAbsent(variable, variable);
            } else if (isRefusedSetting(target.storedInAnyProfile(environment.dotted(variable)), !all.isEmpty())) {
                variableByName.putIfAbsent(environment.dotted(variable), variable);
            } else {
                String name = environment.withProfileOfProperty(variable);
                variableByName.putIfAbsent(name, variable);
                unresolved.add(name);
            }
        }
        variableByName.forEach((name, variable) -> values.put(name, file.values().get(variable)));
        return new FileContent(values, unresolved, file.skipped(), file.withheld());
    }

    /**
     * Whether the undeclared {@code name} is a setting of Quarkus, such as {@code quarkus.http.port}, that the import will
     * refuse with its reason. Then it does no harm that the name may have dots in place of dashes.
     *
     * @param isRunning whether the application has said what it declares
     */
    private boolean isRefusedSetting(String name, boolean isRunning) {
        String plain = ParsedName.of(name).withoutProfile();
        return SETTINGS.stream().anyMatch(plain::startsWith) && PropertyName.problem(name) == null
                && (client.validator().names().isProtected(name) || (isRunning && client.validator().needsConfirmation(name)));
    }

    private static Stream<String> namesIn(SchemaDescription schema) {
        return Stream.concat(
                schema.declarations().stream().filter(it -> !it.isOtherName()).map(SchemaDescription.Declared::name),
                Stream.ofNullable(schema.deployed()).flatMap(List::stream).map(SchemaDescription.Deployed::name));
    }

    /** An unused variable may well set a property of a service that does not run, so it gets another message and way out. */
    static Throwable explain(Throwable refused, Set<String> unresolved) {
        return RejectedWrite.refused(RejectedWrite.refusalsIn(refused).stream()
                .map(it -> unresolved.contains(it.name()) && it.reason().is(ReasonCode.UNUSED_NAME)
                        ? ReasonCode.UNUSED_NAME.of(UNRESOLVED).with("variable", true).at(it.name())
                        : it)
                .toList());
    }
}
