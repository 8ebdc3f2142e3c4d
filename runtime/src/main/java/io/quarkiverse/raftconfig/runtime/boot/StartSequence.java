package io.quarkiverse.raftconfig.runtime.boot;

import java.util.concurrent.Executor;
import java.util.function.Supplier;

import jakarta.validation.Validator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.FailedStartCleanup;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.DeclaredNames;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.checks.LocalApplication;
import io.quarkiverse.raftconfig.runtime.checks.LocalRestart;
import io.quarkiverse.raftconfig.runtime.checks.LocalValueChecks;
import io.quarkiverse.raftconfig.runtime.checks.TrialHealthMonitor;
import io.quarkiverse.raftconfig.runtime.live.NonReloadableCreationDetector;
import io.quarkiverse.raftconfig.runtime.live.ReloadEnvironment;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.source.LiveValues;
import io.quarkiverse.raftconfig.runtime.source.ProfileView;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkiverse.raftconfig.runtime.usage.OutdatedValueFinder;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.writes.call.CallingThread;
import io.quarkiverse.raftconfig.writes.client.CoalescingTask;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * Builds the parts of the extension in the order of the application's start, and stops them. Each step runs once.
 *
 * <pre>
 * 1 startNode            no bean exists yet: a member opens its log, or a follower connects, and the start waits for values
 * 2 createSource         waits for the correction of values that would end the start. Quarkus then builds the configuration
 * 3 configIsComplete     live values and log levels get each change
 * 4 analyzeApplication   finds out who reads which property, so that writes can be checked
 * 5 answerOtherNodes     other nodes can ask the application about new values
 * 6 startHasEnded        the observers of the start have run. Quarkus then opens the ports
 *   applicationStops     the node is no longer ready, and hands its work over
 *   beansStop            if the start has failed, finds the stored values that the application can't use
 *   stop                 the last bean is gone, or a step has failed
 * </pre>
 *
 * {@code RaftConfigSourceFactory} calls the first two steps, {@code RaftConfigRecorder} the next three, and
 * {@code ConfigEvents} the last. Each step gets the parts of the earlier ones. Each part gets what it uses in its constructor,
 * and does not know this class. {@code RaftConfigProducers} makes beans of the parts that other beans need.
 */
public final class StartSequence {
    private final EmbeddedNode node;
    private final ValidatedSettings settings;
    private final StartReporter reporter;
    private volatile @Nullable SourceParts sourceParts;
    private volatile @Nullable ConfigParts configParts;
    private volatile @Nullable ApplicationParts applicationParts;
    private volatile @Nullable LocalRestart restart;
    /** What may have made the start fail. Null before step 2. */
    private volatile @Nullable Supplier<StartInputs> startInputs;

    /** @param node the result of {@link #startNode} */
    public StartSequence(EmbeddedNode node) {
        this.node = node;
        this.settings = node.settings();
        this.reporter = new StartReporter(node.fleet(), settings, node::later, this::startInputs);
    }

    private @Nullable StartInputs startInputs() {
        Supplier<StartInputs> inputs = startInputs;
        return inputs == null ? null : inputs.get();
    }

    /** Starts a node that has no application. */
    public static EmbeddedNode startNode(ValidatedSettings settings) {
        return startNode(settings, DeclaredNames.NONE);
    }

    /**
     * Step 1, on the thread that starts the application. If anything fails, everything is closed again.
     *
     * @throws ConfigurationException if a setting, or what it names, is the cause
     */
    public static EmbeddedNode startNode(ValidatedSettings settings, DeclaredNames declared) {
        settings.globsWithIgnoredProfile().forEach(RaftConfigLog.LOG::profileOfGlobIgnored);
        NameRules names = settings.nameRules(declared);
        FailedStartCleanup cleanup = new FailedStartCleanup();
        try {
            return settings.isFollower() ? startFollower(settings, names, cleanup) : startMember(settings, names, cleanup);
        } catch (RuntimeException | Error e) {
            cleanup.runAfter(e);
            throw e;
        }
    }

    private static EmbeddedNode startMember(ValidatedSettings settings, NameRules names, FailedStartCleanup cleanup) {
        MemberStart member = new MemberStart(settings, cleanup);
        RaftStore store = member.openStoreAndCheckIdentity();
        EmbeddedNode node = member.startRaftAndOpenPorts(store, names);
        StartLog log = new StartLog(node.settings(), node.node());
        StartWait wait = new StartWait(node.settings(), node.node());
        wait.awaitState();
        wait.awaitNewerValuesAndBegin(node);
        log.memberStarted(member.directory());
        return node;
    }

    private static EmbeddedNode startFollower(ValidatedSettings settings, NameRules names, FailedStartCleanup cleanup) {
        EmbeddedNode node = FollowerStart.loadKeptStateAndConnect(settings, names, cleanup);
        FollowerNode follower = (FollowerNode) node.node();
        StartWait wait = new StartWait(settings, follower);
        wait.awaitStateAndTokenCheck(follower);
        wait.awaitNewerValuesAndBegin(node);
        new StartLog(settings, follower).followerStarted(follower.connected().toCompletableFuture(), node::onNotifier);
        return node;
    }

    /**
     * Step 2: adds the replicated properties to the configuration that {@code builder} creates.
     *
     * @throws ConfigurationException if the node lacks the revision in {@code startup.values}, or can't use a stored secret
     */
    public RaftConfigSource createSource(Schema schema, SmallRyeConfigBuilder builder, ConfigReadTracker reads,
            ConfigSourceContext context) {
        SourceStart start = new SourceStart(node, reporter, schema, builder, reads, context);
        startInputs = start.inputs();
        SourceParts parts = start.run();
        startInputs = parts.attempt()::inputs;
        sourceParts = parts;
        parts.logFilter().install();
        return parts.source();
    }

    /**
     * Step 3: connects the complete configuration to the changes of the store.
     *
     * @param classes loads the application's classes
     * @param validator checks the constraints of live mappings
     * @throws ConfigurationException if {@code config} has settings of this node that were not visible when the node started
     */
    public void configIsComplete(SmallRyeConfig config, ClassLoader classes, ConfigValidator validator) {
        sourceParts().logFilter().install();
        configParts = ConfigParts.connect(node, sourceParts(), config, classes, validator);
        node.useClassLoader(classes);
    }

    /** Step 4: finds out who reads which property, and prepares the checks of writes. */
    public void analyzeApplication() {
        applicationParts = ApplicationParts.analyze(node, sourceParts(), configParts());
    }

    /** Watches the trials of step 5; null if the application gets no new values. */
    public @Nullable TrialHealthMonitor trialMonitor(Executor workers) {
        return sourceParts().state().values().areAll()
                ? TrialHealthMonitor.ofApplication(workers, liveValues(), node::stopping, node.node().limits())
                : null;
    }

    /** Creates what answers in step 5. */
    public LocalApplication localApplication(Supplier<LocalValueChecks> checks, Executor workers,
            @Nullable TrialHealthMonitor monitor) {
        ApplicationParts parts = applicationParts();
        parts.invalidValues().useChecks(checks);
        var trials = new LocalApplication.Trials(parts.usage().usageAnalyzer(), sourceParts().state()::tries, monitor);
        LocalRestart created = localRestart(workers);
        restart = created;
        return new LocalApplication(build(), node.node(), node.encryption(), components(),
                request -> parts.checks().evaluatorOf(request, checks.get()),
                request -> parts.checks().standalone(request, sourceParts().source(), sourceParts().state().get().committed()),
                parts.reports()::condition, trials, created, workers, node::later);
    }

    private LocalRestart localRestart(Executor workers) {
        OutdatedValueFinder outdated = applicationParts().usage().outdatedValueFinder();
        String version = sourceParts().source()
                .without(() -> configParts().config().getOptionalValue("quarkus.application.version", String.class)).orElse("");
        var application = new LocalRestart.Application(build(), restartSupport(),
                sourceParts().attempt().first().revision(), node::isCurrent,
                () -> node.admit() == null,
                () -> outdated.find(name -> true).keySet(),
                () -> outdated.changedSinceStart(sourceParts().attempt().usedNames()),
                components()::unusablePlaces, version, node::downAtLastProbe);
        return new LocalRestart(node.node(), application, reporter.process(), node.departure(), workers, this::exitsOnPurpose);
    }

    private void exitsOnPurpose() {
        new StopDeadline(settings.mapping().shutdown(), configParts().config(), node::status).start();
        reporter.stopsOnPurpose();
    }

    private Instance.Support restartSupport() {
        if (!sourceParts().state().values().areAll()) {
            return Instance.Support.PINNED;
        }
        boolean isSupervised = settings.mapping().restart().supervised() && settings.launchMode() == LaunchMode.NORMAL;
        return isSupervised ? Instance.Support.SUPERVISED : Instance.Support.UNSUPERVISED;
    }

    /** Step 5: from now on, other nodes can ask whether the application can use new values. */
    public void answerOtherNodes(QueryableApplication application) {
        InstanceReports reports = applicationParts().reports();
        sourceParts().source().hideTrialsFrom(new NonReloadableCreationDetector()::isOnThisThread);
        applicationParts().usage().usageAnalyzer().onUsedNames(reports::reportConstraints);
        node.onNotifier(() -> {
            reports.reportConstraints();
            node.fleet().runs(application);
        });
    }

    /**
     * Step 6: from now on, reads are counted, and the creation of beans is noted.
     *
     * @throws ConfigurationException if a stored value is invalid, and the application has no readiness check
     */
    public StartedApplication startHasEnded() {
        ApplicationStateProvider state = sourceParts().state();
        ApplicationParts parts = applicationParts();
        Executor workers = node.node().workers();
        StateWithTrial first = sourceParts().attempt().first();
        // A failed start would take away the way to correct the value: the Dev UI, or the member with startup.values.
        boolean mayGoOn = sourceParts().canBeProbed() || settings.launchMode() == LaunchMode.DEVELOPMENT
                || !state.values().areAll();
        var invalid = new InvalidStartValues(node.node(), state, parts.invalidValues()::preventingStart, reporter, mayGoOn);
        invalid.checkAtStart(first, InvalidStartValues.WAIT_MAX);
        sourceParts().attempt().succeeded(node::onFileThread);
        reporter.started();
        parts.usage().usageAnalyzer().startHasEnded(workers);
        parts.usage().outdatedValueFinder().waiting().startHasEnded();
        parts.readers().onLateCopy(new CoalescingTask(parts.reports()::reportConstraints, workers)::request);
        if (state.values().areAll()) {
            OutdatedValueFinder outdated = parts.usage().outdatedValueFinder();
            outdated.watchCreations(ArcBeans.existenceOf(outdated.keepingClasses()));
            state.afterEachChange(outdated::changed);
            node.onNotifier(() -> outdated.changed(state.get()));
        }
        new ReadinessWatch(node, state, configParts().unreadable(), invalid, components(),
                parts.usage().outdatedValueFinder(),
                restart).start(first);
        // A member reports nothing: the others ask it.
        if (node.node() instanceof FollowerNode follower) {
            new ConditionReporter(follower, parts.reports()::condition, components(), node::hasFailedLastProbe,
                    node::later)
                    .start(state, node::onNotifier);
            workers.execute(() -> parts.checks().warmUp(node::decryptedState));
        }
        return new StartedApplication(node, state, first, view(), components());
    }

    /** @param goOn continues the stop; called once, on any thread */
    public void applicationStops(Runnable goOn) {
        node.beginStop();
        reporter.applicationStops();
        node.delayStop(goOn);
    }

    /** The last moment at which the application's {@code validator} works. */
    public void beansStop(Supplier<Validator> validator) {
        SourceParts parts = sourceParts;
        if (parts != null) {
            parts.attempt().findInvalidValues(parts.state().get(), () -> parts.earlyChecks().apply(validator.get()));
        }
    }

    /** Stops the node within {@code shutdown.timeout}, however far the start has come. */
    public void stop() {
        SourceParts parts = sourceParts;
        if (parts != null) {
            parts.attempt().explainFailure();
        }
        reporter.nodeStops();
        node.close();
        if (parts != null) {
            parts.logFilter().applicationHasEnded();
        }
    }

    /** Calls {@code work} on this thread while the configuration has only the deployed values. */
    public <T> T withoutStoredValues(Supplier<T> work) {
        SourceParts parts = sourceParts;
        return parts == null ? work.get() : parts.source().without(work);
    }

    public void warnIfAlone() {
        configParts().warnings().warnIfAlone();
    }

    /** What live beans and settings need. */
    public ReloadEnvironment reloadEnvironment() {
        SourceParts parts = sourceParts();
        return new ReloadEnvironment(parts.source(), parts.state(), configParts().liveValues(), parts.schema(),
                parts.reads(), applicationParts().readers(), applicationParts().held(), configParts().classes(),
                node.node()::retrying);
    }

    public ApplicationBuild build() {
        return new ApplicationBuild(configParts().name(), sourceParts().schema().fingerprint(), configParts().profiles());
    }

    public ProfileView view() {
        return new ProfileView(sourceParts().source(), configParts().profiles(), sourceParts().state());
    }

    public EmbeddedNode node() {
        return node;
    }

    public LiveValues liveValues() {
        return configParts().liveValues();
    }

    public LiveComponentRegistry components() {
        return configParts().components();
    }

    public CallingThread callingThread() {
        return new QuarkusCallingThread(configParts().classes(), configParts().name(), node.times(), node.node());
    }

    public UsageReporter usage() {
        return applicationParts().usage();
    }

    public ValueCheckFactory valueChecks() {
        return applicationParts().checks();
    }

    /** Metrics may be registered before step 4. */
    public ValueCounts valueCounts() {
        return new ValueCounts(() -> components().rejections().size(), () -> applicationParts().invalidValues().find().size(),
                () -> usage().outdatedValueFinder().find(_ -> true).size());
    }

    public boolean hasCompleteConfig() {
        return configParts != null;
    }

    SourceParts sourceParts() {
        return built(sourceParts);
    }

    ConfigParts configParts() {
        return built(configParts);
    }

    ApplicationParts applicationParts() {
        return built(applicationParts);
    }

    private static <T> T built(@Nullable T parts) {
        if (parts == null) {
            throw new IllegalStateException("the configuration of the application is not complete yet");
        }
        return parts;
    }
}
