package io.quarkiverse.raftconfig.runtime.boot;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.inject.Singleton;
import jakarta.validation.Validator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ApplicationView;
import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.ask.QueryableApplication;
import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.ask.model.BuildConstraints;
import io.quarkiverse.raftconfig.cluster.ask.model.BuildInstances;
import io.quarkiverse.raftconfig.cluster.ask.model.ChangeEffect;
import io.quarkiverse.raftconfig.cluster.ask.model.CheckRequest;
import io.quarkiverse.raftconfig.cluster.ask.model.FailedReader;
import io.quarkiverse.raftconfig.cluster.ask.model.ReplacedValue;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.node.call.CallingThread;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.runtime.answer.CheckRequestEvaluator;
import io.quarkiverse.raftconfig.runtime.answer.InvalidValueFinder;
import io.quarkiverse.raftconfig.runtime.answer.LocalApplication;
import io.quarkiverse.raftconfig.runtime.answer.LocalValueChecks;
import io.quarkiverse.raftconfig.runtime.answer.TrialHealthMonitor;
import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.live.NonReloadableCreationDetector;
import io.quarkiverse.raftconfig.runtime.live.ReloadEnvironment;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.quarkiverse.raftconfig.runtime.schema.HypotheticalConfig;
import io.quarkiverse.raftconfig.runtime.schema.NextStartSimulator;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDependents;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.runtime.settings.StartupValues;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.source.ProfileView;
import io.quarkiverse.raftconfig.runtime.uses.HeldValues;
import io.quarkiverse.raftconfig.runtime.uses.OutdatedValueFinder;
import io.quarkiverse.raftconfig.runtime.uses.PropertyReaderFinder;
import io.quarkiverse.raftconfig.runtime.uses.PropertyUsageAnalyzer;
import io.quarkiverse.raftconfig.runtime.uses.ReplacedValueFinder;
import io.quarkiverse.raftconfig.runtime.uses.StoredVariables;
import io.quarkiverse.raftconfig.runtime.uses.UsageReporter;
import io.quarkiverse.raftconfig.writes.client.CoalescingTask;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InjectableContext;
import io.quarkus.arc.InstanceHandle;
import io.smallrye.config.SmallRyeConfig;

/** The last {@link StartPhase}: writes on this node, the HTTP API and other nodes can ask the application about values. */
public record ApplicationReadyPhase(ConfigReadyPhase configPhase, PropertyDependents dependents, PropertyReaderFinder readers,
        PropertyUsageAnalyzer usageAnalyzer, HeldValues held,
        OutdatedValueFinder outdatedValueFinder, OverrideResolver overrideResolver,
        HypotheticalConfig hypothetical, InvalidValueFinder invalidValues) implements StartPhase {

    public static ApplicationReadyPhase of(ConfigReadyPhase configPhase) {
        SourceReadyPhase sourcePhase = configPhase.sourcePhase();
        Schema schema = sourcePhase.schema();
        SmallRyeConfig config = configPhase.config();
        NameRules names = sourcePhase.embedded().nameRules();
        ConfigReadTracker tracker = sourcePhase.reads();
        PropertyDependents dependents = new PropertyDependents(schema, config, sourcePhase.source(), tracker,
                ApplicationReadyPhase::extensions);
        PropertyReaderFinder readers = new PropertyReaderFinder(schema, tracker, dependents, configPhase.components(),
                sourcePhase.attempt().first().hypothetical(), sourcePhase.earlyClasses(),
                config.getConfigMapping(RaftConfigBuildTimeConfig.class).holdsNames());
        PropertyUsageAnalyzer usageAnalyzer = new PropertyUsageAnalyzer(schema, tracker, dependents, readers, names,
                configPhase.profiles());
        HypotheticalConfig hypothetical = new HypotheticalConfig(schema, config, sourcePhase.source(), tracker,
                sourcePhase.builderSettings(), configPhase.classes());
        OutdatedValueFinder outdatedValueFinder = new OutdatedValueFinder(schema, dependents, readers, tracker, hypothetical,
                sourcePhase.values().state());
        OverrideResolver overrideResolver = new OverrideResolver(config, sourcePhase.source(),
                // Fault Tolerance is not live, and prefers its names in a fixed order.
                name -> schema.effect(name) == ChangeEffect.LIVE ? names.namesOfSetting(name) : List.of());
        OverrideResolver.Winner tie = overrideResolver.tie();
        if (tie != null) {
            RaftConfigLog.LOG.sameOrdinal(String.valueOf(tie.source()), tie.ordinal(), tie.name());
        }
        InvalidValueFinder invalidValues = new InvalidValueFinder(sourcePhase.embedded().id(),
                new UsageReporter(schema, usageAnalyzer, outdatedValueFinder, overrideResolver, names));
        return new ApplicationReadyPhase(configPhase, dependents, readers, usageAnalyzer,
                new HeldValues(schema, dependents, readers, hypothetical), outdatedValueFinder, overrideResolver, hypothetical,
                invalidValues);
    }

    /** The validators of other extensions; empty if the application has stopped. */
    private static List<ExtensionConfigValidator> extensions() {
        ArcContainer beans = Arc.container();
        return beans == null ? List.of()
                : beans.listAll(ExtensionConfigValidator.class).stream().map(InstanceHandle::get).toList();
    }

    public SourceReadyPhase sourcePhase() {
        return configPhase.sourcePhase();
    }

    public LiveComponentRegistry components() {
        return configPhase.components();
    }

    /** Created on demand, because the application's validator is slow to create. */
    public LocalValueChecks checks(Validator validator) {
        Schema schema = sourcePhase().schema();
        DeclaredValueValidator values = new DeclaredValueValidator(schema, configPhase.config(),
                sourcePhase().builderSettings(), validator,
                configPhase.classes());
        RaftConfigSettings settings = sourcePhase().embedded().settings().mapping();
        Node node = sourcePhase().node();
        // These settings show that several applications share the store, even while the others are down.
        boolean isShared = hasName() || settings.followers().settings();
        return new LocalValueChecks(schema, usageAnalyzer, values,
                new NextStartSimulator(schema, dependents, hypothetical, values, new MappingValidator(() -> validator)),
                profile -> isShared || node.knownApplications().isProfileOfAnother(profile),
                settings.followers().settings());
    }

    private boolean hasName() {
        return sourcePhase().embedded().settings().application().isPresent();
    }

    public ApplicationBuild build() {
        return new ApplicationBuild(configPhase.name(), sourcePhase().schema().fingerprint(), configPhase.profiles());
    }

    public ApplicationView view() {
        return new ProfileView(sourcePhase().source(), configPhase.profiles(), sourcePhase().values().state());
    }

    public UsageReporter usageReporter() {
        return new UsageReporter(sourcePhase().schema(), usageAnalyzer, outdatedValueFinder, overrideResolver,
                sourcePhase().embedded().nameRules());
    }

    /**
     * For dev mode, which starts the application again after each edit of a file. The edit has no effect on a name that is
     * stored, and the developer may have stored it days ago.
     */
    public void warnOfOverriddenFiles() {
        HypotheticalState stored = outdatedValueFinder.after(List.of());
        ReplacedValueFinder finder = new ReplacedValueFinder(usageReporter(), HypotheticalState.EMPTY,
                stored,
                ReplacedValueFinder.Shown.NONE);
        Map<String, List<String>> namesByFile = new TreeMap<>();
        stored.names().forEach(name -> {
            ReplacedValue replaced = finder.replacedBy(name, () -> false);
            if (replaced != null && !replaced.source().equals(ReplacedValue.DEFAULTS)) {
                namesByFile.computeIfAbsent(replaced.source(), file -> new ArrayList<>()).add(name);
            }
        });
        namesByFile.forEach(
                (file, names) -> RaftConfigLog.LOG.fileOverriddenInDevMode(file, PropertyName.shortened(names, it -> it)));
    }

    /** Whether this instance needs a restart, and which places can't use the stored values. May block. */
    BuildInstances condition() {
        String id = sourcePhase().embedded().id();
        Map<FailedReader, List<String>> failed = new HashMap<>();
        List<RejectedValues> rejections = components().rejections();
        // A value that a live bean or setting has rejected is not reported twice.
        Stream.concat(rejections.stream(), invalidValues.find().stream()
                .filter(invalid -> rejections.stream().noneMatch(it -> it.names().containsAll(invalid.names()))))
                .forEach(rejection -> failed
                        .computeIfAbsent(new FailedReader(rejection.place(), rejection.reason()), reader -> new ArrayList<>())
                        .addAll(rejection.names()));
        StartupValues values = sourcePhase().values();
        List<String> warnings = new ArrayList<>(configPhase.settingWarnings().find());
        warnings.addAll(new StoredVariables(sourcePhase().schema(), usageAnalyzer, configPhase.profiles())
                .warnings(sourcePhase().node().state().visible().table().properties()));
        return BuildInstances
                .one(id, sourcePhase().node().state().revision(), outdatedValueFinder.find(name -> true).keySet(),
                        failed.keySet())
                .with(failed, values.areAll() ? Map.of() : Map.of(id, values.setting()))
                .withWarnings(warnings);
    }

    private CheckRequestEvaluator evaluatorOf(CheckRequest checkRequest, LocalValueChecks checks) {
        List<String> live = configPhase.config().getConfigMapping(RaftConfigBuildTimeConfig.class).live().orElse(Set.of())
                .stream().sorted().map(it -> it.name().toLowerCase(Locale.ROOT).replace('_', '-')).toList();
        return new CheckRequestEvaluator(checkRequest, checks, usageReporter(), configPhase.profiles(), hasName(),
                sourcePhase().embedded().settings().mapping().console().otherValues(), live);
    }

    /** What live beans and settings need. */
    public ReloadEnvironment forBeans() {
        return new ReloadEnvironment(sourcePhase().source(), sourcePhase().values().state(), configPhase.liveValues(),
                sourcePhase().schema(), sourcePhase().reads(), readers, held, configPhase.classes(),
                sourcePhase().embedded().node()::retrying);
    }

    /** The client behind the Java API and the HTTP API. Its watches and trials end when the application stops. */
    public ConfigClient client(LocalValueChecks checks, CallingThread thread) {
        EmbeddedNode embedded = sourcePhase().embedded();
        ValidatedSettings settings = embedded.settings();
        WriteValidator validator = new WriteValidator(settings.writeLimits(), checks, embedded.encryption());
        ConfigClient client = new ConfigClient(embedded.node(), validator, thread, settings.mapping().limits().watches(),
                components());
        embedded.usedBy(client);
        return client;
    }

    /** @param monitor checks the health of the application during a trial; null if it gets no new values */
    public LocalApplication localApplication(Supplier<LocalValueChecks> checks, Executor workers,
            @Nullable TrialHealthMonitor monitor) {
        EmbeddedNode embedded = sourcePhase().embedded();
        invalidValues.useChecks(checks);
        return new LocalApplication(build(), embedded.node(), embedded.encryption(), components(),
                checkRequest -> evaluatorOf(checkRequest, checks.get()), this::condition,
                new LocalApplication.Trials(usageAnalyzer, sourcePhase().view()::tries, monitor), workers, embedded::later);
    }

    /** From now on, other nodes can ask whether the application can use new values. */
    public void answerOtherNodes(QueryableApplication application) {
        SourceReadyPhase sourcePhase = sourcePhase();
        EmbeddedNode embedded = sourcePhase.embedded();
        sourcePhase.source().hideTrialsFrom(new NonReloadableCreationDetector()::isOnThisThread);
        usageAnalyzer.onUsedNames(this::reportConstraints);
        embedded.onNotifier(() -> {
            reportConstraints();
            embedded.node().runs(application);
            NodeEventLoop.unlessStopped(() -> TypedSecretWarning.watch(embedded, sourcePhase.schema()));
        });
    }

    /** Synchronized, so that an older report can't overtake a newer one. */
    private synchronized void reportConstraints() {
        EmbeddedNode embedded = sourcePhase().embedded();
        BuildConstraints buildConstraints = new BuildConstraints(readers.heldOnlyHere(),
                new TreeSet<>(embedded.encryption().keyIds()), usageAnalyzer.usedNames());
        NodeEventLoop.unlessStopped(() -> embedded.node().reportConstraints(buildConstraints));
    }

    /** Called after the last observer of the start. From now on, counts reads, and notes when beans are created. */
    public void startHasEnded() {
        SourceReadyPhase sourcePhase = sourcePhase();
        Executor workers = sourcePhase.embedded().node().workers();
        sourcePhase.attempt().succeeded();
        usageAnalyzer.startHasEnded(workers);
        CoalescingTask announcement = new CoalescingTask(this::reportConstraints, workers);
        readers.onLateCopy(announcement::request);
        if (sourcePhase.values().areAll()) {
            outdatedValueFinder.watchCreations(beans(Arc.container(), outdatedValueFinder.keepingClasses()));
            sourcePhase.afterEachChange(outdatedValueFinder::changed);
            sourcePhase.embedded().onNotifier(() -> outdatedValueFinder.changed(sourcePhase.view().now()));
        }
        sourcePhase.embedded().role().startHasEnded(this);
    }

    /**
     * For each of {@code classes}, whether its beans exist now. Leaves a class out if it has a bean whose scope does not show
     * that, such as {@code @Dependent}.
     */
    private static Map<String, List<BooleanSupplier>> beans(ArcContainer container, Set<String> classes) {
        Map<String, List<BooleanSupplier>> beans = new HashMap<>();
        Set<String> unknown = new HashSet<>();
        for (Bean<?> bean : container.beanManager().getBeans(Object.class, Any.Literal.INSTANCE)) {
            boolean isShared = bean.getScope() == Singleton.class || bean.getScope() == ApplicationScoped.class
                    || (bean.getScope() == ConfigScoped.class && ConfigScopeContext.ofApplication().nonReloadable().has(bean));
            for (Class<?> type = bean.getBeanClass(); type != null; type = type.getSuperclass()) {
                if (classes.contains(type.getName()) && isShared) {
                    InjectableContext context = container.getActiveContext(bean.getScope());
                    beans.computeIfAbsent(type.getName(), it -> new ArrayList<>()).add(() -> context.get(bean) != null);
                } else if (bean.getScope() != RequestScoped.class && !isShared) {
                    unknown.add(type.getName());
                }
            }
        }
        beans.keySet().removeAll(unknown);
        return beans;
    }

    /** The first check creates the validator and loads many classes, which can take longer than a member waits. */
    void warmUpChecks() {
        List<Change> removals = Stream
                .<Predicate<PropertyDeclaration>> of(PropertyDeclaration::mapped, it -> it.has(DeclarationTrait.SETTING))
                .flatMap(kind -> sourcePhase().schema().declarations().stream().filter(kind).limit(1))
                .map(it -> new Change(Schema.withoutWildcards(it.name()), null, Expectation.none())).toList();
        try {
            CheckRequestEvaluator evaluator = evaluatorOf(CheckRequest.of(CheckRequest.Topic.NEXT_START, 0, removals),
                    Arc.container().instance(LocalValueChecks.class).get());
            evaluator.resultsAfterWrite(sourcePhase().node().state());
            evaluator.problemsOfNextStart(sourcePhase().embedded().decryptedState(), List.of());
        } catch (RuntimeException e) {
            // An application in command mode may have ended already.
            RaftConfigLog.LOG.debugf("The checks were not warmed up: %s", e.getClass().getName());
        }
    }
}
