package io.quarkiverse.raftconfig.runtime.settings;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.ports.MembershipSettings;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.cluster.wire.WireSettings;
import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerTls;
import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.followers.wire.FeedSettings;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.StoreLimits;
import io.quarkiverse.raftconfig.properties.name.DeclaredNames;
import io.quarkiverse.raftconfig.properties.name.Embedding;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.RestrictedNames;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SharedSecret;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.RaftSettings;
import io.quarkiverse.raftconfig.writes.rules.Durability;
import io.quarkiverse.raftconfig.writes.rules.TrialTerms;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.MemorySize;

/**
 * The settings of one start: checked, and with the defaults of the launch mode.
 *
 * @param nodeId null if it is not set
 * @param members the {@code host:port} of each node that founds the cluster; empty for a cluster of one
 * @param pods null without {@code discovery.service}
 * @param ownPeerPort null if it is that of the node's entry in {@code members}, until {@link #forMember}
 * @param tls how the nodes secure their connections
 * @param dataDir null for a temporary directory, the default of test mode; on a follower, null for none
 * @param mapping all settings as they were read
 * @param initial the values of all settings that were visible when the node started
 * @param configured all names below {@code quarkus.raft-config} that are set
 * @param timeLimits those of production, unless a test has stretched them
 */
public record ValidatedSettings(LaunchMode launchMode, @Nullable NodeId nodeId, SortedMap<NodeId, String> members,
        @Nullable StatefulSetPods pods, @Nullable Integer ownPeerPort, PeerTls tls, @Nullable Path dataDir,
        RaftConfigSettings mapping, Map<String, String> initial, ConfiguredSettingNames configured, TimeLimits timeLimits) {
    public ValidatedSettings {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }

    /** @param self the name of this member, which may come from its data directory */
    public ValidatedSettings forMember(NodeId self) {
        boolean isAlone = staysAlone(self);
        Integer port = ownPeerPort;
        if (port == null && members.containsKey(self)) {
            port = HostAndPort.parse(members.get(self)).port();
        }
        return new ValidatedSettings(launchMode, nodeId, isAlone ? Collections.emptySortedMap() : members,
                isAlone ? null : pods, port, tls, dataDir, mapping, initial, configured, timeLimits);
    }

    public boolean isUnlisted(NodeId self) {
        return !members.isEmpty() && !members.containsKey(self) && join().isEmpty();
    }

    /** In dev and test mode, {@code members} may be those of production. A node without {@code node-id} ignores them. */
    public boolean staysAlone(NodeId self) {
        return launchMode.isDevOrTest() && nodeId == null && isUnlisted(self);
    }

    /** {@code node-id}, or else the name of the host or pod, or else a new random name. */
    public NodeId nodeIdOrDefault() {
        return givenNodeId().orElseGet(() -> new NodeId("node-" + Integer.toHexString(new SecureRandom().nextInt())));
    }

    /** Empty if the node gets a new name at each start. */
    public Optional<NodeId> givenNodeId() {
        return Optional.ofNullable(nodeId)
                .or(() -> Optional.ofNullable(System.getenv("HOSTNAME")).filter(NodeId::isValid).map(NodeId::new));
    }

    public int peerPort() {
        return ownPeerPort == null ? mapping.peer().port() : ownPeerPort;
    }

    public NameRules nameRules(DeclaredNames declared) {
        RaftConfigSettings.Names names = mapping.names();
        List<String> listed = names.secretNames().orElse(List.of());
        List<String> secret = listed.stream().filter(glob -> !glob.startsWith("!")).toList();
        Predicate<String> plain = NameRules
                .matching(listed.stream().filter(glob -> glob.startsWith("!")).map(glob -> glob.substring(1)).toList());
        return new NameRules(names.protectedNames().orElse(null),
                secret.isEmpty() ? NameRules.SECRET : NameRules.matching(secret).and(plain.negate()),
                RestrictedNames.of(names.triedNames().orElse(List.of()), names.applicationTrial().orElse(List.of())),
                RestrictedNames.of(names.approvedNames().orElse(List.of()), names.applicationApproval().orElse(List.of())),
                new DeclaredNames(declared.plain().or(plain), declared.secret(), declared.settings(), declared.opened()),
                mapping.embedded() && !isFollower() ? new Embedding(true, application().orElse(null)) : Embedding.NONE);
    }

    /** By setting, the first glob with a profile in each list that ignores profiles. */
    public SortedMap<String, String> globsWithIgnoredProfile() {
        RaftConfigSettings.Names names = mapping.names();
        SortedMap<String, String> found = new TreeMap<>();
        Map.of("names.protected", names.protectedNames(), "names.secret", names.secretNames(), "names.trial",
                names.triedNames(), "names.approval", names.approvedNames())
                .forEach((setting, globs) -> globs.orElse(List.of()).stream()
                        .filter(it -> it.startsWith("%") || it.startsWith("!%")).findFirst()
                        .ifPresent(glob -> found.put(setting, glob)));
        return found;
    }

    /** The setting {@code application}, or else the name in the token. */
    public Optional<String> application() {
        return mapping.application().or(() -> Optional.ofNullable(scope()).map(TokenScope::application));
    }

    /** @param ofQuarkus reads {@code quarkus.application.name} */
    public String applicationOr(Supplier<Optional<String>> ofQuarkus) {
        return application().or(ofQuarkus).orElse("application");
    }

    /** Null unless {@code follow-token} is a token for one application. */
    public @Nullable TokenScope scope() {
        return tls.applicationToken() == null ? null : tls.applicationToken().scope();
    }

    /** The profiles whose stored properties the application reads, if these are {@code active}. The first one wins. */
    public List<String> profiles(List<String> active) {
        return Stream.concat(application().stream(), active.stream()).distinct().toList();
    }

    /** Without white space at its ends, because a mounted file often ends with a line break. */
    public Optional<String> adminPassword() {
        return Optional.ofNullable(initial.get(AdminPasswordSetting.NAME)).map(String::strip).filter(it -> !it.isEmpty());
    }

    public Keyring keyring() {
        Stream<String> previous = mapping.secrets().previousKeys().orElse(List.of()).stream().map(SharedSecret::of);
        return new Keyring(mapping.secrets().key().map(SharedSecret::of).orElse(null),
                Stream.concat(previous, Stream.ofNullable(tls.applicationToken()).map(ApplicationToken::secretsKey)).toList());
    }

    public WriteLimits writeLimits() {
        RaftConfigSettings.Limits limits = mapping.limits();
        return new WriteLimits(limits.nameSize(), (int) limits.valueSize().asLongValue(),
                new StoreLimits(limits.properties(), limits.stateSize().asLongValue(),
                        limits.applicationSize().map(MemorySize::asLongValue).orElse(StoreLimits.UNLIMITED)),
                limits.transactionOperations(),
                (int) limits.transactionSize().asLongValue(), (int) limits.importSize().asLongValue(),
                mapping.idempotency().age().toMillis(),
                mapping.checks().unchecked() == RaftConfigSettings.Checks.Unchecked.REJECT,
                new TrialTerms(mapping.trials().minDuration(),
                        mapping.trials().acceptable().map(ObjectionKind::named).orElse(List.of())),
                isMemberInProduction() && !mapping.secrets().insecure(), durability());
    }

    public Durability durability() {
        if (!isMemberInProduction()) {
            return Durability.DURABLE;
        }
        return new Durability(dataDir != null && mapping.dataDir().isEmpty() ? dataDir.toAbsolutePath() : null,
                namesNoPeersInProduction() ? SignsOfReplicas.find(configured, System.getenv()) : null,
                pods == null && members.size() > 1);
    }

    private boolean isMemberInProduction() {
        return launchMode == LaunchMode.NORMAL && !isFollower();
    }

    public NodeSettings node() {
        RaftSettings defaults = RaftSettings.DEFAULTS;
        RaftSettings raft = new RaftSettings((int) mapping.electionTimeout().toMillis(),
                (int) mapping.heartbeatInterval().toMillis(), defaults.appendBytesMax(), defaults.inFlightMessagesMax(),
                defaults.inFlightBytesMax(), defaults.logBytesMax());
        return new NodeSettings(raft, members, mapping.snapshot().entries(), mapping.snapshot().size().asLongValue(),
                mapping.limits().inFlight(), mapping.idempotency().keys(), mapping.idempotency().age().toMillis(),
                history(), writeLimits().store(), membership(), NodeSettings.SNAPSHOT_CHUNK_BYTES,
                mapping.checks().timeout().toMillis(), !hasPrivateStore());
    }

    /** The history may use as much memory as the current values. */
    private HistoryLimits history() {
        return new HistoryLimits(mapping.history().revisions(), mapping.history().age().toMillis(),
                mapping.limits().stateSize().asLongValue());
    }

    private MembershipSettings membership() {
        return new MembershipSettings(tls.allowsPeers(), join(), ownAddress(),
                mapping.voters().orElse(pods == null ? 0 : pods.founders()),
                mapping.replaceLostAfter().map(Duration::toMillis).orElse(0L),
                mapping.removeGoneAfter().map(Duration::toMillis).orElse(0L));
    }

    /** Members that a node without data asks to add it; empty for none. */
    public List<String> join() {
        return pods == null ? mapping.join().orElse(List.of()) : pods.join();
    }

    /** Whether this node is a cluster of one in dev mode or in a test. Its terms and voters are of no interest there. */
    public boolean hasPrivateStore() {
        return launchMode.isDevOrTest() && !isFollower() && members.isEmpty() && join().isEmpty();
    }

    /** A start without the current values says nothing about them, and one on a developer's machine is no incident. */
    public boolean isStartRecorded() {
        return launchMode == LaunchMode.NORMAL && StartupValues.areAll(mapping.startup().values());
    }

    public boolean namesNoPeersInProduction() {
        return launchMode == LaunchMode.NORMAL && members.isEmpty() && join().isEmpty();
    }

    /** Whether this node is not a member. */
    public boolean isFollower() {
        return isFollower(launchMode, mapping);
    }

    static boolean isFollower(LaunchMode launchMode, RaftConfigSettings mapping) {
        return (mapping.follow().isPresent() || isBestEffort(mapping)) && !isOnItsOwn(launchMode, mapping);
    }

    static boolean isBestEffort(RaftConfigSettings mapping) {
        return mapping.startup().mode() == RaftConfigSettings.Startup.Mode.BEST_EFFORT;
    }

    /** The {@code host:port} of each node that this one follows; empty for a member. */
    public List<String> follow() {
        return isOnItsOwn(launchMode, mapping) ? List.of() : follow(mapping);
    }

    /** Empty if nobody can follow this node. */
    public OptionalInt followersPort() {
        return isOnItsOwn(launchMode, mapping) ? OptionalInt.empty() : mapping.followers().port();
    }

    /**
     * In dev mode and tests, a node without {@code node-id} has nothing to do with those of production. Their settings may
     * apply to all profiles. {@code follow-in-dev-mode} is the exception.
     */
    static boolean isOnItsOwn(LaunchMode launchMode, RaftConfigSettings mapping) {
        return launchMode.isDevOrTest() && mapping.nodeId().isEmpty() && !followsInDevMode(launchMode, mapping);
    }

    static boolean followsInDevMode(LaunchMode launchMode, RaftConfigSettings mapping) {
        return launchMode == LaunchMode.DEVELOPMENT && mapping.followInDevMode();
    }

    static List<String> follow(RaftConfigSettings mapping) {
        return mapping.follow().orElse(List.of()).stream().map(String::strip).toList();
    }

    /** The address at which other nodes can probably reach this one; null if unknown. */
    private @Nullable String ownAddress() {
        RaftConfigSettings.Peer peer = mapping.peer();
        if (peer.advertised().isPresent()) {
            return peer.advertised().get();
        } else if (pods != null) {
            return pods.ownAddress();
        }
        try {
            boolean any = InetAddress.getByName(peer.host()).isAnyLocalAddress();
            String host = any ? InetAddress.getLocalHost().getHostName() : peer.host();
            String address = new HostAndPort(host, peerPort()).toString();
            return HostAndPort.isValid(address) ? address : null;
        } catch (UnknownHostException e) {
            return null;
        }
    }

    public WireSettings wire() {
        return WireSettings.of(mapping.peer().host(), peerPort(), (int) mapping.heartbeatInterval().toMillis(),
                (int) mapping.electionTimeout().toMillis(), timeLimits);
    }

    /** The links with followers, and with the nodes that this one follows. */
    public FeedSettings feed() {
        RaftConfigSettings.Followers followers = mapping.followers();
        return FeedSettings.of(followers.host(), followersPort().orElse(0), followers.max(), timeLimits);
    }

    /** Without values: some are secret. */
    @Override
    public String toString() {
        return "Settings" + initial.keySet();
    }
}
