package io.quarkiverse.raftconfig.runtime;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

import jakarta.validation.Validator;

import io.quarkiverse.raftconfig.follow.Build;
import io.quarkiverse.raftconfig.live.RunningConfig;
import io.quarkiverse.raftconfig.log.RaftConfigLog;
import io.quarkiverse.raftconfig.name.NameRules;
import io.quarkiverse.raftconfig.ports.Loop;
import io.quarkiverse.raftconfig.schema.DeclaredValues;
import io.quarkiverse.raftconfig.schema.Effect;
import io.quarkiverse.raftconfig.schema.ExtensionStart;
import io.quarkiverse.raftconfig.schema.HeldValues;
import io.quarkiverse.raftconfig.schema.ImaginedConfig;
import io.quarkiverse.raftconfig.schema.Keepers;
import io.quarkiverse.raftconfig.schema.NextStart;
import io.quarkiverse.raftconfig.schema.OldValues;
import io.quarkiverse.raftconfig.schema.PropertyUses;
import io.quarkiverse.raftconfig.schema.Readers;
import io.quarkiverse.raftconfig.schema.Schema;
import io.quarkiverse.raftconfig.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.source.LiveParts;
import io.quarkiverse.raftconfig.source.SeenReads;
import io.quarkiverse.raftconfig.source.Shadows;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InstanceHandle;
import io.smallrye.config.SmallRyeConfig;

/** The application can be asked about values: by writes on this node, by the HTTP API, and by other nodes. */
record Running(Configured configured, PropertyUses uses, Keepers keepers, HeldValues held, OldValues oldValues, Shadows shadows,
        ImaginedConfig imagined) implements StartPhase {

    static Running of(Configured configured) {
        Booting booting = configured.booting();
        Schema schema = booting.schema();
        SmallRyeConfig config = configured.config();
        NameRules names = booting.node().nameRules();
        SeenReads seen = booting.reads().reads();
        Readers readers = new Readers(schema, config, booting.source(), seen, Running::extensions);
        Keepers keepers = new Keepers(schema, seen, readers, configured.parts(),
                new Keepers.Start(booting.attempt().first().imagined(), booting.earlyClasses(),
                        config.getConfigMapping(RaftConfigBuildTimeConfig.class).holdsNames()));
        PropertyUses uses = new PropertyUses(schema, seen, readers, names, configured.profiles(), configured.parts(), keepers);
        ImaginedConfig imagined = new ImaginedConfig(schema, config, booting.source(), booting.reads(), booting.recipe(),
                configured.classes());
        OldValues oldValues = new OldValues(schema, uses, keepers, seen, imagined, booting.values().state());
        Shadows shadows = new Shadows(config, booting.source(),
                // Fault Tolerance is not live, and prefers its names in a fixed order.
                name -> schema.effect(name) == Effect.LIVE ? names.namesOfSetting(name) : List.of());
        Shadows.Winner tie = shadows.tie();
        if (tie != null) {
            RaftConfigLog.LOG.sameOrdinal(String.valueOf(tie.source()), tie.ordinal(), tie.name());
        }
        return new Running(configured, uses, keepers, new HeldValues(schema, uses, keepers, imagined), oldValues, shadows,
                imagined);
    }

    /** None if the application has stopped meanwhile. */
    private static List<ExtensionStart> extensions() {
        ArcContainer beans = Arc.container();
        return beans == null ? List.of() : beans.listAll(ExtensionStart.class).stream().map(InstanceHandle::get).toList();
    }

    Booting booting() {
        return configured.booting();
    }

    LiveParts parts() {
        return configured.parts();
    }

    /** Created on demand, because the application's validator is slow to create. */
    ApplicationChecks checks(Validator validator) {
        Schema schema = booting().schema();
        DeclaredValues values = new DeclaredValues(schema, configured.config(), booting().recipe(), validator,
                configured.classes());
        return new ApplicationChecks(schema, uses, values,
                new NextStart(schema, uses, imagined, values, new MappingValidator(() -> validator)));
    }

    /** What beans and settings need to follow changes. */
    RunningConfig forBeans() {
        return new RunningConfig(booting().source(), booting().values().state(), configured.liveValues(),
                booting().reads().reads(), keepers, held,
                configured.classes());
    }

    /** From now on, other nodes can ask whether the application can use new values. */
    void answerOtherNodes() {
        Booting booting = booting();
        RunningNode node = booting.node();
        Build build = new Build(configured.name(), booting.schema().fingerprint());
        node.onNotifier(() -> {
            node.node().runs(new ApplicationHere(build, uses, Set.copyOf(configured.profiles()), node.nameRules(),
                    booting.view(), parts(), booting.values().areAll() ? new SelfJudgement(configured.liveValues()) : null));
            Loop.unlessStopped(() -> TypedSecrets.watch(node, booting.schema()));
        });
    }

    /** Called after the last observer of the start. From now on, counts reads, and notes when beans are created. */
    void startHasEnded(Executor workers) {
        Booting booting = booting();
        booting.attempt().succeeded();
        uses.startHasEnded(task -> Loop.unlessStopped(() -> workers.execute(task)));
        if (booting.values().areAll()) {
            OldValuesWatch watch = new OldValuesWatch(booting.node(), oldValues, workers);
            booting.afterEachChange(watch::changed);
            booting.node().onNotifier(() -> watch.changed(booting.view().now()));
        }
    }
}
