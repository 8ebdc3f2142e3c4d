package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;

/**
 * Finds the settings with which an application starts and is ready, but probably lacks its values or a safeguard. Each cause is
 * logged once, and shown in the list of applications. Thread-safe.
 */
public final class SettingWarnings {
    private final Node node;
    private final ValidatedSettings settings;
    private final String application;
    private final List<String> profiles;
    private final List<String> unknownSettings;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    /**
     * @param application its name, from {@code application} or else from {@code quarkus.application.name}
     * @param profiles whose stored properties it reads
     */
    SettingWarnings(Node node, ValidatedSettings settings, String application, List<String> profiles) {
        this.node = node;
        this.settings = settings;
        this.application = application;
        this.profiles = profiles;
        this.unknownSettings = settings.configured().unknown();
    }

    /** The causes for the present state, for operators. Logs those that are new. */
    List<String> find() {
        List<String> causes = new ArrayList<>();
        if (node.isFollower()) {
            unknownSettings.forEach(setting -> causes.add("it ignores the unknown setting " + setting));
        } else if (settings.application().isPresent() && isAloneByDefault()) {
            // A name is for a store that several applications share.
            causes.add("it has the name " + application + ", but " + followsNobody());
        }
        similarName().ifPresent(causes::add);
        causes.stream().filter(logged::add).forEach(cause -> RaftConfigLog.LOG.mayMissValues(node.status().nodeName(), cause));
        if (!node.isFollower()) {
            // The start has already logged these. The text names the member, because the list merges all instances.
            unknownSettings.forEach(setting -> causes.add("the member " + node.status().nodeName()
                    + " ignores the unknown setting " + setting + ". Correct the name, or remove the setting"));
        }
        return causes;
    }

    /**
     * For an application without the HTTP API. Nobody could write to its own store from outside, so it is probably a service
     * that was started without its variables. {@link #find} reports one that has a name.
     */
    public void warnIfAlone() {
        if (settings.application().isEmpty() && isAloneByDefault()) {
            RaftConfigLog.LOG.mayMissValues(node.status().nodeName(), followsNobody());
        }
    }

    /** Only another spelling counts. A name that differs by a letter may be that of another application. */
    private Optional<String> similarName() {
        SortedSet<String> stored = node.state().visible().profiles();
        return stored.contains(application) && profiles.contains(application) ? Optional.empty()
                : stored.stream().filter(it -> !profiles.contains(it) && PropertyName.isSameButForSpelling(it, application))
                        .findFirst()
                        .map(meant -> "the store has properties for " + meant + ", but " + key("application") + " is "
                                + settings.application().orElse("not set") + ". Set it to " + meant);
    }

    private String followsNobody() {
        return key("follow")
                + " is not set, so it is a cluster of its own. Set it to the address of the store. If this node is the store, confirm "
                + "that with " + key("members") + "=" + node.status().nodeName() + "=localhost:7420";
    }

    /** Whether it is a cluster of one in production, and no setting says that this is meant. */
    private boolean isAloneByDefault() {
        return settings.namesNoPeersInProduction() && settings.followersPort().isEmpty()
                && node.status() instanceof MemberStatus member && member.membership().replicas().size() == 1;
    }
}
