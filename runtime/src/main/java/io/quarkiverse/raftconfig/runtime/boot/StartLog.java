package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.disk.mapdb.MapDbAvailability;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.fleet.checks.model.ReplacedValue;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.usage.ReplacedValueFinder;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkus.runtime.LaunchMode;

/** The lines that a start logs: how the node runs, and settings that are probably not meant so. */
record StartLog(ValidatedSettings settings, Node node) {

    void warnOfPeerSettings() {
        MemberStatus status = (MemberStatus) node.status();
        int port = settings.peerPort();
        boolean hasPeers = settings.members().size() > 1 || !settings.join().isEmpty() || !status.peers().isEmpty();
        if (settings.launchMode() == LaunchMode.NORMAL && hasPeers && settings.tls().plainText()) {
            if (settings.tls().hasCredentials()) {
                RaftConfigLog.LOG.moveToTlsNotFinished(status.nodeName(), port);
            } else {
                RaftConfigLog.LOG.peersWithoutTls(status.nodeName(), port);
            }
        }
        String listed = settings.members().get(status.identity().nodeId());
        if (listed != null && !listed.endsWith(":" + port)) {
            RaftConfigLog.LOG.otherPortListed(status.nodeName(), port, listed);
        }
    }

    void memberStarted(DataDirectory directory) {
        MemberStatus status = (MemberStatus) node.status();
        String path = directory.path().toString();
        List<String> missing = settings.durability().missingSettings(status);
        missing.forEach(setting -> RaftConfigLog.LOG.acceptsNoValues(status.nodeName(), setting));
        boolean isAlone = settings.namesNoPeersInProduction() && status.membership().replicas().size() == 1;
        if (isAlone && missing.isEmpty() && settings.nodeId() != null) {
            RaftConfigLog.LOG.aloneThoughNamed(status.nodeName(), path, status.nodeName());
        }
        if (settings.hasPrivateStore()) {
            logPrivateStore(node.state().visible(), directory);
        } else {
            RaftConfigLog.LOG.started(status.nodeName(), path, status.revision(), status.membership().voters().size());
        }
    }

    /** The only line that dev mode and tests usually get from this extension. */
    private void logPrivateStore(ClientVisibleState state, DataDirectory directory) {
        boolean isDevMode = settings.launchMode() == LaunchMode.DEVELOPMENT;
        String advice = isDevMode ? " Change them in the Dev UI." : "";
        if (settings.mapping().follow().isPresent()) {
            advice += " To use " + key("follow") + ", set " + key(isDevMode ? "follow-in-dev-mode=true" : "node-id") + ".";
        } else if (settings.mapping().members().isPresent()) {
            advice += " To use " + key("members") + ", set " + key("node-id") + ".";
        }
        String storage = MapDbAvailability.IS_MISSING ? "memory" : directory.path().toString();
        String place = directory.temporary() ? "" : ", in " + storage;
        RaftConfigLog.LOG.privateStore((isDevMode ? "dev mode" : "tests") + place, state.table().properties().size(), advice);
    }

    void followerStarted(CompletableFuture<Void> connected, Executor notifier) {
        if (!node.status().hasState()) {
            RaftConfigLog.LOG.startsWithDeployedValues(node.status().nodeName(), settings.follow().isEmpty()
                    ? key("follow") + " is not set"
                    : "it still waits for " + node.status().waitingFor() + " at " + String.join(", ", settings.follow()));
        }
        if (node.status().hasState() && !connected.isDone()) {
            RaftConfigLog.LOG.startsUnconfirmed(node.status().nodeName(), node.status().revision());
        }
        var _ = connected.thenRun(() -> notifier.execute(this::logConnected));
    }

    private void logConnected() {
        ClientVisibleState state = node.state().visible();
        String application = settings.application()
                .map(name -> "Application: " + name + ". Own properties: "
                        + state.table().below(ParsedName.withProfile(name, "")).properties().size())
                .orElse("The application has no name (" + key("application") + ")");
        RaftConfigLog.LOG.connectedToStore(String.join(", ", settings.follow()), state.revision(), application,
                node.status().nodeName());
    }

    void warnOfSameOrdinal(OverrideResolver.@Nullable Winner tie) {
        if (tie != null) {
            RaftConfigLog.LOG.sameOrdinal(String.valueOf(tie.source()), tie.ordinal(), tie.name());
        }
    }

    /**
     * For dev mode, which starts the application again after each edit of a file. The edit has no effect on a name that is
     * stored, and the developer may have stored it days ago.
     */
    void warnOfOverriddenFiles(UsageReporter usage) {
        if (settings.launchMode() != LaunchMode.DEVELOPMENT || !settings.hasPrivateStore()) {
            return;
        }
        HypotheticalState stored = usage.outdatedValueFinder().after(List.of());
        ReplacedValueFinder finder = new ReplacedValueFinder(usage, HypotheticalState.EMPTY, stored,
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
}
