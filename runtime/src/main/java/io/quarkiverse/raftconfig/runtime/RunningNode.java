package io.quarkiverse.raftconfig.runtime;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.client.ConfigClient;
import io.quarkiverse.raftconfig.core.Role;
import io.quarkiverse.raftconfig.follow.Build;
import io.quarkiverse.raftconfig.health.NodeHealth;
import io.quarkiverse.raftconfig.live.RunningConfig;
import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.name.NameRules;
import io.quarkiverse.raftconfig.node.Cluster;
import io.quarkiverse.raftconfig.node.Node;
import io.quarkiverse.raftconfig.node.NodeThreads;
import io.quarkiverse.raftconfig.node.Rehearsal;
import io.quarkiverse.raftconfig.node.feed.FollowerNode;
import io.quarkiverse.raftconfig.ports.Loop;
import io.quarkiverse.raftconfig.ports.NodeListener;
import io.quarkiverse.raftconfig.ports.NodeStatus;
import io.quarkiverse.raftconfig.ports.WorkTimes;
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
import io.quarkiverse.raftconfig.secrets.Encryption;
import io.quarkiverse.raftconfig.settings.PrefixNames;
import io.quarkiverse.raftconfig.settings.RaftConfigSettings.Health.Readiness;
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
import io.quarkiverse.raftconfig.state.ClearState;
import io.quarkiverse.raftconfig.state.SeenState;
import io.quarkiverse.raftconfig.store.LastStart;
import io.quarkiverse.raftconfig.wire.VertxLoop;
import io.quarkiverse.raftconfig.wire.tls.FileCredentials;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InstanceHandle;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/** A node with its threads, data directory and port, and its part in the application's configuration. Thread-safe. */
public final class RunningNode implements NodeHealth, AutoCloseable {
    private final Settings settings;
    private final Runnable release;
    private final VertxLoop loop;
    private final NodeThreads threads;
    private final Node node;
    private final Encryption encryption;
    private final ShownState view;
    private final LoopMonitor monitor;
    private final WorkTimes times;
    private final @Nullable FileCredentials certificates;
    private volatile @Nullable ConfigClient client;
    private volatile @Nullable FollowersPort followersPort;
    private volatile boolean stopping;
    private volatile boolean settled;
    private volatile boolean applicationStarted;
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

    /** @param release makes the data directory free when the node has stopped */
    RunningNode(Settings settings, Runnable release, VertxLoop loop, NodeThreads threads, Node node,
            Encryption encryption, WorkTimes times, @Nullable FileCredentials certificates) {
        this.settings = settings;
        this.release = release;
        this.loop = loop;
        this.threads = threads;
        this.node = node;
        this.encryption = encryption;
        this.view = new ShownState(node, encryption, this::inBackground);
        this.times = times;
        this.certificates = certificates;
        this.monitor = new LoopMonitor(loop);
        node.caughtUp().thenRun(() -> settled = true);
    }

    Node node() {
        return node;
    }

    /** @param port closed when the node stops */
    void servesAt(FollowersPort port) {
        followersPort = port;
    }

    @Nullable
    FollowersPort followersPort() {
        return followersPort;
    }

    Encryption encryption() {
        return encryption;
    }

    /** The stored state, with secrets in clear text: for the application only. */
    ClearState clearState() {
        return encryption.clear(node.state());
    }

    NameRules nameRules() {
        return encryption.names();
    }

    Settings settings() {
        return settings;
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
            RaftConfigLog.LOG.valuesLeftOut(status().identity().nodeId().value(), shown.setting());
        }
        RaftConfigSource made = new RaftConfigSource(shown.state(), nameRules()::isProtected, unlistedNames, forms,
                settings.mapping().ordinal(), expressions, this::inBackground);
        source = made;
        SeenState now = shown.state().get();
        firstShown = now;
        List<String> unlisted = now.properties().keySet().stream().filter(unlistedNames).toList();
        if (!unlisted.isEmpty()) {
            RaftConfigLog.LOG.notMapped(status().identity().nodeId().value(), unlisted.size(), unlisted.get(0));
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
                new Readers(declared, config, Objects.requireNonNull(source), reads.reads(), RunningNode::extensions),
                nameRules(), config.getProfiles());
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
                    nameRules(), view, values().areAll() ? new SelfJudgement(liveValues()) : null));
            Loop.unlessStopped(() -> TypedSecrets.watch(this, schema));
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
     * The application is about to read its configuration. Unless {@link #applicationHasStarted} follows, its start has failed.
     */
    void begins(LastStart last) {
        lastStart = last;
        last.begin();
    }

    void applicationHasStarted() {
        applicationStarted = true;
        long revision = Objects.requireNonNull(firstShown).revision();
        Loop.unlessStopped(() -> threads.lanes().files().execute(() -> lastStart.succeed(revision)));
        if (node.cluster() != null && status().voters() > 1) {
            threads.lanes().files().execute(() -> Rehearsal.run(settings.node().raft()));
        }
    }

    /** If the application ends before it has started, logs what to do in case a replicated value is the cause. */
    void explainFailedStart() {
        SeenState read = firstShown;
        if (!applicationStarted && read != null && read.revision() > 0) {
            FailedStart failed = FailedStart.of(read.committed(), nameRules(), lastStart.revision());
            RaftConfigLog.LOG.applicationFailed(status().identity().nodeId().value(), failed.valuesBefore(), failed.changes());
        }
    }

    Shadows shadows(SmallRyeConfig config) {
        return new Shadows(config, Objects.requireNonNull(source),
                // Fault Tolerance is not live, and prefers its names in a fixed order.
                name -> Objects.requireNonNull(schema).effect(name) == Effect.LIVE ? nameRules().namesOfSetting(name)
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
            OldValuesWatch watch = new OldValuesWatch(this, oldValues(), workers);
            view.addListener(watch::changed);
            inBackground(() -> watch.changed(view.now()));
        }
    }

    PropertyUses uses() {
        return Objects.requireNonNull(uses);
    }

    RunningConfig config() {
        return new RunningConfig(Objects.requireNonNull(source), values().state(), liveValues(), application());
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

    ClassLoader application() {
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
        References.restrict(config, its, nameRules(), Objects.requireNonNull(schema));
        String ignored = node.state().visible().table().properties().keySet().stream()
                .filter(name -> nameRules().referringSetting(name) != null)
                .map(name -> name + " by " + nameRules().referringSetting(name)).collect(Collectors.joining(", "));
        if (!ignored.isEmpty()) {
            RaftConfigLog.LOG.referencesIgnored(status().identity().nodeId().value(), ignored);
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
                    + (directory == null || status().role() == Role.OBSERVER ? ""
                            : " If this was the first start, empty " + directory.toAbsolutePath()
                                    + " before the next one: the node may have founded a cluster without this setting."),
                    Set.of(setting.getName()));
        }
    }

    /**
     * The application begins to stop: the node is no longer ready. If the cluster would lose its majority, the stop waits as
     * long as {@code shutdown.majority-timeout} allows.
     *
     * @param goOn continues the stop; called once, on any thread
     */
    void applicationStops(Runnable goOn) {
        stopping = true;
        Cluster cluster = node.cluster();
        if (cluster == null) {
            goOn.run();
        } else {
            cluster.delayStop(settings.mapping().shutdown().majorityTimeout().toMillis()).thenRun(goOn);
        }
    }

    /** @param its client, whose watches and trials end when the application stops */
    void usedBy(ConfigClient its) {
        client = its;
    }

    /** Ends requests that would otherwise never end, and that the stop of the application might wait for. */
    void endWatchesAndTrials() {
        ConfigClient its = client;
        if (its != null) {
            its.endWatchesAndTrials();
        }
    }

    int openWatches() {
        ConfigClient its = client;
        return its == null ? 0 : its.openWatches();
    }

    /** Runs {@code task} on the loop, where it must not block, after {@code delay}. */
    void later(Duration delay, Runnable task) {
        loop.schedule(delay.toMillis(), task);
    }

    WorkTimes times() {
        return times;
    }

    boolean isOnLoop() {
        FollowersPort port = followersPort;
        return loop.isCurrent() || (port != null && port.isOnLoop());
    }

    @Nullable
    FileCredentials certificates() {
        return certificates;
    }

    @Override
    public NodeStatus status() {
        return node.status();
    }

    @Override
    public long ageMillis() {
        return node.ageMillis();
    }

    @Override
    public boolean stopping() {
        return stopping;
    }

    @Override
    public Readiness readiness() {
        return settings.mapping().health().readiness();
    }

    @Override
    public boolean hasSettled() {
        if (node instanceof FollowerNode follower && follower.hasWaitedEnough()) {
            settled = true;
        }
        return settled;
    }

    @Override
    public String startupValues() {
        return values().setting();
    }

    @Override
    public Set<String> missingKeys() {
        return encryption.missingKeys(node.state());
    }

    @Override
    public boolean loopIsResponding() {
        return monitor.isResponding();
    }

    /**
     * Stops the node within {@code shutdown.timeout}. On return its threads have ended, its port is closed and its directory is
     * free.
     */
    @Override
    public void close() {
        // An earlier interrupt is restored at the end. Now it would leave the directory locked until this process ends.
        boolean interrupted = Thread.interrupted();
        stopping = true;
        endWatchesAndTrials();
        FollowersPort port = followersPort;
        if (port != null) {
            port.close();
        }
        String nodeId = node.status().identity().nodeId().value();
        long timeoutMillis = settings.mapping().shutdown().timeout().toMillis();
        boolean inTime = false;
        try {
            node.stop(timeoutMillis).toCompletableFuture().get(timeoutMillis, TimeUnit.MILLISECONDS);
            inTime = threads.awaitEnd(timeoutMillis);
        } catch (TimeoutException | ExecutionException e) {
            RaftConfigLog.LOG.debugf(e, "Node %s was stopped out of order", nodeId);
        } catch (InterruptedException e) {
            interrupted = true;
        }
        try {
            loop.close();
        } finally {
            release.run();
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        if (inTime) {
            RaftConfigLog.LOG.stopped(nodeId);
        } else {
            RaftConfigLog.LOG.stopTookTooLong(nodeId, timeoutMillis);
        }
    }
}
