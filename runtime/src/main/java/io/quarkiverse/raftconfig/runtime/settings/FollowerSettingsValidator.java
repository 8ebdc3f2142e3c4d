package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.List;
import java.util.Optional;

import io.quarkiverse.raftconfig.cluster.HostAndPort;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerTls;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/**
 * Validates the settings of followers, and of the nodes that serve them.
 *
 * @param peerPort 0 if it is not known yet
 * @param profiles that are active
 */
record FollowerSettingsValidator(RaftConfigSettings settings, int peerPort, PeerTls tls, List<String> profiles,
        SettingProblems problems) {

    private static final int FOLLOWERS_MAX = 100_000;

    /**
     * @param isBlank whether {@code follow} is there, but empty
     * @param isOfOtherProfile whether a node in production has {@code follow} for a profile that is not active
     */
    void check(boolean isBlank, boolean isOfOtherProfile) {
        if (isBlank) {
            problems.add("follow",
                    "is empty, or refers to an environment variable that is not set. Set it to the address of the "
                            + "store, because without it this node would be a cluster of its own");
        }
        if (settings.follow().isPresent()) {
            checkFollower(ValidatedSettings.follow(settings));
        } else if (settings.followToken().isPresent() && !isBlank) {
            problems.add("follow-token",
                    "is set without " + key("follow") + ". Set the addresses of the nodes to follow there, or "
                            + "remove the token: a member needs " + key("peer.secret"));
        }
        boolean namesPeers = settings.members().isPresent() || settings.join().isPresent()
                || settings.discovery().service().isPresent();
        if (settings.follow().isEmpty() && ValidatedSettings.isBestEffort(settings) && namesPeers) {
            problems.add("startup.mode",
                    "is best-effort, which is for nodes that are not members. On a member, remove it. Otherwise set "
                            + key("follow") + ", and set " + key("members") + ", " + key("join") + " and "
                            + key("discovery.service") + " to empty values");
        }
        if (settings.follow().isEmpty() && isOfOtherProfile && !isBlank && !namesPeers
                && !ValidatedSettings.isBestEffort(settings)) {
            problems.add("follow", "is only set for another profile, so this node would be a cluster of its own. Set it to the "
                    + "address of the store. If this node is the store, confirm that with " + key("members"));
        }
        checkPort();
        for (String prefix : settings.followers().write().orElse(List.of())) {
            if (PropertyName.problem(prefix.endsWith(".") ? prefix + "x" : prefix) != null) {
                problems.add("followers.write",
                        "has a prefix that no property name can begin with. Set the beginnings of names, up "
                                + "to a dot, such as \"orders.\"");
            }
        }
    }

    private void checkFollower(List<String> addresses) {
        if (!addresses.stream().allMatch(HostAndPort::isValid)) {
            problems.add("follow", "must be a list of host:port, separated by commas, with the " + key("followers.port")
                    + " of each node. An IPv6 address is in brackets, and there is no id in front");
        }
        if (tls.applicationToken() != null) {
            checkScope(tls.applicationToken().scope());
        }
        checkNotSet("members", settings.members());
        checkNotSet("join", settings.join());
        checkNotSet("discovery.service", settings.discovery().service());
        if (!tls.allowsFollowing() && settings.followToken().isEmpty()) {
            problems.add("follow",
                    "needs a proof that this node may follow. Set " + key("follow-token") + " to a token, which is "
                            + "created " + TlsSettings.HOW_TO_CREATE
                            + ". If this is the application of the members itself, set "
                            + key("peer.secret") + " as they have it");
        }
    }

    /** Otherwise the application would start without values that are stored for it. */
    private void checkScope(TokenScope scope) {
        settings.application().filter(name -> !name.equals(scope.application())).ifPresent(name -> problems.add("follow-token",
                "is for the application " + scope.application() + ", but " + key("application") + " is "
                        + PropertyName.printable(name) + ". Use a token of that application, or remove " + key("application")));
        List<String> missing = profiles.stream().filter(profile -> !scope.has(profile)).toList();
        if (!missing.isEmpty()) {
            problems.add("follow-token",
                    "covers the profiles " + String.join(", ", scope.profiles()) + ", but not "
                            + PropertyName.shortened(missing, profile -> profile) + ". Create a token with POST /applications/"
                            + scope.application()
                            + "/tokens, and list all active profiles in its JSON body: {\"profiles\": [...]}");
        }
    }

    private void checkNotSet(String name, Optional<?> ofMember) {
        if (ofMember.isPresent()) {
            problems.add("follow", "and " + key(name) + " are both set, but a follower is not a member. Remove " + key(name)
                    + " to follow, or " + key("follow") + " to be a member");
        }
    }

    private void checkPort() {
        RaftConfigSettings.Followers followers = settings.followers();
        int port = followers.port().orElse(0);
        boolean isPeerPort = port != 0 && port == peerPort && settings.follow().isEmpty();
        if (problems.range("followers.port", port, 0, 65_535) && isPeerPort) {
            problems.add("followers.port",
                    "is the same as " + key("peer.port") + ". Set another port: followers need one of their own");
        }
        problems.range("followers.max", followers.max(), 1, FOLLOWERS_MAX);
        if (followers.host().isBlank()) {
            problems.add("followers.host", "is empty; allowed: an address of this machine, or 0.0.0.0 for all");
        }
        if (followers.port().isPresent() && settings.followToken().isPresent()) {
            problems.add("followers.port", "is set, but nobody follows a node that has only a " + key("follow-token")
                    + ". Remove the port, or set " + key("peer.secret") + " instead of the token");
        } else if (followers.port().isPresent() && !tls.allowsPeers()) {
            problems.add("followers.port",
                    "needs " + key("peer.secret") + ", by which followers recognize this node. Create it with: "
                            + "openssl rand -base64 32");
        } else if (followers.port().isPresent() && !followers.sharedToken() && !tls.hasCredentials()) {
            problems.add("followers.shared-token",
                    "is false, which requires TLS, but this node has no secret or certificate. Set " + key("peer.secret"));
        }
    }
}
