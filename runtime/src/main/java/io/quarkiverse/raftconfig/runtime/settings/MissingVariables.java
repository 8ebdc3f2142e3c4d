package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.raft.NodeId;

/** Collects the commands that give a new node the environment variables that it lacks, for the error of its start. */
final class MissingVariables {
    private static final String NEW_SECRET = "$(openssl rand -base64 32)";

    private final RaftConfigSettings settings;
    private final Set<NodeId> members;
    private final List<String> lines = new ArrayList<>();

    MissingVariables(RaftConfigSettings settings, Set<NodeId> members) {
        this.settings = settings;
        this.members = members;
    }

    void addThoseOfFollower() {
        add("The members of the store, with their port for followers", "follow", "127.0.0.1:7431");
        if (settings.followToken().isEmpty() && settings.peer().secret().isEmpty()
                && settings.peer().tlsConfigurationName().isEmpty()) {
            add("A token, with the name of this application in the store", "follow-token",
                    "$(raft-config token create --app NAME)");
        }
    }

    void addName() {
        String first = members.iterator().next().value();
        add("Each replica needs a different one of these names: "
                + members.stream().map(NodeId::value).collect(Collectors.joining(", ")),
                "node-id", first);
        if (settings.dataDir().isEmpty()) {
            add("Each replica needs a directory of its own, on a persistent disk", "data-dir",
                    "data/" + first);
        }
    }

    /** The secrets that a start does not need are offered only together with one that it does. */
    void addSecrets(boolean needsPeerSecret, boolean needsAdminPassword) {
        if (needsPeerSecret && settings.peer().secret().isEmpty()) {
            add("The peer secret, the same on all replicas. If others already run, use theirs", "peer.secret", NEW_SECRET);
        }
        if (!lines.isEmpty() && settings.secrets().key().isEmpty()) {
            add("The key that encrypts stored secrets, the same on all replicas. If others already run, use theirs",
                    "secrets.key", NEW_SECRET);
        }
        if (!lines.isEmpty() && needsAdminPassword) {
            add("Optional, and the same on all replicas: opens the HTTP API and the console for the user admin",
                    "admin-password", "$(openssl rand -hex 16)");
        }
    }

    private void add(String purpose, String setting, String value) {
        lines.add("# " + purpose + ".");
        lines.add("export " + ConfiguredSettingNames.variable(key(setting)) + "=" + value);
    }

    /** Empty if nothing is missing. */
    String commands() {
        return lines.isEmpty() ? "" : "\nThese commands set what is missing:\n  " + String.join("\n  ", lines) + "\n";
    }
}
