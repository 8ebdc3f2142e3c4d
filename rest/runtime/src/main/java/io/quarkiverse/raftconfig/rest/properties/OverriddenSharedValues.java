package io.quarkiverse.raftconfig.rest.properties;

import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.api.properties.NotesView;
import io.quarkiverse.raftconfig.api.properties.ValueView;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.runtime.source.CollectionSyntax;
import io.quarkiverse.raftconfig.runtime.source.OwnProperties;

/** Finds the shared values that an application's own property overrides. */
record OverriddenSharedValues(Node node, NameRules names) {
    private static final int SHOWN_MAX = 20;
    /** The member does not know which names another application declares as maps. */
    private static final CollectionSyntax LISTS = new CollectionSyntax(name -> false, name -> false, name -> false);

    /**
     * @param name of a property that gets a value
     * @param after the properties after the write
     * @param running the builds, as far as they are known
     */
    List<NotesView.Hidden> hiddenBy(String name, Supplier<HypotheticalState> after, Collection<ApplicationBuild> running,
            Rights rights) {
        String application = ParsedName.of(name).profile();
        if (application == null || !PropertyName.canNameApplication(application)) {
            return List.of();
        }
        List<ApplicationBuild> builds = running.stream().filter(build -> build.profiles().contains(application)).toList();
        List<String> weaker = builds.isEmpty() ? List.of("prod")
                : builds.stream().flatMap(build -> build.profiles().stream().dropWhile(it -> !it.equals(application)).skip(1))
                        .distinct().toList();
        ClientVisibleState stored = node.state().visible();
        return new OwnProperties(application, weaker, LISTS, names::namesOfSetting).hiddenBy(name, after.get()).stream()
                .limit(SHOWN_MAX)
                .map(shared -> new NotesView.Hidden(shared.name(), ValueView.of(shared.value(),
                        SecretClassifier.isStoredSecret(shared.name(), shared.value(), names)
                                || SecretClassifier.isStoredSecret(stored.find(shared.name()), names)
                                || !rights.mayRead(shared.name()))))
                .toList();
    }
}
