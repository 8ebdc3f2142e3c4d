package io.quarkiverse.raftconfig.runtime.boot;

import java.util.Set;
import java.util.function.Supplier;

import jakarta.validation.Validator;

import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.QuarkusStartChecks;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Creates the config source, with values that the application can start with. It runs once, on the thread of the start. */
final class SourceStart {
    private final EmbeddedNode node;
    private final StartReporter reporter;
    private final SmallRyeConfigBuilder builder;
    private final ConfigBuilderSettings builderSettings;
    private final SourceSetup setup;
    private final ConfigReadTracker reads;
    private final ClassLoader classes = Thread.currentThread().getContextClassLoader();
    private final ApplicationStateProvider state;
    private RaftConfigSource source;

    /**
     * @param builder of the application's configuration
     * @throws ConfigurationException if the node lacks the revision in {@code startup.values}
     */
    SourceStart(EmbeddedNode node, StartReporter reporter, Schema schema, SmallRyeConfigBuilder builder,
            ConfigReadTracker reads, ConfigSourceContext context) {
        this.node = node;
        this.reporter = reporter;
        this.builder = builder;
        this.builderSettings = ConfigBuilderSettings.of(builder);
        this.setup = SourceSetup.of(node.settings(), schema, builderSettings, context);
        this.reads = reads;
        this.state = new ApplicationStateProvider(node.node(), node.encryption(), node::onNotifier, node.startupValues());
        this.source = newSource();
    }

    private RaftConfigSource newSource() {
        return setup.createSource(state.values(), node.nameRules(), node.node(), node::onNotifier);
    }

    private StartInputFinder inputFinder() {
        return new StartInputFinder(setup.schema(), reads, source, node.nameRules(), setup.profiles());
    }

    /** For the report of a failure while {@link #run} waits. */
    Supplier<StartInputs> inputs() {
        StartInputFinder finder = inputFinder();
        return () -> finder.find(node.node().state().visible());
    }

    /** @throws ConfigurationException if the application can't use a stored secret, or a temporary value has ended */
    SourceParts run() {
        StateWithTrial first = awaitFirstState();
        setup.warnOfUnmapped(first, node.status().nodeName());
        SourceParts parts = partsFor(first);
        // Before any extension connects with a wrong password.
        UnreadableSecrets secrets = parts.unreadableSecrets(node, setup.profiles(), setup.context()::getValue,
                setup.context()::iterateNames);
        secrets.failStartIfNeeded(parts.canBeProbed());
        node.startsWith(node.endedValues().usedAtStart(name -> secrets.wouldBeRead(name, first), parts.canBeProbed()));
        return parts;
    }

    /** Reports the start, and returns the state that the application reads first. */
    private StateWithTrial awaitFirstState() {
        StateWithTrial found = state.get();
        reporter.begin(setup.build(), found.revision(), ThisProcess.firstRole(setup.isInitJob()));
        boolean mayWait = !found.properties().isEmpty() && CorrectionWait.canSucceed(node.settings(), node.node())
                && !ConfigPreview.lacksOverridingFiles(setup.context(), source);
        if (!mayWait || !correctionWait().awaitValidValues(found, state)) {
            return found;
        }
        // A source remembers the elements that were removed since its creation.
        source = newSource();
        StateWithTrial latest = state.get();
        reporter.beginAgain(latest.revision());
        return latest;
    }

    private CorrectionWait correctionWait() {
        var values = new ConfigPreview(setup.context(), source, setup.profiles());
        var checks = new QuarkusStartChecks(setup.schema(), builder, classes);
        var finder = new InvalidInputFinder(setup.schema(), source, setup.profiles(), values::value, checks::reject);
        return new CorrectionWait(node.settings(), node.node(), reporter, now -> finder.in(now, Set.of()),
                inputFinder()::variablesOf);
    }

    private SourceParts partsFor(StateWithTrial first) {
        StartAttempt attempt = new StartAttempt(node.node(), node.lastStart(), first, inputFinder());
        var logFilter = new SecretLogFilter(new ReadableSecrets(node, state, first.revision())::find, attempt::isOpen);
        return new SourceParts(setup.schema(), builderSettings, reads, state, source, attempt, ArcBeans.earlyPlaces(),
                logFilter, StartReadiness.canBeProbed(setup.context()), this::earlyChecks);
    }

    private DeclaredValueValidator earlyChecks(Validator validator) {
        return new DeclaredValueValidator(setup.schema(), ConfigBuilderSettings.withConvertersOf(builder, classes),
                builderSettings, validator, classes);
    }
}
