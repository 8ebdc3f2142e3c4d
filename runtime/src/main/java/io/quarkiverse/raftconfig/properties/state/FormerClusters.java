package io.quarkiverse.raftconfig.properties.state;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.bytes.StateReader;

/**
 * The clusters that this one has replaced, by recoveries and restores. Followers learn them from the members, and leave such a
 * cluster even if its nodes are still alive.
 *
 * @param ids in hexadecimal, the newest first
 */
public record FormerClusters(List<String> ids) {
    public static final FormerClusters NONE = new FormerClusters(List.of());

    /** Part of the format. */
    private static final int MAX = 8;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    public FormerClusters {
        ids = List.copyOf(ids);
    }

    /** Adds {@code id}, and drops the oldest one if there are too many. Ignores anything else: a backup may lack the id. */
    public FormerClusters with(String id) {
        if (!ID.matcher(id).matches()) {
            return this;
        }
        List<String> all = new ArrayList<>(ids);
        all.remove(id);
        all.addFirst(id);
        return new FormerClusters(all.subList(0, Math.min(all.size(), MAX)));
    }

    boolean isEmpty() {
        return ids.isEmpty();
    }

    static FormerClusters readFrom(StateReader in) {
        List<String> ids = in.all(StateReader::string);
        if (ids.isEmpty() || ids.size() > MAX || ids.stream().distinct().filter(ID.asMatchPredicate()).count() < ids.size()) {
            throw new MalformedStateException("a state of this version has 1 to " + MAX + " former clusters, all different");
        }
        return new FormerClusters(ids);
    }
}
