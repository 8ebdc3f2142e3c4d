package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.wire.http2.PeerKeys;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerTls;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SharedSecret;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigValue;

/** Validates the settings that say which node this is and how it finds its cluster, and calls the validators of the others. */
record SettingsValidator(RaftConfigSettings settings, ConfigSourceContext context, LaunchMode launchMode,
        SettingProblems problems) {

    ValidatedSettings validated(Map<String, String> seen, ConfiguredSettingNames configured) {
        NodeId nodeId = nodeId();
        StatefulSetPods pods = pods();
        SortedMap<NodeId, String> members = pods == null ? members() : pods.members();
        PeerTls tls = TlsSettings.read(settings, launchMode.isDevOrTest(), name -> TlsSettings.files(name, context),
                problems::add);
        if (!tls.allowsPeers() && (members.size() > 1 || settings.join().isPresent())) {
            problems.add("peer.secret", "is not set. " + TlsSettings.REQUIRED);
        }
        Integer peerPort = settings.peer().portFromMembers() && !isSet("peer.port") ? null : settings.peer().port();
        checkApplication();
        checkJoining();
        if (!ValidatedSettings.isOnItsOwn(launchMode, settings)) {
            new FollowerSettingsValidator(settings, knownPort(peerPort, nodeId, members), tls, context.getProfiles(), problems)
                    .check(lacksFollow(), launchMode == LaunchMode.NORMAL && configured.areForOtherProfile("follow"));
        }
        if (ValidatedSettings.followsInDevMode(launchMode, settings) && settings.follow().isEmpty()) {
            problems.add("follow-in-dev-mode", "is true, but " + key("follow") + " has no value in dev mode. "
                    + "Set the address of the store there, or remove this setting");
        }
        new SettingRangeValidator(settings, problems).check();
        checkSecrets(settings.secrets());
        MissingVariables missing = new MissingVariables(settings, members.keySet());
        if (lacksFollow()) {
            missing.addThoseOfFollower();
        } else if (!launchMode.isDevOrTest() && isNewMember()) {
            checkNewMember(members.keySet(), configured, missing);
        }
        if (!problems.isEmpty()) {
            throw problems.exception(missing.commands());
        }
        return new ValidatedSettings(launchMode, nodeId, members, pods, peerPort, tls, dataDir(),
                settings, seen, configured, TimeLimits.ofThisProcess());
    }

    /** The peer port; 0 if it depends on a name that only the data directory or the host has. */
    private static int knownPort(@Nullable Integer peerPort, @Nullable NodeId nodeId, Map<NodeId, String> members) {
        String listed = nodeId == null ? null : members.get(nodeId);
        int listedPort = listed == null ? 0 : HostAndPort.parse(listed).port();
        return peerPort == null ? listedPort : peerPort;
    }

    private boolean lacksFollow() {
        if (launchMode.isDevOrTest() || settings.follow().isPresent() || !isBlank("follow")) {
            return false;
        }
        // Quarkus records the default of quarkus-raft-config-client with the ordinal 0. That default only keeps the node from
        // being a member, as best-effort does.
        return !ValidatedSettings.isBestEffort(settings) || context.getValue(key("follow")).getConfigSourceOrdinal() > 0;
    }

    /** Whether this is a member whose data directory is missing, or is a new volume. */
    private boolean isNewMember() {
        Path directory = dataDir();
        if (directory == null || ValidatedSettings.isFollower(launchMode, settings)) {
            return false;
        }
        String[] files = directory.toFile().list();
        return files == null ? Files.notExists(directory) : Stream.of(files).allMatch("lost+found"::equals);
    }

    /** {@code MemberStart} would find these problems too, but only at the next start. */
    private void checkNewMember(Set<NodeId> members, ConfiguredSettingNames configured, MissingVariables missing) {
        String name = settings.nodeId().orElseGet(() -> System.getenv("HOSTNAME"));
        boolean isUnlisted = !members.isEmpty() && settings.join().isEmpty() && settings.discovery().service().isEmpty()
                && members.stream().noneMatch(it -> it.value().equals(name));
        if (isUnlisted && settings.nodeId().isEmpty()) {
            problems.add("node-id", "is not set, so this node does not know which of " + key("members") + " it is");
            missing.addName();
        } else if (isUnlisted && !problems.isEmpty()) {
            problems.add("node-id", "is not among " + key("members"));
            missing.addName();
        }
        if (!problems.isEmpty()) {
            configured.unknown().forEach(problems::addUnknown);
            boolean hasHttpApi = "true".equals(SettingsReader.value(context, key("rest.enabled")));
            missing.addSecrets(problems.has("peer.secret"),
                    hasHttpApi && SettingsReader.value(context, AdminPasswordSetting.NAME) == null);
        }
    }

    private void checkApplication() {
        settings.application().filter(it -> !PropertyName.isApplication(it))
                .ifPresent(it -> problems.add("application", it, PropertyName.APPLICATION_FORM));
        settings.application().filter(name -> PropertyName.isApplication(name) && !PropertyName.canNameApplication(name))
                .ifPresent(it -> problems.add("application", it, "a name that is not one of the profiles prod, dev and test"));
        if (!launchMode.isDevOrTest() && isUnresolved("application")) {
            problems.add("application", "refers to a property or environment variable that is not set. Set it, because "
                    + "without a name the application would not get its own properties");
        }
    }

    private @Nullable NodeId nodeId() {
        settings.nodeId().filter(value -> !NodeId.isValid(value)).ifPresent(
                value -> problems.add("node-id", value, "1 to 63 characters of [A-Za-z0-9._-], the first a letter or a digit"));
        return settings.nodeId().filter(NodeId::isValid).map(NodeId::new).orElse(null);
    }

    /** Null without {@code discovery.service}. Dev mode and tests run outside of the StatefulSet, as a cluster of one. */
    private @Nullable StatefulSetPods pods() {
        String service = settings.discovery().service().orElse(null);
        String self = settings.nodeId().or(() -> Optional.ofNullable(System.getenv("HOSTNAME"))).orElse("");
        boolean isMemberInProduction = !launchMode.isDevOrTest() && !ValidatedSettings.isFollower(launchMode, settings);
        if (service == null && isMemberInProduction && isBlank("discovery.service")) {
            problems.add("discovery.service", "is empty, or refers to an environment variable that is not set. Set it, "
                    + "because without it this node would be a cluster of its own");
        }
        if (service == null || (launchMode.isDevOrTest() && settings.nodeId().isEmpty())) {
            return null;
        }
        if (settings.members().isPresent() || settings.join().isPresent()) {
            problems.add("discovery.service",
                    "replaces " + key("members") + " and " + key("join") + ". Remove them, or this setting");
        }
        boolean replicasAreValid = problems.range("discovery.replicas", settings.discovery().replicas(), 1,
                SettingRangeValidator.VOTERS_MAX);
        boolean portIsValid = problems.range("peer.port", settings.peer().port(), 1, 65_535);
        if (!HostAndPort.isValid("a." + service + ":1")) {
            problems.add("discovery.service", service,
                    "the name of a headless Service, such as shop-peers or shop-peers.prod.svc");
            return null;
        } else if (!replicasAreValid || !portIsValid) {
            return null;
        }
        StatefulSetPods pods = StatefulSetPods.of(self, service, settings.peer().port(), settings.discovery().replicas());
        if (pods == null) {
            problems.add("discovery.service", "needs the name of a pod of a StatefulSet, such as shop-0, as " + key("node-id")
                    + "; it is \"" + SettingProblems.printable(self) + "\"");
            return null;
        }
        return System.getenv("KUBERNETES_SERVICE_HOST") == null ? pods : pods.withServiceIn(pods.fullName());
    }

    private SortedMap<NodeId, String> members() {
        SortedMap<NodeId, String> members = new TreeMap<>();
        for (String member : settings.members().orElse(List.of())) {
            int equals = member.indexOf('=');
            String id = equals < 0 ? "" : member.substring(0, equals).strip();
            String address = member.substring(equals + 1).strip();
            if (!NodeId.isValid(id) || !HostAndPort.isValid(address)) {
                problems.add("members", member,
                        "a list of id=host:port, separated by commas, such as a=10.0.0.1:7420,b=10.0.0.2:7420; "
                                + "an id has 1 to 63 characters of [A-Za-z0-9._-], a port is 1 to 65535, an IPv6 address is in brackets");
            } else if (members.putIfAbsent(new NodeId(id), address) != null) {
                problems.add("members", member, "each id only once; " + id + " is listed twice");
            }
        }
        for (String address : new TreeSet<>(members.values())) {
            if (Collections.frequency(members.values(), address) > 1) {
                problems.add("members", address, "a different address for each node; this one is listed more than once");
            }
        }
        return members;
    }

    private void checkJoining() {
        settings.join().orElse(List.of()).stream().filter(address -> !HostAndPort.isValid(address)).forEach(
                address -> problems.add("join", address,
                        "a list of host:port, separated by commas; a port is 1 to 65535, an IPv6 address is in brackets"));
        settings.peer().advertised().filter(address -> !HostAndPort.isValid(address)).ifPresent(
                address -> problems.add("peer.advertised", address, "host:port, at which the other nodes reach this one"));
    }

    private @Nullable Path dataDir() {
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

    private void checkSecrets(RaftConfigSettings.Secrets secrets) {
        secrets.key().ifPresent(key -> SharedSecret.checked("secrets.key", key, problems::add));
        if (!launchMode.isDevOrTest() && isUnresolved("secrets.key")) {
            problems.add("secrets.key", "refers to a property or environment variable that is not set. Set it, because "
                    + "without the key this node could neither read nor store secrets");
        }
        List<String> previous = secrets.previousKeys().orElse(List.of());
        previous.forEach(key -> SharedSecret.checked("secrets.previous-keys", key, problems::add));
        if (!launchMode.isDevOrTest() && !previous.isEmpty() && secrets.key().isEmpty()) {
            problems.add("secrets.previous-keys",
                    "needs " + key("secrets.key") + ", because without it new secrets could not be encrypted");
        }
        if (previous.size() >= PeerKeys.KEYS_MAX) {
            problems.add("secrets.previous-keys",
                    "has " + previous.size() + " keys; fewer than " + PeerKeys.KEYS_MAX + " are allowed");
        }
    }

    /** False for the default of the mapping. */
    private boolean isSet(String name) {
        ConfigValue given = context.getValue(key(name));
        return given != null && given.getValue() != null && given.getConfigSourceOrdinal() != Integer.MIN_VALUE;
    }

    /** Whether the setting has an expression without a value. An optional setting is then empty, as if it were not set. */
    private boolean isUnresolved(String name) {
        ConfigValue value = context.getValue(key(name));
        return value != null && value.getValue() == null && value.getRawValue() != null;
    }

    private boolean isBlank(String name) {
        return isUnresolved(name) || "".equals(SettingsReader.value(context, key(name)));
    }
}
