package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.follow.ObjectionKind;
import io.quarkiverse.raftconfig.cluster.wire.http2.PeerKeys;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerTls;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.name.RestrictedNames;
import io.quarkiverse.raftconfig.properties.secrets.SharedSecret;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftSettings;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.Health.Readiness;
import io.quarkiverse.raftconfig.runtime.source.ResolvedSource;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.runtime.configuration.MemorySize;
import io.quarkus.runtime.configuration.MemorySizeConverter;
import io.quarkus.runtime.configuration.QuarkusConfigBuilderCustomizer;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/**
 * Reads and checks the settings while the application's configuration is still being created. One message lists all invalid
 * settings, before the node opens any file or port.
 */
public final class SettingsReader {
    private static final int NAME_SIZE_MAX = 255;
    /** More voters would only make each write slower. */
    private static final int VOTERS_MAX = 99;
    private static final Duration ELECTION_TIMEOUT_MIN = Duration.ofMillis(10);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration CENTURY = Duration.ofDays(36_500);
    /** A write is one log entry, which must fit into one message to a peer: 16 MiB, or 40 MiB if it is encrypted. */
    private static final long ENTRY_BYTES_MAX = 12L << 20;
    private static final String ENTRY_MAX = "12M";
    private static final String SIZES = "such as 65536, 64K or 1M";
    /** An import of this many small properties still fits into such a message, with the overhead of each. */
    private static final int PROPERTIES_MAX = 1_000_000;
    /** The most for one node. A leader accepts more than twice as many from each peer. */
    private static final int IN_FLIGHT_MAX = 10_000;
    /** A quarter of the log's size limit, so that a snapshot is taken before the log is full. */
    private static final long SNAPSHOT_BYTES_MAX = RaftSettings.DEFAULTS.logBytesMax() / 4;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");
    /** Larger sizes don't fit into an array. */
    private static final long BYTES_MAX = 1L << 30;

    private final ConfigSourceContext context;
    private final LaunchMode launchMode;
    private final SortedMap<String, String> problems = new TreeMap<>();

    private SettingsReader(ConfigSourceContext context, LaunchMode launchMode) {
        this.context = context;
        this.launchMode = launchMode;
    }

    /**
     * @param context reads all config sources except those that other factories create
     * @throws ConfigurationException if a setting can't be used; it names each, and what is allowed
     */
    public static ValidatedSettings read(ConfigSourceContext context, LaunchMode launchMode) {
        AdminPasswordSetting.requireReadable(context, launchMode);
        Set<String> listed = listed(context);
        return new SettingsReader(context, launchMode).checked(
                mapped(context, RaftConfigSettings.class, "quarkus.raft-config", withElements(context, listed, names())),
                seen(context, listed), ConfiguredSettingNames.among(listed));
    }

    /** The names that the config sources list. Each call asks all of them. */
    static Set<String> listed(ConfigSourceContext context) {
        Set<String> listed = new HashSet<>();
        context.iterateNames().forEachRemaining(listed::add);
        return listed;
    }

    /** The names of all settings. Environment variables are found by these names, but not listed by them. */
    public static Set<String> names() {
        return ConfigClass.configClass(RaftConfigSettings.class).getProperties().keySet();
    }

    private static Map<String, String> seen(ConfigSourceContext context, Set<String> listed) {
        Map<String, String> seen = new TreeMap<>();
        Stream.concat(names().stream(), PrefixRightsSettings.among(listed.iterator()).stream()).forEach(name -> {
            String value = value(context, name);
            if (value != null) {
                seen.put(name, value);
            }
        });
        return seen;
    }

    /** @param names of the settings that are there, as the mapping has them */
    static <T> T mapped(ConfigSourceContext context, Class<T> type, String prefix, Set<String> names) {
        List<String> profiles = new ArrayList<>(context.getProfiles());
        Collections.reverse(profiles);
        try {
            SmallRyeConfig config = new SmallRyeConfigBuilder()
                    .forClassLoader(type.getClassLoader())
                    .addDiscoveredConverters()
                    .withConverter(MemorySize.class, Integer.MAX_VALUE, SettingsReader::size)
                    .withCustomizers(new QuarkusConfigBuilderCustomizer())
                    .withProfiles(profiles)
                    // An expression may refer to a source that is not there yet.
                    .withSources(new ResolvedSource(names,
                            it -> it.equals(AdminPasswordSetting.NAME) || value(context, it) == null ? null
                                    : context.getValue(it)))
                    .withMapping(type, prefix)
                    .build();
            return config.getConfigMapping(type, prefix);
        } catch (ConfigValidationException e) {
            String problems = IntStream.range(0, e.getProblemCount()).mapToObj(i -> "\n  - " + e.getProblem(i).getMessage())
                    .collect(Collectors.joining());
            throw new ConfigurationException("The settings of " + prefix + " can't be read:" + problems
                    + "\nCorrect these settings, or remove them to use the defaults.", e);
        }
    }

    /** Not every version of Quarkus says which sizes are allowed. */
    private static MemorySize size(String value) {
        try {
            return new MemorySizeConverter().convert(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("expected a size " + SIZES, e);
        }
    }

    /**
     * The names among {@code listed} that may belong to {@code settings}, and those of the elements of lists.
     *
     * @param settings as a mapping has them: a list as {@code members} and as {@code members[*]}
     */
    static Set<String> withElements(ConfigSourceContext context, Set<String> listed, Set<String> settings) {
        Set<String> names = new HashSet<>();
        for (String name : listed) {
            // A mapping compares each name with all of its settings. Environment variables have an underscore after QUARKUS.
            if (name.regionMatches(true, 0, "quarkus", 0, 7)
                    && (name.regionMatches(true, 8, "raft", 0, 4) || name.regionMatches(true, 8, "tls", 0, 3))) {
                names.add(name);
            }
        }
        // An environment variable for one element, ..._MEMBERS_0_, is not listed by the name of that element.
        settings.stream().filter(it -> it.endsWith("[*]")).map(it -> it.replace("[*]", "")).forEach(list -> {
            for (int i = 0; value(context, list + "[" + i + "]") != null; i++) {
                names.add(list + "[" + i + "]");
            }
        });
        names.addAll(PrefixRightsSettings.among(listed.iterator()));
        return names;
    }

    public static @Nullable String value(ConfigSourceContext context, String name) {
        ConfigValue value = context.getValue(name);
        return value == null ? null : value.getValue();
    }

    private ValidatedSettings checked(RaftConfigSettings settings, Map<String, String> seen,
            ConfiguredSettingNames configured) {
        @Nullable
        NodeId nodeId = nodeId(settings);
        StatefulSetPods pods = pods(settings);
        SortedMap<NodeId, String> members = pods == null ? members(settings) : pods.members();
        PeerTls tls = TlsSettings.read(settings, launchMode.isDevOrTest(),
                name -> TlsSettings.files(name, context), this::problem);
        if (!tls.allowsPeers() && (members.size() > 1 || settings.join().isPresent())) {
            problem("peer.secret", "is not set. " + TlsSettings.REQUIRED);
        }
        Integer peerPort = settings.peer().portFromMembers() && !isSet("peer.port") ? null : settings.peer().port();
        checkApplication(settings);
        checkJoining(settings);
        if (!ValidatedSettings.isOnItsOwn(launchMode, settings)) {
            new FollowerSettingsValidator(settings, knownPort(peerPort, nodeId, members), tls, context.getProfiles(),
                    this::problem)
                    .check(lacksFollow(settings));
        }
        if (ValidatedSettings.followsInDevMode(launchMode, settings) && settings.follow().isEmpty()) {
            problem("follow-in-dev-mode", "is true, but " + key("follow") + " has no value in dev mode. Set the address of the "
                    + "store there, or remove this setting");
        }
        checkNumbers(settings);
        checkDurations(settings);
        checkSizes(settings);
        checkRights(settings.rights());
        checkApplicationGlobs("names.application-trial", settings.names().applicationTrial().orElse(List.of()));
        checkApplicationGlobs("names.application-approval", settings.names().applicationApproval().orElse(List.of()));
        checkSecrets(settings.secrets());
        settings.trials().acceptable().ifPresent(this::checkObjections);
        MissingVariables missing = new MissingVariables(settings, members.keySet());
        if (lacksFollow(settings)) {
            missing.addThoseOfFollower();
        } else if (!launchMode.isDevOrTest() && isNewMember(settings)) {
            checkNewMember(settings, members.keySet(), configured, missing);
        }
        if (!problems.isEmpty()) {
            throw new ConfigurationException("The settings of quarkus.raft-config can't be used:\n  - "
                    + String.join("\n  - ", problems.values()) + missing.commands(), new TreeSet<>(problems.keySet()));
        }
        return new ValidatedSettings(launchMode, nodeId, members, pods, peerPort, tls, dataDir(settings),
                readiness(settings, tls), settings, seen, configured, TimeLimits.ofThisProcess());
    }

    /** The peer port; 0 if it depends on a name that only the data directory or the host has. */
    private static int knownPort(@Nullable Integer peerPort, @Nullable NodeId nodeId, Map<NodeId, String> members) {
        String listed = nodeId == null ? null : members.get(nodeId);
        return peerPort != null ? peerPort : listed != null ? HostAndPort.parse(listed).port() : 0;
    }

    private boolean lacksFollow(RaftConfigSettings settings) {
        if (launchMode.isDevOrTest() || settings.follow().isPresent() || !isBlank("follow")) {
            return false;
        }
        // Quarkus records the default of quarkus-raft-config-client with the ordinal 0. That default only keeps the node from
        // being a member, as best-effort does.
        return !ValidatedSettings.isBestEffort(settings) || context.getValue(key("follow")).getConfigSourceOrdinal() > 0;
    }

    /** Whether this is a member whose data directory is missing, or is a new volume. */
    private boolean isNewMember(RaftConfigSettings settings) {
        Path directory = dataDir(settings);
        if (directory == null || ValidatedSettings.isFollower(launchMode, settings)) {
            return false;
        }
        String[] files = directory.toFile().list();
        return files == null ? Files.notExists(directory) : Stream.of(files).allMatch("lost+found"::equals);
    }

    /** {@code NodeStart} would find these problems too, but only at the next start. */
    private void checkNewMember(RaftConfigSettings settings, Set<NodeId> members, ConfiguredSettingNames configured,
            MissingVariables missing) {
        String name = settings.nodeId().orElseGet(() -> System.getenv("HOSTNAME"));
        boolean isUnlisted = !members.isEmpty() && settings.join().isEmpty() && settings.discovery().service().isEmpty()
                && members.stream().noneMatch(it -> it.value().equals(name));
        if (isUnlisted && settings.nodeId().isEmpty()) {
            problem("node-id", "is not set, so this node does not know which of " + key("members") + " it is");
            missing.addName();
        } else if (isUnlisted && !problems.isEmpty()) {
            problem("node-id", "is not among " + key("members"));
            missing.addName();
        }
        if (!problems.isEmpty()) {
            configured.unknown().forEach(it -> problems.put(it, "There is no such setting: " + it + "."));
            missing.addSecrets(problems.containsKey(key("peer.secret")),
                    "true".equals(value(context, key("rest.enabled"))) && value(context, AdminPasswordSetting.NAME) == null);
        }
    }

    private Readiness readiness(RaftConfigSettings settings, PeerTls tls) {
        Readiness readiness = settings.health().readiness();
        boolean isDefault = readiness == Readiness.LEADER && !isSet("health.readiness");
        boolean hasName = settings.application().isPresent() || tls.applicationToken() != null;
        return isDefault && hasName ? Readiness.ONCE : readiness;
    }

    /** False for the default of the mapping. */
    private boolean isSet(String name) {
        ConfigValue given = context.getValue(key(name));
        return given != null && given.getValue() != null && given.getConfigSourceOrdinal() != Integer.MIN_VALUE;
    }

    private void checkApplication(RaftConfigSettings settings) {
        settings.application().filter(it -> !PropertyName.isApplication(it))
                .ifPresent(it -> problem("application", it, PropertyName.APPLICATION_FORM));
        settings.application().filter(name -> PropertyName.isApplication(name) && !PropertyName.canNameApplication(name))
                .ifPresent(
                        it -> problem("application", it, "a name that is not one of the profiles prod, dev and test"));
        if (!launchMode.isDevOrTest() && isUnresolved("application")) {
            problem("application", "refers to a property or environment variable that is not set. Set it, because without a "
                    + "name the application would not get its own properties");
        }
    }

    private @Nullable NodeId nodeId(RaftConfigSettings settings) {
        settings.nodeId().filter(value -> !NodeId.isValid(value)).ifPresent(
                value -> problem("node-id", value, "1 to 63 characters of [A-Za-z0-9._-], the first a letter or a digit"));
        return settings.nodeId().filter(NodeId::isValid).map(NodeId::new).orElse(null);
    }

    /** Null without {@code discovery.service}. Dev mode and tests run outside of the StatefulSet, as a cluster of one. */
    private @Nullable StatefulSetPods pods(RaftConfigSettings settings) {
        String service = settings.discovery().service().orElse(null);
        String self = settings.nodeId().or(() -> Optional.ofNullable(System.getenv("HOSTNAME"))).orElse("");
        if (service == null && !launchMode.isDevOrTest() && !ValidatedSettings.isFollower(launchMode, settings)
                && isBlank("discovery.service")) {
            problem("discovery.service",
                    "is empty, or refers to an environment variable that is not set. Set it, because without it "
                            + "this node would be a cluster of its own");
        }
        if (service == null || (launchMode.isDevOrTest() && settings.nodeId().isEmpty())) {
            return null;
        }
        if (settings.members().isPresent() || settings.join().isPresent()) {
            problem("discovery.service",
                    "replaces " + key("members") + " and " + key("join") + ". Remove them, or this setting");
        }
        boolean replicasAreValid = range("discovery.replicas", settings.discovery().replicas(), 1, VOTERS_MAX);
        boolean portIsValid = range("peer.port", settings.peer().port(), 1, 65_535);
        if (!HostAndPort.isValid("a." + service + ":1")) {
            problem("discovery.service", service, "the name of a headless Service, such as shop-peers or shop-peers.prod.svc");
            return null;
        } else if (!replicasAreValid || !portIsValid) {
            return null;
        }
        StatefulSetPods pods = StatefulSetPods.of(self, service, settings.peer().port(), settings.discovery().replicas());
        if (pods == null) {
            problem("discovery.service", "needs the name of a pod of a StatefulSet, such as shop-0, as " + key("node-id")
                    + "; it is \"" + printable(self) + "\"");
        }
        return pods;
    }

    private SortedMap<NodeId, String> members(RaftConfigSettings settings) {
        SortedMap<NodeId, String> members = new TreeMap<>();
        for (String member : settings.members().orElse(List.of())) {
            int equals = member.indexOf('=');
            String id = equals < 0 ? "" : member.substring(0, equals).strip();
            String address = member.substring(equals + 1).strip();
            if (!NodeId.isValid(id) || !HostAndPort.isValid(address)) {
                problem("members", member,
                        "a list of id=host:port, separated by commas, such as a=10.0.0.1:7420,b=10.0.0.2:7420; "
                                + "an id has 1 to 63 characters of [A-Za-z0-9._-], a port is 1 to 65535, an IPv6 address is in brackets");
            } else if (members.putIfAbsent(new NodeId(id), address) != null) {
                problem("members", member, "each id only once; " + id + " is listed twice");
            }
        }
        for (String address : new TreeSet<>(members.values())) {
            if (Collections.frequency(members.values(), address) > 1) {
                problem("members", address, "a different address for each node; this one is listed more than once");
            }
        }
        return members;
    }

    private void checkJoining(RaftConfigSettings settings) {
        settings.join().orElse(List.of()).stream().filter(address -> !HostAndPort.isValid(address)).forEach(
                address -> problem("join", address,
                        "a list of host:port, separated by commas; a port is 1 to 65535, an IPv6 address is in brackets"));
        settings.peer().advertised().filter(address -> !HostAndPort.isValid(address)).ifPresent(
                address -> problem("peer.advertised", address, "host:port, at which the other nodes reach this one"));
        settings.voters().ifPresent(voters -> range("voters", voters, 1, VOTERS_MAX));
        settings.replaceLostAfter().ifPresent(after -> range("replace-lost-after", after, Duration.ofSeconds(1), YEAR));
        settings.removeGoneAfter().ifPresent(after -> range("remove-gone-after", after, Duration.ofSeconds(1), YEAR));
    }

    private @Nullable Path dataDir(RaftConfigSettings settings) {
        if (settings.dataDir().isPresent()) {
            return settings.dataDir().get();
        }
        if (ValidatedSettings.isFollower(launchMode, settings)) {
            return null;
        }
        return switch (launchMode) {
            case TEST -> null;
            case DEVELOPMENT -> Path.of("target", "raft-config", "dev");
            default -> Path.of("data", "raft-config");
        };
    }

    private void checkNumbers(RaftConfigSettings settings) {
        range("peer.port", settings.peer().port(), 0, 65_535);
        range("limits.name-size", settings.limits().nameSize(), 1, NAME_SIZE_MAX);
        range("limits.properties", settings.limits().properties(), 1, PROPERTIES_MAX);
        range("limits.transaction-operations", settings.limits().transactionOperations(), 1, Integer.MAX_VALUE);
        range("limits.watches", settings.limits().watches(), 0, Integer.MAX_VALUE);
        range("limits.in-flight", settings.limits().inFlight(), 1, IN_FLIGHT_MAX);
        range("idempotency.keys", settings.idempotency().keys(), 1, Integer.MAX_VALUE);
        range("history.revisions", settings.history().revisions(), 1, Integer.MAX_VALUE);
        range("snapshot.entries", settings.snapshot().entries(), 1, Integer.MAX_VALUE);
        if (!StartupValues.isValid(settings.startup().values())) {
            problem("startup.values", settings.startup().values(), "all, none, or the number of an earlier revision");
        }
        if (settings.peer().host().isBlank()) {
            problem("peer.host", settings.peer().host(), "an address of this machine, or 0.0.0.0 for all");
        }
    }

    private boolean range(String name, int value, int min, int max) {
        if (value >= min && value <= max) {
            return true;
        }
        problem(name, String.valueOf(value), max == Integer.MAX_VALUE ? "a number of at least " + min
                : "a number from " + min + " to " + max);
        return false;
    }

    private void checkObjections(List<String> words) {
        words.stream().filter(it -> ObjectionKind.named(List.of(it)).isEmpty()).findFirst()
                .ifPresent(it -> problem("trials.acceptable", it, "a list of failures, refusals, latency or errors"));
    }

    private void checkDurations(RaftConfigSettings settings) {
        Duration electionTimeout = settings.electionTimeout();
        boolean electionIsValid = range("election-timeout", electionTimeout, ELECTION_TIMEOUT_MIN, HOUR);
        boolean heartbeatIsValid = range("heartbeat-interval", settings.heartbeatInterval(), Duration.ofMillis(1), HOUR);
        if (electionIsValid && heartbeatIsValid && settings.heartbeatInterval().compareTo(electionTimeout) >= 0) {
            problem("heartbeat-interval", text(settings.heartbeatInterval()), "less than " + key("election-timeout") + " ("
                    + text(electionTimeout) + "), otherwise followers start elections although the leader works. A tenth of it "
                    + "is a good value");
        }
        range("checks.timeout", settings.checks().timeout(), Duration.ofSeconds(1), Duration.ofMinutes(1));
        range("trials.min-duration", settings.trials().minDuration(), WriteOptions.TRIAL_MIN, WriteOptions.TRIAL_MAX);
        range("startup.timeout", settings.startup().timeout(), Duration.ofMillis(1), DAY);
        range("shutdown.timeout", settings.shutdown().timeout(), Duration.ofMillis(1), HOUR);
        range("shutdown.majority-timeout", settings.shutdown().majorityTimeout(), Duration.ZERO, HOUR);
        range("idempotency.age", settings.idempotency().age(), Duration.ofMillis(1), YEAR);
        range("history.age", settings.history().age(), Duration.ofMillis(1), CENTURY);
    }

    private boolean range(String name, Duration value, Duration min, Duration max) {
        if (value.compareTo(min) >= 0 && value.compareTo(max) <= 0) {
            return true;
        }
        problem(name, text(value), "a duration from " + text(min) + " to " + text(max) + ", such as "
                + (min.toMillis() < 500 ? "500ms or 2s" : "30s or 10m"));
        return false;
    }

    private void checkSizes(RaftConfigSettings settings) {
        RaftConfigSettings.Limits limits = settings.limits();
        size("limits.state-size", limits.stateSize(), BYTES_MAX, "1G");
        limits.applicationSize().ifPresent(bytes -> size("limits.application-size", bytes, BYTES_MAX, "1G"));
        size("limits.import-size", limits.importSize(), ENTRY_BYTES_MAX, ENTRY_MAX);
        size("snapshot.size", settings.snapshot().size(), SNAPSHOT_BYTES_MAX, "64M");
        if (size("limits.value-size", limits.valueSize(), ENTRY_BYTES_MAX, ENTRY_MAX)
                && size("limits.transaction-size", limits.transactionSize(), ENTRY_BYTES_MAX, ENTRY_MAX)
                && limits.valueSize().asLongValue() > limits.transactionSize().asLongValue()) {
            problem("limits.value-size", limits.valueSize().asLongValue() + " bytes",
                    "at most " + key("limits.transaction-size")
                            + " (" + limits.transactionSize().asLongValue() + " bytes), because a larger value does not fit "
                            + "into a write");
        }
    }

    private void checkApplicationGlobs(String setting, List<String> globs) {
        globs.stream().filter(it -> !RestrictedNames.isOfApplication(it)).forEach(glob -> problem(setting, glob,
                "globs that begin with the name of one application, such as %orders.* or %orders.payments.*"));
    }

    private void checkPatterns(String setting, Optional<List<String>> patterns) {
        String placeholder = RaftConfigSettings.Rights.Applications.PLACEHOLDER;
        patterns.orElse(List.of()).stream()
                .filter(it -> !it.contains(placeholder) || it.indexOf(placeholder) != it.lastIndexOf(placeholder))
                .forEach(it -> problem(setting, it, "roles that have " + placeholder + " once, such as team-" + placeholder));
    }

    private void checkRights(RaftConfigSettings.Rights rights) {
        checkPatterns("rights.applications.read", rights.applications().read());
        checkPatterns("rights.applications.write", rights.applications().write());
        checkPatterns("rights.applications.own", rights.applications().own());
        rights.applications().profiles().stream().filter(it -> !PropertyName.isProfile(it))
                .forEach(it -> problem("rights.applications.profiles", it, "names of profiles, such as prod,eu"));
        for (String prefix : rights.prefixes().keySet()) {
            String name = prefix.endsWith(".") ? prefix + "x" : prefix;
            if (PropertyName.problem(name) != null) {
                problem("rights.prefixes", prefix, "the beginning of property names, up to a dot, such as "
                        + key("rights.prefixes") + ".\"pricing.\".read");
            }
        }
    }

    private boolean size(String name, MemorySize value, long max, String maxText) {
        BigInteger bytes = value.asBigInteger();
        if (bytes.signum() > 0 && bytes.compareTo(BigInteger.valueOf(max)) <= 0) {
            return true;
        }
        problem(name, bytes + " bytes", "a size from 1 byte to " + maxText + ", " + SIZES);
        return false;
    }

    private void checkSecrets(RaftConfigSettings.Secrets secrets) {
        secrets.key().ifPresent(key -> SharedSecret.checked("secrets.key", key, this::problem));
        if (!launchMode.isDevOrTest() && isUnresolved("secrets.key")) {
            problem("secrets.key",
                    "refers to a property or environment variable that is not set. Set it, because without a key secrets would "
                            + "be stored in clear text");
        }
        List<String> previous = secrets.previousKeys().orElse(List.of());
        previous.forEach(key -> SharedSecret.checked("secrets.previous-keys", key, this::problem));
        if (!launchMode.isDevOrTest() && !previous.isEmpty() && secrets.key().isEmpty()) {
            problem("secrets.previous-keys", "needs " + key("secrets.key") + ", because without it new secrets would be stored "
                    + "in clear text");
        }
        if (previous.size() >= PeerKeys.KEYS_MAX) {
            problem("secrets.previous-keys",
                    "has " + previous.size() + " keys; fewer than " + PeerKeys.KEYS_MAX + " are allowed");
        }
    }

    /** Whether the setting has an expression without a value. An optional setting is then empty, as if it were not set. */
    private boolean isUnresolved(String name) {
        ConfigValue value = context.getValue(key(name));
        return value != null && value.getValue() == null && value.getRawValue() != null;
    }

    private boolean isBlank(String name) {
        return isUnresolved(name) || "".equals(value(context, key(name)));
    }

    private void problem(String name, String value, String allowed) {
        problem(name, "is \"" + printable(value) + "\"; allowed: " + allowed);
    }

    /** Without the value, which may be a secret. */
    private void problem(String name, String text) {
        problems.merge(key(name), key(name) + " " + text + ".", (one, other) -> one + "\n  - " + other);
    }

    /** Escapes control characters: with them, a value could forge log lines. */
    private static String printable(String value) {
        return CONTROL.matcher(value.substring(0, Math.min(value.length(), 200)))
                .replaceAll(it -> String.format(Locale.ROOT, "\\\\u%04x", (int) it.group().charAt(0)));
    }

    private static String text(Duration duration) {
        return duration.toMillis() % 1000 == 0 && !duration.isZero() ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
    }
}
