package io.quarkiverse.raftconfig.rest.applications;

import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.StandaloneValues;
import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.rest.http.Json;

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

    ObjectNode of(StandaloneValues file) {
        ObjectNode view = Json.object().put("build", build.id()).put("revision", state.revision())
                .put("profile", file.profile()).put("ordinal", file.ordinal());
        ArrayNode properties = view.putArray("properties");
        file.lines(name -> QuarkusCompat.CURRENT.escaped(Objects.requireNonNull(state.find(name)).value()))
                .forEach((name, text) -> properties.addObject().put("name", name).put("value", text));
        ArrayNode secrets = view.putArray("secrets");
        file.variables().forEach((name, variable) -> secrets.addObject().put("name", name).put("variable", variable));
        ArrayNode differences = view.putArray("differences");
        file.differences().forEach((name, reason) -> differences.addObject().put("name", name).put("reason", reason));
        return view;
    }
}
