package io.quarkiverse.raftconfig.runtime;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.core.Role;
import io.quarkiverse.raftconfig.follow.Build;
import io.quarkiverse.raftconfig.live.RunningConfig;
import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.name.NameRules;
import io.quarkiverse.raftconfig.node.Node;
import io.quarkiverse.raftconfig.node.NodeThreads;
import io.quarkiverse.raftconfig.node.Rehearsal;
import io.quarkiverse.raftconfig.ports.Loop;
import io.quarkiverse.raftconfig.ports.NodeListener;
import io.quarkiverse.raftconfig.ports.NodeStatus;
import io.quarkiverse.raftconfig.schema.DeclaredValues;
import io.quarkiverse.raftconfig.schema.Effect;
import io.quarkiverse.raftconfig.schema.ExtensionStart;
import io.quarkiverse.raftconfig.schema.ImaginedConfig;
import io.quarkiverse.raftconfig.schema.NextStart;
import io.quarkiverse.raftconfig.schema.OldValues;
import io.quarkiverse.raftconfig.schema.PropertyUses;
import io.quarkiverse.raftconfig.schema.Readers;
import io.quarkiverse.raftconfig.schema.References;
import io.quarkiverse.raftconfig.schema.Schema;
import io.quarkiverse.raftconfig.settings.PrefixNames;
import io.quarkiverse.raftconfig.settings.Settings;
import io.quarkiverse.raftconfig.settings.SettingsReader;
import io.quarkiverse.raftconfig.settings.StartupValues;
import io.quarkiverse.raftconfig.source.ConfigRecipe;
import io.quarkiverse.raftconfig.source.Forms;
import io.quarkiverse.raftconfig.source.LiveValues;
import io.quarkiverse.raftconfig.source.LogLevels;
import io.quarkiverse.raftconfig.source.RaftConfigSource;
import io.quarkiverse.raftconfig.source.ReadsInterceptor;
import io.quarkiverse.raftconfig.source.Shadows;
import io.quarkiverse.raftconfig.state.SeenState;
import io.quarkiverse.raftconfig.store.LastStart;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InstanceHandle;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/**
 * A node's part in the configuration of its application. The start of the application calls {@link #begins}, {@link #source},
 * {@link #configurationIsComplete}, {@link #runs} and {@link #hasStarted}. Thread-safe.
 */
final class ServedApplication {
    private final RunningNode running;
    private final Node node;
    private final Settings settings;
    private final NameRules names;
    private final NodeThreads threads;
    private final ShownState view;
    private volatile boolean isStarted;
    private volatile LastStart lastStart = LastStart.in(null);
    private volatile @Nullable ClassLoader application;
    private volatile @Nullable StartupValues values;
    private volatile @Nullable RaftConfigSource source;
    private volatile @Nullable LiveValues liveValues;
    private volatile @Nullable Schema schema;
    private volatile ConfigRecipe recipe = ConfigRecipe.PLAIN;
    private volatile ReadsInterceptor reads = new ReadsInterceptor();
    private volatile @Nullable PropertyUses uses;
    private volatile @Nullable ImaginedConfig imagined;
    private volatile @Nullable OldValues oldValues;
    private @Nullable SeenState firstShown;
    private volatile @Nullable Supplier<CompletableFuture<Void>> beans;

    ServedApplication(RunningNode running, NodeThreads threads) {
        this.running = running;
        this.node = running.node();
        this.settings = running.settings();
        this.names = running.nameRules();
        this.threads = threads;
        this.view = new ShownState(node, running.encryption(), this::inBackground);
    }

    /**
     * @param schema of the application
     * @param unlistedNames true for names that are hidden from the application
     * @param expressions whether the application's configuration expands expressions
     * @throws ConfigurationException if {@code startup.values} names a revision that this node does not have
     */
    RaftConfigSource source(Schema schema, Predicate<String> unlistedNames, boolean expressions) {
        this.schema = schema;
        Forms forms = new Forms(schema::isMap, schema::isMappedMap, schema::isSingle);
        StartupValues shown = StartupValues.of(settings.mapping().startup().values(), view::now);
        values = shown;
        if (!shown.areAll()) {
            RaftConfigLog.LOG.valuesLeftOut(nodeId(), shown.setting());
        }
        RaftConfigSource made = new RaftConfigSource(shown.state(), names::isProtected, unlistedNames, forms,
                settings.mapping().ordinal(), expressions, this::inBackground);
        source = made;
        SeenState now = shown.state().get();
        firstShown = now;
        List<String> unlisted = now.properties().keySet().stream().filter(unlistedNames).toList();
        if (!unlisted.isEmpty()) {
            RaftConfigLog.LOG.notMapped(nodeId(), unlisted.size(), unlisted.get(0));
        }
        return made;
    }

    /** Called while the application's configuration is built. */
    void isConfiguredWith(ConfigRecipe its, ReadsInterceptor interceptor) {
        recipe = its;
        reads = interceptor;
    }

    private void inBackground(Runnable task) {
        Loop.unlessStopped(() -> threads.lanes().notifier().execute(task));
    }

    /**
     * Called when the application's configuration is complete. From now on its cached list of names and the live values are
     * updated after each change. Without that, maps and lists would not get new elements.
     *
     * @param application loads the application's classes
     * @param validator checks the constraints of live mappings
     * @throws ConfigurationException if {@code config} has settings of this node that were not visible when the node started
     */
    void configurationIsComplete(SmallRyeConfig config, ClassLoader application, ConfigValidator validator) {
        this.application = application;
        protectReferences(config);
        // Otherwise a setting whose expression refers to a replicated property would seem to have been set too late.
        List<ConfigValue> settings = withoutReplicatedValues(
                () -> SettingsReader.names().stream().map(config::getConfigValue).toList());
        settings.forEach(this::refuseLateSetting);
        PrefixNames.among(config.getPropertyNames().iterator()).forEach(name -> refuseLateSetting(config.getConfigValue(name)));
        Schema declared = Objects.requireNonNull(schema);
        uses = new PropertyUses(declared, reads.reads(),
                new Readers(declared, config, Objects.requireNonNull(source), reads.reads(), ServedApplication::extensions),
                names, config.getProfiles());
        StartupValues shown = values();
        ImaginedConfig its = new ImaginedConfig(declared, config, Objects.requireNonNull(source), reads, recipe, application);
        imagined = its;
        oldValues = new OldValues(declared, uses(), reads.reads(), its, Objects.requireNonNull(firstShown),
                shown.state());
        LiveValues live = new LiveValues(Objects.requireNonNull(source), shown.state(), config, recipe, application, validator);
        liveValues = live;
        LogLevels levels = new LogLevels(config, Objects.requireNonNull(source));
        if (shown.areAll()) {
            view.addListener(after -> {
                live.takeUpNames(after);
                live.follow(after);
                levels.follow(after);
            });
        }
        live.takeUpNames(shown.state().get());
        levels.follow(shown.state().get());
        Shadows.Winner tie = shadows(config).tie();
        if (tie != null) {
            RaftConfigLog.LOG.sameOrdinal(String.valueOf(tie.source()), tie.ordinal(), tie.name());
        }
    }

    /** None if the application has stopped meanwhile. */
    private static List<ExtensionStart> extensions() {
        ArcContainer beans = Arc.container();
        return beans == null ? List.of() : beans.listAll(ExtensionStart.class).stream().map(InstanceHandle::get).toList();
    }

    /** The application on this node runs, and answers other nodes that ask whether it can use new values. */
    void runs(SmallRyeConfig config) {
        String name = config.getOptionalValue("quarkus.application.name", String.class).orElse("application");
        // The start does not wait for the schema.
        inBackground(() -> {
            Schema schema = Arc.container().instance(Schema.class).get();
            node.runs(new ApplicationHere(new Build(name, schema.fingerprint()), uses(), Set.copyOf(config.getProfiles()),
                    names, view, values().areAll() ? new SelfJudgement(liveValues()) : null));
            Loop.unlessStopped(() -> TypedSecrets.watch(running, schema));
        });
    }

    /**
     * The state at the first read of the application's configuration: fields may have missed what was applied later. Can be
     * called once: keeping the state would use memory.
     */
    SeenState takeFirstShown() {
        SeenState first = Objects.requireNonNull(firstShown);
        firstShown = null;
        return first;
    }

    /**
     * Calls both listeners on the notifier thread with the current state and leader, and then for every change. Live values
     * are updated before.
     */
    void subscribe(Consumer<SeenState> states, NodeListener leaders) {
        view.addListener(states);
        node.addListener(leaders);
        inBackground(() -> {
            SeenState state = values().state().get();
            liveValues().takeUpNames(state);
            liveValues().follow(state);
            states.accept(state);
            NodeStatus status = node.status();
            leaders.leaderChanged(status.leader(), status.term());
        });
    }

    StartupValues values() {
        return Objects.requireNonNull(values);
    }

    /**
     * The application is about to read its configuration. Unless {@link #hasStarted} follows, its start has failed.
     */
    void begins(LastStart last) {
        lastStart = last;
        last.begin();
    }

    void hasStarted() {
        isStarted = true;
        long revision = Objects.requireNonNull(firstShown).revision();
        Loop.unlessStopped(() -> threads.lanes().files().execute(() -> lastStart.succeed(revision)));
        if (node.cluster() != null && node.status().voters() > 1) {
            threads.lanes().files().execute(() -> Rehearsal.run(settings.node().raft()));
        }
    }

    /** If the application ends before it has started, logs what to do in case a replicated value is the cause. */
    void explainFailedStart() {
        SeenState read = firstShown;
        if (!isStarted && read != null && read.revision() > 0) {
            FailedStart failed = FailedStart.of(read.committed(), names, lastStart.revision());
            RaftConfigLog.LOG.applicationFailed(nodeId(), failed.valuesBefore(), failed.changes());
        }
    }

    Shadows shadows(SmallRyeConfig config) {
        return new Shadows(config, Objects.requireNonNull(source),
                // Fault Tolerance is not live, and prefers its names in a fixed order.
                name -> Objects.requireNonNull(schema).effect(name) == Effect.LIVE ? names.namesOfSetting(name)
                        : List.of());
    }

    NextStart nextStart(Schema schema, DeclaredValues values, ConfigValidator validator) {
        return new NextStart(schema, uses(), Objects.requireNonNull(imagined), values, validator);
    }

    ConfigRecipe recipe() {
        return recipe;
    }

    OldValues oldValues() {
        return Objects.requireNonNull(oldValues);
    }

    /** From now on, counts the application's reads, and notes when its beans are created. */
    void watchUses(Executor workers) {
        uses().startHasEnded(task -> Loop.unlessStopped(() -> workers.execute(task)));
        if (values().areAll()) {
            OldValuesWatch watch = new OldValuesWatch(running, oldValues(), workers);
            view.addListener(watch::changed);
            inBackground(() -> watch.changed(view.now()));
        }
    }

    PropertyUses uses() {
        return Objects.requireNonNull(uses);
    }

    RunningConfig config() {
        return new RunningConfig(Objects.requireNonNull(source), values().state(), liveValues(), classes());
    }

    /** @param catchUp brings the application's beans to the newest state, and completes then */
    void afterEachChange(Supplier<CompletableFuture<Void>> catchUp) {
        if (values().areAll()) {
            beans = catchUp;
            view.addListener(after -> {
                var unused = catchUp.get();
            });
        }
    }

    /** Runs {@code task}, which must not block, when the application's beans have the newest state. */
    void afterBeans(Runnable task) {
        Supplier<CompletableFuture<Void>> catchUp = beans;
        if (catchUp == null) {
            task.run();
        } else {
            var unused = catchUp.get().whenComplete((nothing, failure) -> task.run());
        }
    }

    LiveValues liveValues() {
        return Objects.requireNonNull(liveValues);
    }

    ClassLoader classes() {
        return Objects.requireNonNull(application);
    }

    /** Calls {@code reader} on this thread with the configuration as it was deployed, without replicated values. */
    <T> T withoutReplicatedValues(Supplier<T> reader) {
        return Objects.requireNonNull(source).without(reader);
    }

    /**
     * Finds the names to which settings refer. Those of security settings become protected. Warns if there are values of
     * such names: an older version may have stored them.
     */
    private void protectReferences(SmallRyeConfig config) {
        SecuritySettingsInterceptor.readAll(config.getPropertyNames().iterator(), config::getConfigValue);
        RaftConfigSource its = Objects.requireNonNull(source);
        its.protectedNamesChanged();
        References.restrict(config, its, names, Objects.requireNonNull(schema));
        String ignored = node.state().visible().table().properties().keySet().stream()
                .filter(name -> names.referringSetting(name) != null)
                .map(name -> name + " by " + names.referringSetting(name)).collect(Collectors.joining(", "));
        if (!ignored.isEmpty()) {
            RaftConfigLog.LOG.referencesIgnored(nodeId(), ignored);
        }
    }

    /** Whether the application's configuration is complete, so that live values can be created. */
    boolean hasConfiguration() {
        return liveValues != null;
    }

    /** Rejects a setting that has no effect, because it was not visible when the node started. */
    private void refuseLateSetting(ConfigValue setting) {
        boolean isDefault = setting.getConfigSourceOrdinal() == Integer.MIN_VALUE;
        if (!isDefault && !Objects.equals(setting.getValue(), settings.initial().get(setting.getName()))) {
            Path directory = settings.dataDir();
            throw new ConfigurationException(setting.getName() + " is set in " + setting.getConfigSourceName()
                    + ", which is read after the node has started, so it has no effect. Set it as a system property, as an "
                    + "environment variable, in .env or in application.properties."
                    + (directory == null || node.status().role() == Role.OBSERVER ? ""
                            : " If this was the first start, empty " + directory.toAbsolutePath()
                                    + " before the next one: the node may have founded a cluster without this setting."),
                    Set.of(setting.getName()));
        }
    }

    private String nodeId() {
        return node.status().identity().nodeId().value();
    }
}
