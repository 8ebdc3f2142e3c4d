package io.quarkiverse.raftconfig.runtime;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;

import jakarta.validation.Validator;

import io.quarkiverse.raftconfig.ApplicationView;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Caveats;
import io.quarkiverse.raftconfig.cluster.ask.model.Effect;
import io.quarkiverse.raftconfig.cluster.ask.model.FailedPlace;
import io.quarkiverse.raftconfig.cluster.ask.model.Inquiry;
import io.quarkiverse.raftconfig.cluster.ask.model.Instances;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.node.call.CallingThread;
import io.quarkiverse.raftconfig.cluster.node.feed.FollowerNode;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.runtime.answer.InquiryChecks;
import io.quarkiverse.raftconfig.runtime.answer.LocalApplication;
import io.quarkiverse.raftconfig.runtime.answer.LocalChecks;
import io.quarkiverse.raftconfig.runtime.answer.TrialHealthMonitor;
import io.quarkiverse.raftconfig.runtime.live.NonReloadableCreationDetector;
import io.quarkiverse.raftconfig.runtime.live.ReloadEnvironment;
import io.quarkiverse.raftconfig.runtime.schema.Declaration;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValues;
import io.quarkiverse.raftconfig.runtime.schema.Dependents;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.quarkiverse.raftconfig.runtime.schema.HypotheticalConfig;
import io.quarkiverse.raftconfig.runtime.schema.NextStart;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.Trait;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.runtime.settings.StartupValues;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.LiveParts;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.source.ProfileView;
import io.quarkiverse.raftconfig.runtime.uses.HeldValues;
import io.quarkiverse.raftconfig.runtime.uses.PropertyReaderFinder;
import io.quarkiverse.raftconfig.runtime.uses.PropertyUsageAnalyzer;
import io.quarkiverse.raftconfig.runtime.uses.StaleValueFinder;
import io.quarkiverse.raftconfig.runtime.uses.UsageReporter;
import io.quarkiverse.raftconfig.writes.client.CoalescingTask;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InstanceHandle;
import io.smallrye.config.SmallRyeConfig;

/** The last {@link StartPhase}: writes on this node, the HTTP API and other nodes can ask the application about values. */
record ApplicationPhase(ConfigPhase configPhase, Dependents dependents, PropertyReaderFinder readers,
        PropertyUsageAnalyzer usageAnalyzer, HeldValues held,
        StaleValueFinder staleValueFinder, OverrideResolver overrideResolver,
        HypotheticalConfig hypothetical) implements StartPhase {

    static ApplicationPhase of(ConfigPhase configPhase) {
        SourcePhase sourcePhase = configPhase.sourcePhase();
        Schema schema = sourcePhase.schema();
        SmallRyeConfig config = configPhase.config();
        NameRules names = sourcePhase.embedded().nameRules();
        ConfigReadTracker tracker = sourcePhase.reads();
        Dependents dependents = new Dependents(schema, config, sourcePhase.source(), tracker, ApplicationPhase::extensions);
        PropertyReaderFinder readers = new PropertyReaderFinder(schema, tracker, dependents, configPhase.parts(),
                sourcePhase.attempt().first().hypothetical(), sourcePhase.earlyClasses(),
                config.getConfigMapping(RaftConfigBuildTimeConfig.class).holdsNames());
        PropertyUsageAnalyzer usageAnalyzer = new PropertyUsageAnalyzer(schema, tracker, dependents, readers, names,
                configPhase.profiles());
        HypotheticalConfig hypothetical = new HypotheticalConfig(schema, config, sourcePhase.source(), tracker,
                sourcePhase.builderSettings(), configPhase.classes());
        StaleValueFinder staleValueFinder = new StaleValueFinder(schema, dependents, readers, tracker, hypothetical,
                sourcePhase.values().state());
        OverrideResolver overrideResolver = new OverrideResolver(config, sourcePhase.source(),
                // Fault Tolerance is not live, and prefers its names in a fixed order.
                name -> schema.effect(name) == Effect.LIVE ? names.namesOfSetting(name) : List.of());
        OverrideResolver.Winner tie = overrideResolver.tie();
        if (tie != null) {
            RaftConfigLog.LOG.sameOrdinal(String.valueOf(tie.source()), tie.ordinal(), tie.name());
        }
        return new ApplicationPhase(configPhase, dependents, readers, usageAnalyzer,
                new HeldValues(schema, dependents, readers, hypothetical), staleValueFinder, overrideResolver, hypothetical);
    }

    /** None if the application has stopped meanwhile. */
    private static List<ExtensionConfigValidator> extensions() {
        ArcContainer beans = Arc.container();
        return beans == null ? List.of()
                : beans.listAll(ExtensionConfigValidator.class).stream().map(InstanceHandle::get).toList();
    }

    SourcePhase sourcePhase() {
        return configPhase.sourcePhase();
    }

    LiveParts parts() {
        return configPhase.parts();
    }

    /** Created on demand, because the application's validator is slow to create. */
    LocalChecks checks(Validator validator) {
        Schema schema = sourcePhase().schema();
        DeclaredValues values = new DeclaredValues(schema, configPhase.config(), sourcePhase().builderSettings(), validator,
                configPhase.classes());
        RaftConfigSettings settings = sourcePhase().embedded().settings().mapping();
        Node node = sourcePhase().node();
        // With these settings the store is known to be shared, also while the other application is down.
        boolean isShared = hasName() || settings.followers().settings();
        return new LocalChecks(schema, usageAnalyzer, values,
                new NextStart(schema, dependents, hypothetical, values, new MappingValidator(() -> validator)),
                profile -> isShared || (node instanceof MemberNode member && member.applications().isProfileOfAnother(profile)),
                settings.followers().settings());
    }

    private boolean hasName() {
        return sourcePhase().embedded().settings().application().isPresent();
    }

    Build build() {
        return new Build(configPhase.name(), sourcePhase().schema().fingerprint(), configPhase.profiles());
    }

    ApplicationView view() {
        return new ProfileView(sourcePhase().source(), configPhase.profiles(), sourcePhase().values().state());
    }

    UsageReporter usageReporter() {
        return new UsageReporter(sourcePhase().schema(), usageAnalyzer, staleValueFinder, overrideResolver,
                sourcePhase().embedded().nameRules());
    }

    /** Whether this instance needs a restart, and which of its beans have failed. May block. */
    Instances condition() {
        String id = sourcePhase().embedded().id();
        Map<FailedPlace, List<String>> failed = new HashMap<>();
        parts().rejections().forEach(rejection -> failed
                .computeIfAbsent(new FailedPlace(rejection.place(), rejection.reason()), place -> new ArrayList<>())
                .addAll(rejection.names()));
        StartupValues values = sourcePhase().values();
        return Instances
                .one(id, sourcePhase().node().state().revision(), staleValueFinder.find(name -> true).keySet(), failed.keySet())
                .with(failed, values.areAll() ? Map.of() : Map.of(id, values.setting()))
                .withWarnings(configPhase.settingWarnings().find());
    }

    private InquiryChecks checksOf(Inquiry inquiry) {
        return new InquiryChecks(inquiry, Arc.container().instance(LocalChecks.class).get(), usageReporter(),
                configPhase.profiles(), hasName(), sourcePhase().embedded().settings().mapping().console().otherValues());
    }

    /** What live beans and settings need. */
    ReloadEnvironment forBeans() {
        return new ReloadEnvironment(sourcePhase().source(), sourcePhase().values().state(), configPhase.liveValues(),
                sourcePhase().schema(), sourcePhase().reads(), readers, held, configPhase.classes());
    }

    /** From now on, other nodes can ask whether the application can use new values. */
    void answerOtherNodes() {
        SourcePhase sourcePhase = sourcePhase();
        EmbeddedNode embedded = sourcePhase.embedded();
        Node node = embedded.node();
        Executor workers = task -> Arc.container().instance(CallingThread.class).get().others().execute(task);
        LocalApplication.Trials trials = new LocalApplication.Trials(usageAnalyzer, sourcePhase.view()::tries,
                sourcePhase.values().areAll() ? TrialHealthMonitor.ofApplication(configPhase.liveValues(), node.limits())
                        : null);
        LocalApplication application = new LocalApplication(build(), node, embedded.encryption(), parts(), this::checksOf,
                this::condition, trials, workers, embedded::later);
        sourcePhase.source().hideTrialsFrom(new NonReloadableCreationDetector()::isOnThisThread);
        embedded.onNotifier(() -> {
            reportCaveats();
            node.runs(application);
            NodeEventLoop.unlessStopped(() -> TypedSecretWarning.watch(embedded, sourcePhase.schema()));
        });
    }

    private void reportCaveats() {
        EmbeddedNode embedded = sourcePhase().embedded();
        Caveats caveats = new Caveats(readers.heldOnlyHere(), new TreeSet<>(embedded.encryption().keyIds()));
        NodeEventLoop.unlessStopped(() -> embedded.node().reportCaveats(caveats));
    }

    /** Called after the last observer of the start. From now on, counts reads, and notes when beans are created. */
    void startHasEnded(Executor workers) {
        SourcePhase sourcePhase = sourcePhase();
        Node node = sourcePhase.node();
        sourcePhase.attempt().succeeded();
        usageAnalyzer.startHasEnded(task -> NodeEventLoop.unlessStopped(() -> workers.execute(task)));
        CoalescingTask announcement = new CoalescingTask(this::reportCaveats, workers);
        readers.onLateCopy(() -> NodeEventLoop.unlessStopped(announcement::request));
        if (sourcePhase.values().areAll()) {
            StaleValueMonitor monitor = new StaleValueMonitor(this, workers);
            sourcePhase.afterEachChange(monitor::changed);
            sourcePhase.embedded().onNotifier(() -> monitor.changed(sourcePhase.view().now()));
            if (node instanceof FollowerNode follower) {
                monitor.pollFailures(follower);
            }
        } else if (node instanceof FollowerNode follower) {
            // The application sees no changes, so one report is enough.
            NodeEventLoop.unlessStopped(() -> follower.reportCondition(condition()));
        }
        if (node.isFollower()) {
            NodeEventLoop.unlessStopped(() -> workers.execute(this::warmUpChecks));
        }
    }

    /** The first check creates the validator and loads many classes, which can take longer than a member waits. */
    private void warmUpChecks() {
        List<Change> removals = Stream.<Predicate<Declaration>> of(Declaration::mapped, it -> it.has(Trait.SETTING))
                .flatMap(kind -> sourcePhase().schema().declarations().stream().filter(kind).limit(1))
                .map(it -> new Change(Schema.withoutWildcards(it.name()), null, Expectation.none())).toList();
        try {
            InquiryChecks checks = checksOf(Inquiry.of(Inquiry.Topic.NEXT_START, 0, removals));
            checks.findingsAfterWrite();
            checks.problemsOfNextStart(sourcePhase().embedded().decryptedState(), List.of());
        } catch (RuntimeException e) {
            // A command may have ended already.
            RaftConfigLog.LOG.debugf("The checks were not warmed up: %s", e.getClass().getName());
        }
    }
}
