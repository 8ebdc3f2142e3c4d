package io.quarkiverse.raftconfig.runtime;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

import jakarta.validation.Validation;
import jakarta.validation.Validator;

import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.cluster.ask.QueryableApplication;
import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.ask.model.BuildConstraints;
import io.quarkiverse.raftconfig.cluster.ask.model.BuildInstances;
import io.quarkiverse.raftconfig.cluster.ask.model.CheckRequest;
import io.quarkiverse.raftconfig.cluster.follow.FeedFrame;
import io.quarkiverse.raftconfig.cluster.follow.FeedResponse;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.node.RaftNode;
import io.quarkiverse.raftconfig.cluster.node.ReleasedData;
import io.quarkiverse.raftconfig.cluster.node.call.CallingThread;
import io.quarkiverse.raftconfig.cluster.node.feed.FollowerNode;
import io.quarkiverse.raftconfig.cluster.node.feed.MemberFeed;
import io.quarkiverse.raftconfig.cluster.ports.FeedTransport;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.cluster.trial.HealthSample;
import io.quarkiverse.raftconfig.cluster.trial.TrialHealthProbe.Phase;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.Role;
import io.quarkiverse.raftconfig.rest.ApiResource;
import io.quarkiverse.raftconfig.rest.applications.TokenSettings;
import io.quarkiverse.raftconfig.rest.cluster.ConsoleSettings;
import io.quarkiverse.raftconfig.rest.cluster.DiskSpace;
import io.quarkiverse.raftconfig.rest.cluster.ExtensionVersion;
import io.quarkiverse.raftconfig.rest.http.MemoryBudget;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.http.StreamIntervals;
import io.quarkiverse.raftconfig.rest.webhooks.AllowedHosts;
import io.quarkiverse.raftconfig.rest.webhooks.DeliveryResult;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookDispatcher;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookOperations;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookSender;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookSettings;
import io.quarkiverse.raftconfig.runtime.answer.CheckRequestEvaluator;
import io.quarkiverse.raftconfig.runtime.answer.LocalApplication;
import io.quarkiverse.raftconfig.runtime.answer.LocalValueChecks;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.HypotheticalConfig;
import io.quarkiverse.raftconfig.runtime.schema.NextStartSimulator;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDependents;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.SchemaTextFormat;
import io.quarkiverse.raftconfig.runtime.source.CollectionSyntax;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.source.LiveValues;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkiverse.raftconfig.runtime.uses.OutdatedValueFinder;
import io.quarkiverse.raftconfig.runtime.uses.PropertyReaderFinder;
import io.quarkiverse.raftconfig.runtime.uses.PropertyUsageAnalyzer;
import io.quarkiverse.raftconfig.runtime.uses.UsageReporter;
import io.quarkiverse.raftconfig.writes.CheckedFollowersWrites;
import io.quarkiverse.raftconfig.writes.DuePlans;
import io.quarkiverse.raftconfig.writes.WriteLimits;
import io.quarkiverse.raftconfig.writes.WriteValidator;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.UniConfigStore;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * An application on a node, wired as this package does it in Quarkus, but with one thread. The tests of combinations call the
 * constructors of the write path here and nowhere else.
 */
@NullMarked
public final class WiredNode {
    private static final String PROFILE = "prod";
    private static final long HEAP_BYTES = 1L << 30;
    private static final String PEER_SECRET = "the secret from which tokens are made";
    private static final Keyring KEYS = new Keyring(ReleasedData.KEY, List.of());
    private static final Validator VALIDATOR = Validation.buildDefaultValidatorFactory().getValidator();

    private final Node node;
    private final NodeEventLoop loop;
    private final SecretEncryption encryption;
    private final ApplicationStateProvider stateProvider;
    private final SmallRyeConfig config;
    private final ConfigClient client;
    private final ApiResource api;
    private WebhookSender webhookSender = (webhook, event, timeout) -> CompletableFuture
            .completedFuture(new DeliveryResult("unreachable", Instant.EPOCH, Duration.ZERO));

    /**
     * What is deployed.
     *
     * @param declared its injection points
     * @param defaults its {@code application.properties}
     * @param tried {@code names.trial}
     * @param approved {@code names.approval}
     * @param protectedNames {@code names.protected}; null for the default
     * @param mounted the {@code config/application.properties} beside it
     */
    public record Deployment(String name, List<PropertyDeclaration> declared, Map<String, String> defaults, List<String> tried,
            List<String> approved, @Nullable List<String> protectedNames, Map<String, String> mounted) {

        public Deployment(String name, List<PropertyDeclaration> declared, Map<String, String> defaults, List<String> tried,
                List<String> approved, @Nullable List<String> protectedNames) {
            this(name, declared, defaults, tried, approved, protectedNames, Map.of());
        }

        public Deployment mounting(Map<String, String> file) {
            return new Deployment(name, declared, defaults, tried, approved, protectedNames, file);
        }
    }

    public WiredNode(Node node, NodeEventLoop loop, Deployment deployment) {
        this(node, loop, deployment, KEYS);
    }

    public WiredNode(Node node, NodeEventLoop loop, Deployment deployment, Keyring keys) {
        this.node = node;
        this.loop = loop;
        Schema schema = schema(deployment.declared());
        NameRules names = new NameRules(deployment.protectedNames(), NameRules.SECRET, deployment.tried(),
                deployment.approved(), schema.declaredNames(RecordKind::propertyOf, deployment.name()));
        encryption = new SecretEncryption(id(), keys, names, Map::of);
        stateProvider = new ApplicationStateProvider(node, encryption, loop::execute);
        List<String> profiles = List.of(deployment.name(), PROFILE);
        CollectionSyntax syntax = new CollectionSyntax(schema::isMap, schema::isMappedMap, schema::isSingle);
        RaftConfigSource source = new RaftConfigSource(stateProvider::now, names::isProtected, name -> false, syntax, 270, true,
                loop::execute);
        ConfigReadTracker reads = new ConfigReadTracker();
        config = new SmallRyeConfigBuilder().addDefaultInterceptors().withProfile(PROFILE + "," + deployment.name())
                .withSources(source,
                        new PropertiesConfigSource(deployment.mounted(), "file:/deployments/config/application.properties",
                                260))
                .withInterceptors(reads).withDefaultValues(deployment.defaults()).build();
        ClassLoader application = getClass().getClassLoader();
        DeclaredValueValidator values = new DeclaredValueValidator(schema, config, ConfigBuilderSettings.PLAIN, VALIDATOR,
                application);
        PropertyDependents dependents = new PropertyDependents(schema, config, source, reads, List::of);
        LiveComponentRegistry components = new LiveComponentRegistry(stateProvider::now, profiles, loop::execute,
                new LiveValues(source, stateProvider::now, config, ConfigBuilderSettings.PLAIN, application,
                        ConfigValidator.EMPTY));
        PropertyReaderFinder readers = new PropertyReaderFinder(schema, reads, dependents, components,
                stateProvider.now().hypothetical(), Set.of(), false);
        PropertyUsageAnalyzer usageAnalyzer = new PropertyUsageAnalyzer(schema, reads, dependents, readers, names, profiles);
        HypotheticalConfig hypothetical = new HypotheticalConfig(schema, config, source, reads, ConfigBuilderSettings.PLAIN,
                application);
        OutdatedValueFinder outdatedValueFinder = new OutdatedValueFinder(schema, dependents, readers, reads, hypothetical,
                stateProvider::now);
        usageAnalyzer.startHasEnded(loop::execute);
        NextStartSimulator nextStart = new NextStartSimulator(schema, dependents, hypothetical, values, ConfigValidator.EMPTY);
        LocalValueChecks checks = new LocalValueChecks(schema, usageAnalyzer, values, nextStart, profile -> true, true);
        UsageReporter usageReporter = new UsageReporter(schema, usageAnalyzer, outdatedValueFinder,
                new OverrideResolver(config, source), names);
        ApplicationBuild build = new ApplicationBuild(deployment.name(), schema.fingerprint(), profiles);
        client = new ConfigClient(node, new WriteValidator(WriteLimits.DEFAULTS, checks, encryption),
                new OnLoop(loop::execute), 100);
        api = new ApiResource(node, client, new Responses(node), new MemoryBudget(HEAP_BYTES), usageReporter, values, build,
                components,
                StreamIntervals.DEFAULTS,
                new ConsoleSettings(deployment.name(), List.of(PROFILE), null, true, null, null, true), new DiskSpace(null),
                new ExtensionVersion("test"), new TokenSettings(List.of(PROFILE), 0), webhooks());
        LocalApplication local = new LocalApplication(build, node, encryption, components,
                checkRequest -> new CheckRequestEvaluator(checkRequest, checks, usageReporter, profiles, true, true, List.of()),
                () -> BuildInstances.of(1, node.state().revision()),
                new LocalApplication.Trials(usageAnalyzer, stateProvider::tries, null),
                loop::execute, (delay, task) -> loop.schedule(delay.toMillis(), task));
        node.reportConstraints(new BuildConstraints(new TreeMap<>(), new TreeSet<>(encryption.keyIds())));
        node.runs(new InTrials(local, schema, values, config));
        if (node instanceof MemberNode member) {
            makePlannedChanges(member);
            member.answerPeers(question -> api.answer(question).subscribeAsCompletionStage());
        }
    }

    private WebhookOperations webhooks() {
        var settings = new WebhookSettings(new AllowedHosts(List.of("*.example.com")), "https://config.example.com/raft-config",
                "production");
        if (!(node instanceof MemberNode member)) {
            return new WebhookOperations(node, client, settings, null);
        }
        var dispatcher = new WebhookDispatcher(member, client, settings,
                (webhook, event, timeout) -> webhookSender.send(webhook, event, timeout),
                (delay, task) -> loop.schedule(delay.toMillis(), task));
        dispatcher.start();
        return new WebhookOperations(node, client, settings, dispatcher);
    }

    /** In place of HTTP. Until this is called, all endpoints are unreachable. */
    public void sendsWebhooksTo(WebhookSender sender) {
        webhookSender = sender;
    }

    private static Schema schema(List<PropertyDeclaration> declared) {
        return Schema.of(new ClassLoader() {
            @Override
            public InputStream getResourceAsStream(String name) {
                return new ByteArrayInputStream(SchemaTextFormat.write(List.of(), declared).getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    private void makePlannedChanges(MemberNode member) {
        DuePlans due = new DuePlans(node::state, () -> node.status().role() == Role.LEADER, client::writer, encryption,
                node::clocks, member::stops, (delay, task) -> loop.schedule(delay.toMillis(), task));
        node.addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                due.changed();
            }

            @Override
            public void leaderChanged(@Nullable NodeId leader, long term) {
                // The status follows a moment after the event.
                loop.execute(due::changed);
            }
        });
        due.changed();
    }

    /** Opens the port of this member for followers, which may write below {@code prefixes}. */
    public CompletionStage<Integer> serve(FeedTransport transport, List<String> prefixes) {
        RaftNode member = (RaftNode) node;
        MemberFeed feed = new MemberFeed(member, loop, transport,
                new CheckedFollowersWrites(prefixes, client::writer, node::state), 10,
                new SecretTokenAuthority(id(), List.of(PEER_SECRET), encryption));
        member.serves(feed.followers());
        return feed.open();
    }

    public Node node() {
        return node;
    }

    public String id() {
        return node.status().identity().nodeId().value();
    }

    public ReactiveConfigStore store() {
        return new UniConfigStore(client);
    }

    public ConfigClient client() {
        return client;
    }

    public ApiResource api() {
        return api;
    }

    /** What {@code @ConfigProperty} reads. */
    public Config config() {
        return config;
    }

    /** @param listener is called whenever {@link #config} may have changed */
    public void onChange(Runnable listener) {
        stateProvider.addListener(state -> listener.run());
    }

    /** The values as they are stored, by name, with those of plans and proposals. */
    public Map<String, String> stored() {
        return node.state().properties().values().stream()
                .collect(Collectors.toMap(Property::name, Property::value));
    }

    /** What a bean gets that injects it. The producer finds its node in a static field, and needs no settings or threads. */
    @SuppressWarnings("NullAway")
    public ConfigSnapshot injectedSnapshot() {
        RaftConfigHolder.set(new EmbeddedNode(null, null, null, null, node instanceof MemberNode member ? new MemberRole(member) : new FollowerRole((FollowerNode) node), encryption, null, null));
        try {
            return new RaftConfigProducers().snapshot();
        } finally {
            forgetRunningNode();
        }
    }

    private static void forgetRunningNode() {
        try {
            Field running = RaftConfigHolder.class.getDeclaredField("running");
            running.setAccessible(true);
            running.set(null, null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private record OnLoop(Executor others) implements CallingThread {
        @Override
        public boolean mayBlock() {
            return false;
        }

        @Override
        public CompletionStage<String> caller() {
            return CompletableFuture.completedFuture("job");
        }

        @Override
        public Executor answers() {
            return others;
        }
    }

    /** {@link LocalApplication} without beans. In a trial it is at work, and objects if it can't read one of its properties. */
    private record InTrials(LocalApplication localApplication, Schema schema, DeclaredValueValidator values,
            Config config) implements QueryableApplication {
        @Override
        public ApplicationBuild build() {
            return localApplication.build();
        }

        @Override
        public boolean declares(List<String> names) {
            return localApplication.declares(names);
        }

        @Override
        public void tries(FeedFrame.@Nullable Try tried) {
            localApplication.tries(tried);
        }

        @Override
        public CompletionStage<FeedResponse.Checked> evaluate(CheckRequest checkRequest, long timeoutMillis) {
            return localApplication.evaluate(checkRequest, timeoutMillis);
        }

        @Override
        public CompletionStage<HealthSample> sampleHealth(long now, Phase phase) {
            boolean isWell = schema.declarations().stream().map(PropertyDeclaration::name).allMatch(name -> config
                    .getOptionalValue(name, String.class).map(it -> values.problems(name, it).isEmpty()).orElse(true));
            return CompletableFuture
                    .completedFuture(new HealthSample(now, isWell ? null : "can't read a value", "its values", true));
        }
    }
}
