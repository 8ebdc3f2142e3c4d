package io.quarkiverse.raftconfig.runtime.boot;

import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

import jakarta.validation.Validator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.node.FailedStartCleanup;
import io.quarkiverse.raftconfig.cluster.ports.RaftStore;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.DeclaredNames;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.checks.InvalidValueFinder;
import io.quarkiverse.raftconfig.runtime.checks.LocalApplication;
import io.quarkiverse.raftconfig.runtime.checks.LocalRestart;
import io.quarkiverse.raftconfig.runtime.checks.LocalValueChecks;
import io.quarkiverse.raftconfig.runtime.checks.TrialHealthMonitor;
import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.live.EarlyReads;
import io.quarkiverse.raftconfig.runtime.live.NonReloadableCreationDetector;
import io.quarkiverse.raftconfig.runtime.live.ReloadEnvironment;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.HypotheticalConfig;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDependents;
import io.quarkiverse.raftconfig.runtime.schema.QuarkusStartChecks;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.source.LiveValues;
import io.quarkiverse.raftconfig.runtime.source.LogLevels;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.source.ProfileView;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkiverse.raftconfig.runtime.usage.HeldValues;
import io.quarkiverse.raftconfig.runtime.usage.OutdatedValueFinder;
import io.quarkiverse.raftconfig.runtime.usage.OverriddenNameFinder;
import io.quarkiverse.raftconfig.runtime.usage.PropertyReaderFinder;
import io.quarkiverse.raftconfig.runtime.usage.PropertyUsageAnalyzer;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.runtime.usage.WaitingNames;
import io.quarkiverse.raftconfig.writes.client.CoalescingTask;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.ConfigValue;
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
 * {@code ConfigEvents}
 * the last. Each part gets what it uses in its constructor, and does not know this class. Later steps and the beans of the
 * extension find
 * the parts in the three records.
 */
public final class StartSequence {
    public record SourceParts(Schema schema, ConfigBuilderSettings builderSettings, ConfigReadTracker reads,
            ApplicationStateProvider state, RaftConfigSource source, StartAttempt attempt, Set<String> earlyPlaces,
            SecretLogFilter logFilter) {
    }

    /** @param profiles whose stored properties the application reads; the first one wins */
    public record ConfigParts(SmallRyeConfig config, ClassLoader classes, String name, List<String> profiles,
            LiveValues liveValues, LiveComponentRegistry components, SettingWarnings warnings) {
    }

    public record ApplicationParts(PropertyReaderFinder readers, HeldValues held, UsageReporter usage,
            InvalidValueFinder invalidValues, ValueCheckFactory checks, InstanceReports reports) {
    }

    private final EmbeddedNode node;
    private final ValidatedSettings settings;
    private final StartReporter reporter;
    private volatile @Nullable SourceParts sourceParts;
    private volatile @Nullable ConfigParts configParts;
    private volatile @Nullable ApplicationParts applicationParts;
    private volatile @Nullable LocalRestart restart;
    private volatile @Nullable UnreadableSecrets unreadable;
    private volatile boolean canBeProbed;
    /** Null before step 2. */
    private volatile @Nullable Supplier<StartInputs> startInputs;
    /** Checks single values even if the configuration could not be built. Null before step 2. */
    private volatile @Nullable Function<Validator, DeclaredValueValidator> earlyChecks;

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
        SourceSetup setup = SourceSetup.of(settings, schema, ConfigBuilderSettings.of(builder), context);
        ApplicationStateProvider state = new ApplicationStateProvider(node.node(), node.encryption(), node::onNotifier,
                node.startupValues());
        RaftConfigSource source = setup.createSource(state.values(), node.nameRules(), node.node(), node::onNotifier);
        var first = state.get();
        reporter.begin(setup.build(), first.revision(), ThisProcess.firstRole(setup.isInitJob()));
        if (awaitsCorrection(setup, source, reads, builder, first, state)) {
            // A source remembers the elements that were removed since its creation.
            source = setup.createSource(state.values(), node.nameRules(), node.node(), node::onNotifier);
            first = state.get();
            reporter.beginAgain(first.revision());
        }
        return useSource(setup, builder, reads, state, source, first);
    }

    private boolean awaitsCorrection(SourceSetup setup, RaftConfigSource source, ConfigReadTracker reads,
            SmallRyeConfigBuilder builder, StateWithTrial first, ApplicationStateProvider state) {
        if (first.properties().isEmpty() || !CorrectionWait.canSucceed(settings, node.node())) {
            return false;
        }
        var inputs = new StartInputFinder(setup.schema(), reads, source, node.nameRules(), setup.profiles());
        startInputs = () -> inputs.find(node.node().state().visible());
        var checks = new QuarkusStartChecks(setup.schema(), builder, Thread.currentThread().getContextClassLoader());
        var finder = new InvalidInputFinder(setup.schema(), source, setup.profiles(),
                new ConfigPreview(setup.context(), source, setup.profiles())::value, checks::reject);
        return new CorrectionWait(settings, node.node(), reporter, now -> finder.in(now, Set.of()), inputs::variablesOf)
                .awaitValidValues(first, state);
    }

    /** @param first the state that the application reads first */
    private RaftConfigSource useSource(SourceSetup setup, SmallRyeConfigBuilder builder, ConfigReadTracker reads,
            ApplicationStateProvider state, RaftConfigSource source, StateWithTrial first) {
        Schema schema = setup.schema();
        ConfigSourceContext context = setup.context();
        ConfigBuilderSettings builderSettings = ConfigBuilderSettings.of(builder);
        setup.warnOfUnmapped(first, node.status().nodeName());
        StartAttempt attempt = new StartAttempt(node.node(), node.lastStart(), first,
                new StartInputFinder(schema, reads, source, node.nameRules(), setup.profiles()));
        SourceParts parts = new SourceParts(schema, builderSettings, reads, state, source, attempt,
                ArcBeans.earlyPlaces(),
                new SecretLogFilter(new ReadableSecrets(node, state, first.revision())::find, attempt::isOpen));
        // Before any extension connects with a wrong password.
        UnreadableSecrets secrets = unreadableSecrets(parts, setup.profiles(), context::getValue, context::iterateNames);
        canBeProbed = StartReadiness.canBeProbed(context);
        secrets.failStartIfNeeded(canBeProbed);
        node.startsWith(node.endedValues().usedAtStart(name -> secrets.wouldBeRead(name, first), canBeProbed));
        ClassLoader classes = Thread.currentThread().getContextClassLoader();
        earlyChecks = validator -> new DeclaredValueValidator(schema, ConfigBuilderSettings.withConvertersOf(builder, classes),
                builderSettings, validator, classes);
        startInputs = attempt::inputs;
        sourceParts = parts;
        parts.logFilter().install();
        return source;
    }

    private UnreadableSecrets unreadableSecrets(SourceParts parts, List<String> profiles,
            Function<String, @Nullable ConfigValue> otherSources, Supplier<Iterator<String>> names) {
        return new UnreadableSecrets(node, parts.state().values(), parts.schema(), parts.reads(),
                parts.source().getOrdinal(), profiles, otherSources, names);
    }

    /**
     * Step 3: connects the complete configuration to the changes of the store.
     *
     * @param classes loads the application's classes
     * @param validator checks the constraints of live mappings
     * @throws ConfigurationException if {@code config} has settings of this node that were not visible when the node started
     */
    public void configIsComplete(SmallRyeConfig config, ClassLoader classes, ConfigValidator validator) {
        SourceParts parts = sourceParts();
        parts.logFilter().install();
        RaftConfigSource source = parts.source();
        CompleteConfigChecks checks = new CompleteConfigChecks(config, source, settings, node.node());
        checks.protectReferences(node.nameRules(), parts.schema());
        checks.rejectLateSettings();
        ApplicationStateProvider state = parts.state();
        LiveValues liveValues = new LiveValues(source, state, config, parts.builderSettings(), classes, validator);
        List<String> profiles = source.profiles(config);
        UnreadableSecrets secrets = unreadableSecrets(parts, profiles,
                name -> source.without(() -> config.getConfigValue(name)), () -> config.getPropertyNames().iterator());
        unreadable = secrets;
        LiveComponentRegistry components = new LiveComponentRegistry(state, profiles, node::onNotifier, liveValues,
                new LogLevels(config, source), secrets);
        state.afterEachChange(after -> {
            var _ = components.update(after);
        });
        var _ = components.update(state.get());
        String name = settings.applicationOr(() -> config.getOptionalValue("quarkus.application.name", String.class));
        SettingWarnings warnings = new SettingWarnings(node.node(), settings, name, profiles);
        // Logs the warnings at the start.
        warnings.find();
        configParts = new ConfigParts(config, classes, name, profiles, liveValues, components, warnings);
        node.useClassLoader(classes);
    }

    /** Step 4: finds out who reads which property, and prepares the checks of writes. */
    public void analyzeApplication() {
        SourceParts parts = sourceParts();
        Schema schema = parts.schema();
        ConfigReadTracker reads = parts.reads();
        ConfigParts complete = configParts();
        SmallRyeConfig config = complete.config();
        List<String> profiles = complete.profiles();
        NameRules names = node.nameRules();
        var dependents = new PropertyDependents(schema, config, parts.source(), reads, ArcBeans::extensionValidators);
        var readers = new PropertyReaderFinder(schema, reads, dependents, complete.components(),
                parts.attempt().first().hypothetical(), parts.earlyPlaces(),
                config.getConfigMapping(RaftConfigBuildTimeConfig.class).holdsNames());
        EarlyReads.ofApplication().reportTo(readers, schema);
        var analyzer = new PropertyUsageAnalyzer(schema, reads, dependents, readers, names, profiles);
        var hypothetical = new HypotheticalConfig(schema, config, parts.source(), reads, parts.builderSettings(),
                complete.classes());
        var waiting = new WaitingNames(dependents, readers, hypothetical, profiles, parts.attempt().first(), parts.state(),
                () -> ConfigScopeContext.ofApplication().readTogether(schema));
        var outdated = new OutdatedValueFinder(schema, dependents, readers, waiting, reads, hypothetical, parts.state());
        var overrides = new OverrideResolver(config, parts.source(),
                // Fault Tolerance is not live, and prefers its names in a fixed order.
                name -> schema.effect(name) == ChangeEffect.LIVE ? names.namesOfSetting(name) : List.of());
        StartLog log = new StartLog(settings, node.node());
        log.warnOfSameOrdinal(overrides.tie());
        var usage = new UsageReporter(schema, analyzer, outdated, overrides, names, parts.state().values().areAll());
        var invalid = new InvalidValueFinder(node.status().nodeName(), usage, dependents, hypothetical);
        var checks = new ValueCheckFactory(node.fleet(), settings, config, parts.builderSettings(), complete.classes(),
                profiles,
                usage, dependents, hypothetical);
        var reports = new InstanceReports(node.fleet(), node.encryption(), parts.state().values(), profiles,
                complete.components(), complete.warnings(), readers, usage, invalid, new OverriddenNameFinder(usage, reads),
                node::hasFailedLastProbe);
        applicationParts = new ApplicationParts(readers, new HeldValues(schema, dependents, readers, waiting, hypothetical),
                usage,
                invalid, checks, reports);
        log.warnOfOverriddenFiles(usage);
    }

    /** Creates what answers in step 5. {@code monitor} watches trials; it is null if the application gets no new values. */
    public LocalApplication localApplication(Supplier<LocalValueChecks> checks, Executor workers,
            @Nullable TrialHealthMonitor monitor) {
        ApplicationParts parts = applicationParts();
        parts.invalidValues().useChecks(checks);
        var trials = new LocalApplication.Trials(parts.usage().usageAnalyzer(), sourceParts().state()::tries, monitor);
        LocalRestart created = localRestart(workers);
        restart = created;
        return new LocalApplication(build(), node.node(), node.encryption(), configParts().components(),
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
                configParts().components()::unusablePlaces, version, node::downAtLastProbe);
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
    public void startHasEnded() {
        ApplicationStateProvider state = sourceParts().state();
        ApplicationParts parts = applicationParts();
        Executor workers = node.node().workers();
        StateWithTrial first = sourceParts().attempt().first();
        // A failed start would take away the way to correct the value: the Dev UI, or the member with startup.values.
        boolean mayGoOn = canBeProbed || settings.launchMode() == LaunchMode.DEVELOPMENT || !state.values().areAll();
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
        new ReadinessWatch(node, state, built(unreadable), invalid, configParts().components(),
                parts.usage().outdatedValueFinder(),
                restart).start(first);
        // A member reports nothing: the others ask it.
        if (node.node() instanceof FollowerNode follower) {
            new ConditionReporter(follower, parts.reports()::condition, configParts().components(), node::hasFailedLastProbe,
                    node::later)
                    .start(state, node::onNotifier);
            workers.execute(() -> parts.checks().warmUp(node::decryptedState));
        }
    }

    /** @param goOn continues the stop; called once, on any thread */
    public void applicationStops(Runnable goOn) {
        node.beginStop();
        reporter.applicationStops();
        node.delayStop(goOn);
    }

    /** The last moment at which the application's {@code validator} works. */
    public void beansStop(Supplier<Validator> validator) {
        Function<Validator, DeclaredValueValidator> checks = earlyChecks;
        if (checks != null && hasSource()) {
            sourceParts().attempt().findInvalidValues(sourceParts().state().get(), () -> checks.apply(validator.get()));
        }
    }

    /** Stops the node within {@code shutdown.timeout}, however far the start has come. */
    public void stop() {
        if (hasSource()) {
            sourceParts().attempt().explainFailure();
        }
        reporter.nodeStops();
        node.close();
        if (hasSource()) {
            sourceParts().logFilter().applicationHasEnded();
        }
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

    public boolean hasSource() {
        return sourceParts != null;
    }

    public boolean hasCompleteConfig() {
        return configParts != null;
    }

    public SourceParts sourceParts() {
        return built(sourceParts);
    }

    public ConfigParts configParts() {
        return built(configParts);
    }

    public ApplicationParts applicationParts() {
        return built(applicationParts);
    }

    private static <T> T built(@Nullable T parts) {
        if (parts == null) {
            throw new IllegalStateException("the configuration of the application is not complete yet");
        }
        return parts;
    }
}
