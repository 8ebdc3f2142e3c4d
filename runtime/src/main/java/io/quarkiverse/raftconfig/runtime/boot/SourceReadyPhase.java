package io.quarkiverse.raftconfig.runtime.boot;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Singleton;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.runtime.settings.StartupValues;
import io.quarkiverse.raftconfig.runtime.source.CollectionSyntax;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.ListedNames;
import io.quarkiverse.raftconfig.runtime.source.OwnProperties;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InjectableBean;

/**
 * The first {@link StartPhase}: the application builds its configuration, with the replicated properties as one source.
 *
 * @param view the applied state, and the values of a trial
 * @param values what the application sees of that
 * @param earlyClasses the classes of the beans that exist already, such as the filters of Quarkus REST
 */
public record SourceReadyPhase(EmbeddedNode embedded, Schema schema, ConfigBuilderSettings builderSettings,
        ConfigReadTracker reads,
        ApplicationStateProvider view,
        StartupValues values, RaftConfigSource source, StartAttempt attempt, Set<String> earlyClasses) implements StartPhase {

    /**
     * @param profiles that are active
     * @param unmappedNames true for names that a mapping would reject as unknown
     * @param expressions whether the application's configuration expands expressions
     * @throws ConfigurationException if {@code startup.values} names a revision that this node does not have
     */
    public static SourceReadyPhase of(EmbeddedNode embedded, Schema schema, ConfigBuilderSettings builderSettings,
            ConfigReadTracker reads,
            List<String> profiles,
            Predicate<String> unmappedNames, boolean expressions) {
        RaftConfigSettings settings = embedded.settings().mapping();
        ApplicationStateProvider view = new ApplicationStateProvider(embedded.node(), embedded.encryption(),
                embedded::onNotifier);
        StartupValues values = StartupValues.of(settings.startup().values(), view::now);
        if (!values.areAll()) {
            RaftConfigLog.LOG.valuesLeftOut(embedded.id(), values.setting());
        }
        CollectionSyntax syntax = new CollectionSyntax(schema::isMap, schema::isMappedMap, schema::isSingle);
        OwnProperties own = embedded.settings().application()
                .map(name -> new OwnProperties(name, profiles, syntax, embedded.nameRules()::namesOfSetting)).orElse(null);
        List<String> read = embedded.settings().profiles(profiles);
        ListedNames listed = new ListedNames(settings.listOtherApplications() ? null : PropertyOwners.readWith(read.stream()),
                unmappedNames);
        RaftConfigSource source = new RaftConfigSource(values.state(), embedded.nameRules()::isProtected, listed, syntax, own,
                settings.ordinal(), expressions, embedded::onNotifier, embedded.node().limits());
        StateWithTrial first = values.state().get();
        Predicate<String> isRead = name -> ParsedName.of(name).isReadWith(read);
        List<String> unlisted = first.properties().keySet().stream().filter(isRead.and(unmappedNames)).toList();
        if (!unlisted.isEmpty()) {
            RaftConfigLog.LOG.notMapped(embedded.id(), unlisted.size(), unlisted.get(0));
        }
        return new SourceReadyPhase(embedded, schema, builderSettings, reads, view, values, source,
                new StartAttempt(embedded, first, new StartInputFinder(schema, reads, source, embedded.nameRules(), read)),
                classesOfExistingBeans());
    }

    private static Set<String> classesOfExistingBeans() {
        ArcContainer container = Arc.container();
        return container == null ? Set.of()
                : Stream.of(Singleton.class, ApplicationScoped.class).map(container::getActiveContext)
                        .flatMap(it -> it.getState().getContextualInstances().keySet().stream())
                        .filter(it -> it.getKind() == InjectableBean.Kind.CLASS)
                        .flatMap(it -> Stream.<Class<?>> iterate(it.getBeanClass(), Objects::nonNull, Class::getSuperclass))
                        .map(Class::getName).collect(Collectors.toSet());
    }

    Node node() {
        return embedded.node();
    }

    /** Calls {@code listener} on the notifier thread after each change that the application sees. */
    public void afterEachChange(Consumer<StateWithTrial> listener) {
        if (values.areAll()) {
            view.addListener(listener);
        }
    }
}
