package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.Set;
import java.util.function.Supplier;

import io.quarkiverse.raftconfig.RevisionCompacted;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkus.runtime.configuration.ConfigurationException;

/**
 * The replicated values that the application sees. Normally it sees all of them, and their changes. If one of them prevents the
 * start, the application can be started without any, or with those of an earlier revision, which then don't change.
 *
 * @param setting {@code startup.values}
 */
public record StartupValues(String setting, Supplier<StateWithTrial> state) {

    private static final String ALL = "all";
    private static final String NONE = "none";

    static boolean isValid(String setting) {
        return setting.equals(ALL) || setting.equals(NONE) || setting.matches("[1-9]\\d{0,17}");
    }

    public static boolean areAll(String setting) {
        return setting.equals(ALL);
    }

    /** The revision that {@code setting} names; 0 if it names none. */
    public static long revision(String setting) {
        return setting.equals(ALL) || setting.equals(NONE) ? 0 : Long.parseLong(setting);
    }

    /**
     * @param present the current state of the node
     * @throws ConfigurationException if this node does not have that revision
     */
    public static StartupValues of(String setting, Supplier<StateWithTrial> present) {
        if (areAll(setting)) {
            return new StartupValues(setting, present);
        } else if (setting.equals(NONE)) {
            StateWithTrial nothing = DecryptedState.EMPTY.seen();
            return new StartupValues(setting, () -> nothing);
        }
        long revision = revision(setting);
        StateWithTrial now = present.get();
        if (revision > now.revision()) {
            throw notThere(setting, "the newest that this node has is " + now.revision());
        }
        try {
            StateWithTrial then = now.committed().asOf(revision).seen();
            return new StartupValues(setting, () -> then);
        } catch (RevisionCompacted e) {
            throw notThere(setting, "it is no longer kept; the oldest that this node has is " + (e.oldestRevision() - 1));
        }
    }

    private static ConfigurationException notThere(String setting, String why) {
        return new ConfigurationException(key("startup.values") + " is revision " + setting + ", but " + why
                + ". Set another revision, or none.", Set.of(key("startup.values")));
    }

    public boolean areAll() {
        return areAll(setting);
    }
}
