package io.quarkiverse.raftconfig.runtime.boot;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import jakarta.validation.Validation;
import jakarta.validation.Validator;

import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ConfigChanged;
import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.node.ReleasedData;
import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.NodeExecutors;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.QueryableApplication;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerNode;
import io.quarkiverse.raftconfig.fleet.followers.host.MemberFeed;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport;
import io.quarkiverse.raftconfig.fleet.trials.HealthSample;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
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
import io.quarkiverse.raftconfig.rest.webhooks.WebhookOperations;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookSender;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookSettings;
import io.quarkiverse.raftconfig.runtime.ChangeNotifier;
import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkiverse.raftconfig.runtime.RaftConfigProducers;
import io.quarkiverse.raftconfig.runtime.RaftConfigSourceFactory;
import io.quarkiverse.raftconfig.runtime.checks.LocalApplication;
import io.quarkiverse.raftconfig.runtime.checks.LocalValueChecks;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.SchemaTextFormat;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.TestSettings;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.writes.CheckedFollowersWrites;
import io.quarkiverse.raftconfig.writes.call.CallingThread;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.UniConfigStore;
import io.quarkiverse.raftconfig.writes.rules.Rehearser;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * An application on a node, in one thread and without Quarkus. It goes through the same {@link StartSequence} as in production.
 * This class only stands in for Quarkus: it builds the configuration, passes the beans to the HTTP API, and has no network.
 */
@NullMarked
public final class WiredNode {
    private static final String PROFILE = "prod";
    private static final long HEAP_BYTES = 1L << 30;
    private static final String PEER_SECRET = "the secret from which tokens are made";
    private static final Keyring KEYS = new Keyring(ReleasedData.KEY, List.of());
    private static final Validator VALIDATOR = Validation.buildDefaultValidatorFactory().getValidator();

    /** By what is deployed. Reading them for each of thousands of nodes would take too long. */
    private static final Map<Map<String, String>, ValidatedSettings> SETTINGS = new ConcurrentHashMap<>();

    private final EmbeddedNode embedded;
    private final Node node;
    private final NodeEventLoop loop;
    private final StartSequence start;
    private final SmallRyeConfig config;
    private final ApplicationParts application;
    private final ConfigClient client;
    private final ApiResource api;
    private @Nullable MemberFeed feed;
    private boolean hangs;
    private final ScriptedRehearser beans = new ScriptedRehearser();
    private final ScriptedRehearser logins = new ScriptedRehearser();
    private WebhookSender webhookSender = (webhook, event, timeout) -> CompletableFuture
            .completedFuture(new DeliveryResult("unreachable", Instant.EPOCH, Duration.ZERO));

    /**
     * What is deployed.
     *
     * @param name of the application; empty for none
     * @param declared its injection points
     * @param defaults its {@code application.properties}
     * @param tried {@code names.trial}
     * @param approved {@code names.approval}
     * @param protectedNames {@code names.protected}; null for the default
     * @param mounted the {@code config/application.properties} beside it
     * @param others further settings of the extension, without their prefix
     */
    public record Deployment(String name, List<PropertyDeclaration> declared, Map<String, String> defaults, List<String> tried,
            List<String> approved, @Nullable List<String> protectedNames, Map<String, String> mounted,
            Map<String, String> others) {

        public Deployment(String name, List<PropertyDeclaration> declared, Map<String, String> defaults, List<String> tried,
                List<String> approved, @Nullable List<String> protectedNames) {
            this(name, declared, defaults, tried, approved, protectedNames, Map.of(), Map.of());
        }

        public Deployment mounting(Map<String, String> file) {
            return new Deployment(name, declared, defaults, tried, approved, protectedNames, file, others);
        }

        public Deployment with(Map<String, String> settings) {
            return new Deployment(name, declared, defaults, tried, approved, protectedNames, mounted, settings);
        }

        private ValidatedSettings settings() {
            Map<String, String> settings = new HashMap<>(
                    Map.of("application", name, "embedded", "false", "followers.settings", "true",
                            "names.trial", String.join(",", tried), "names.approval", String.join(",", approved)));
            settings.putAll(others);
            if (protectedNames != null) {
                settings.put("names.protected", String.join(",", protectedNames));
            }
            return SETTINGS.computeIfAbsent(settings, it -> TestSettings.read(LaunchMode.TEST, it));
        }
    }

    public WiredNode(Fleet fleet, NodeEventLoop loop, Deployment deployment) {
        this(fleet, loop, deployment, KEYS);
    }

    public WiredNode(Fleet fleet, NodeEventLoop loop, Deployment deployment, Keyring keys) {
        this.node = fleet.node();
        this.loop = loop;
        Schema schema = schema(deployment.declared());
        ValidatedSettings settings = deployment.settings();
        NameRules names = settings.nameRules(schema.declaredNames(RecordKind::propertyOf, deployment.name()));
        embedded = new EmbeddedNode(settings, new OneThread(loop), fleet, new SecretEncryption(id(), keys, names, Map::of),
                new WorkTimeMetrics(), null);

        start = new StartSequence(embedded);
        config = configuration(start, schema, deployment);
        start.configIsComplete(config, getClass().getClassLoader(), new MappingValidator(() -> VALIDATOR));
        start.analyzeApplication();
        application = start.applicationParts();
        // The rest of StartSequence.startHasEnded needs beans.
        application.usage().usageAnalyzer().startHasEnded(loop::execute);

        LocalValueChecks checks = application.checks().create(VALIDATOR, new Rehearser.Both(beans, logins));
        client = embedded.createClient(checks, new OnLoop(loop::execute), start.configParts().components());
        api = new ApiResource(node, client, new Responses(node), new MemoryBudget(HEAP_BYTES, node.workers()),
                application.usage(),
                checks.values(), start.build(), start.configParts().components(), StreamIntervals.DEFAULTS,
                new ConsoleSettings(deployment.name(), List.of(PROFILE), null, true, null, null, true), new DiskSpace(null),
                new ExtensionVersion("test"), new TokenSettings(List.of(PROFILE), 0), webhooks());
        start.answerOtherNodes(
                new InTrials(start.localApplication(() -> checks, this::work, null), schema, checks.values(), config));
        if (node instanceof MemberNode member) {
            embedded.endTemporaryValues(client::writer);
            embedded.letPlansBegin(client::writer);
            member.answerPeers(question -> api.answer(question).subscribeAsCompletionStage());
        }
    }

    /** In place of its live beans. */
    public ScriptedRehearser beans() {
        return beans;
    }

    /** In place of its credentials provider and database. */
    public ScriptedRehearser logins() {
        return logins;
    }

    public Fleet fleet() {
        return embedded.fleet();
    }

    private static SmallRyeConfig configuration(StartSequence start, Schema schema, Deployment deployment) {
        SmallRyeConfigBuilder builder = new SmallRyeConfigBuilder().addDefaultInterceptors().withProfile(PROFILE)
                .withSources(new PropertiesConfigSource(start.node().settings().initial(), "the settings of the node", 250),
                        new PropertiesConfigSource(deployment.mounted(), "file:/deployments/config/application.properties",
                                260))
                .withDefaultValues(deployment.defaults())
                // Quarkus has further mappings with this prefix.
                .withMapping(RaftConfigBuildTimeConfig.class).withMappingIgnore("quarkus.raft-config.**");
        RaftConfigSourceFactory factory = new RaftConfigSourceFactory(builder);
        return builder.withSources((ConfigSourceFactory) context -> factory.sourcesOf(start, schema, context)).build();
    }

    private WebhookOperations webhooks() {
        var settings = new WebhookSettings(new AllowedHosts(List.of("*.example.com")), "https://config.example.com/raft-config",
                "production");
        return WebhookOperations.start(node, client, settings,
                (webhook, event, timeout) -> webhookSender.send(webhook, event, timeout), embedded::later);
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

    /** Opens the port of this member for followers, which may write below {@code prefixes}. */
    public CompletionStage<Integer> serve(FeedTransport transport, List<String> prefixes) {
        MemberFleet member = (MemberFleet) fleet();
        MemberFeed feed = new MemberFeed(member, loop, transport,
                new CheckedFollowersWrites(prefixes, client::writer, node::state), 10,
                new SecretTokenAuthority(id(), List.of(PEER_SECRET), embedded.encryption()));
        member.serves(feed.followers());
        this.feed = feed;
        return feed.open();
    }

    /** What a member that {@link #serve}s does before it stops. */
    public CompletionStage<Void> handOver() {
        return Objects.requireNonNull(feed, "it serves no followers").handOver();
    }

    private void work(Runnable task) {
        if (!hangs) {
            loop.execute(task);
        }
    }

    /** As if the build had found that the beans of the login read these names. */
    public void loginReads(String... globs) {
        names().restrictLogin(List.of(globs));
        application.reports().reportConstraints();
    }

    public NameRules names() {
        return embedded.nameRules();
    }

    /** From now on, the application answers no other node. Its node stays connected. */
    public void hang() {
        hangs = true;
    }

    public ApplicationBuild build() {
        return start.build();
    }

    /** What it reports for the list of applications. */
    public BuildInstances condition() {
        return application.reports().condition();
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

    /** What this instance has to report in the list of applications. */
    public List<String> warnings() {
        return application.reports().condition().warnings();
    }

    /** What the application would report if its start had failed. */
    public StartInputs startInputs() {
        return start.sourceParts().attempt().inputs();
    }

    /** What {@code @ConfigProperty} reads. */
    public Config config() {
        return config;
    }

    /** @param listener is called whenever {@link #config} may have changed */
    public void onChange(Runnable listener) {
        start.sourceParts().state().afterEachChange(state -> listener.run());
    }

    /** Calls {@code observer} on {@code pool}, as {@link ConfigEvents} does with those of an application. */
    public void observe(Executor pool, Consumer<ConfigChanged> observer) {
        ChangeNotifier notifier = new ChangeNotifier((event, concerns) -> observer.accept(event), start.view(),
                start.sourceParts().state().get(), embedded.retryingOn(pool), () -> false);
        start.sourceParts().state().afterEachChange(notifier::update);
    }

    /** From now on, this follower reports its {@link #condition} to the members. */
    public void startReports() {
        new ConditionReporter((FollowerNode) node, this::condition, start.configParts().components(), () -> false,
                embedded::later)
                .start(start.sourceParts().state(), embedded::onNotifier);
    }

    /** The values as they are stored, by name, with those of plans and proposals. */
    public Map<String, String> stored() {
        return node.state().properties().values().stream()
                .collect(Collectors.toMap(Property::name, Property::value));
    }

    /** What a bean gets that injects it. The producer finds its node in a static field. */
    public ConfigSnapshot injectedSnapshot() {
        RaftConfigHolder.set(start);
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

    /** The test stops the node and its loop itself. */
    private record OneThread(NodeEventLoop loop, NodeExecutors executors) implements NodeResources {
        OneThread(NodeEventLoop loop) {
            this(loop, new NodeExecutors(loop::execute, loop::execute, loop::execute, () -> {
            }));
        }

        @Override
        public boolean isOnLoop() {
            return true;
        }

        @Override
        public boolean awaitEnd(long timeoutMillis) {
            return true;
        }

        @Override
        public void close() {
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

    /** {@link LocalApplication} without beans. In a trial it counts as busy, and is unhealthy if it can't read a property. */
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
