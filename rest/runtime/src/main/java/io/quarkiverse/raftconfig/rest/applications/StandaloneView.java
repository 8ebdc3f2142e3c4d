package io.quarkiverse.raftconfig.rest.applications;

import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.api.applications.StandaloneFileView;
import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.StandaloneValues;
import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;

/** Builds the JSON for the file with which an application leaves the store, with the values of {@code state}. */
record StandaloneView(ApplicationBuild build, ClientVisibleState state, NameRules names) {

    CheckRequest request() {
        return CheckRequest.ofStandalone(state.revision(), state.table().properties().values().stream()
                .filter(it -> build.mayRead(ParsedName.of(it.name()).profile()) && isSecret(it)).map(Property::name)
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** The file goes into a repository, so a password in a URL counts even if clients may read it. */
    private boolean isSecret(Property property) {
        return SecretClassifier.isStoredSecret(property, names) || EmbeddedPasswords.areIn(property.value());
    }

    /** False if the file names a property that is not stored, or would show a secret: an instance may be faulty. */
    boolean hasValuesOf(StandaloneValues file) {
        return file.stored().entrySet().stream().allMatch(it -> state.get(it.getValue())
                .filter(property -> file.variables().containsKey(it.getKey()) || !isSecret(property)).isPresent());
    }

    StandaloneFileView of(StandaloneValues file) {
        var lines = file.lines(name -> QuarkusCompat.CURRENT.escaped(Objects.requireNonNull(state.find(name)).value()));
        return new StandaloneFileView(build.id(), state.revision(), file.profile(), file.ordinal(),
                lines.entrySet().stream().map(it -> new StandaloneFileView.Line(it.getKey(), it.getValue())).toList(),
                file.variables().entrySet().stream().map(it -> new StandaloneFileView.Secret(it.getKey(), it.getValue()))
                        .toList(),
                file.differences().entrySet().stream().map(it -> new StandaloneFileView.Difference(it.getKey(), it.getValue()))
                        .toList());
    }
}
