package io.quarkiverse.raftconfig.fleet.restarts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.followers.StartTable;

/** The values of each revision, and the real table of starts. */
final class SimulatedStore implements StoreKnowledge {

    /** Needs a restart. */
    static final String ZONE = "kiosk.zone";
    /** Is live, but a start reads it too. */
    static final String SIGN = "kiosk.sign";

    private final List<Map<String, String>> revisions = new ArrayList<>(List.of(Map.of(ZONE, "deployed", SIGN, "deployed")));
    private final StartTable starts = new StartTable();
    private int restores;

    long revision() {
        return revisions.size() - 1L;
    }

    Map<String, String> values() {
        return revisions.getLast();
    }

    void write(String name, String value) {
        Map<String, String> next = new TreeMap<>(values());
        next.put(name, value);
        revisions.add(next);
    }

    void restore(int revision) {
        revisions.subList(revision + 1, revisions.size()).clear();
        starts.clear();
        restores++;
    }

    void report(InstanceStart start) {
        starts.add(0, start);
    }

    static Set<String> differences(Map<String, String> one, Map<String, String> other) {
        return one.keySet().stream().filter(it -> !Objects.equals(one.get(it), other.get(it))).collect(Collectors.toSet());
    }

    @Override
    public String cluster() {
        return "cluster-" + restores;
    }

    @Override
    public Set<String> differingFrom(long revision, ApplicationBuild build) {
        return revision > revision() ? Set.of() : differences(revisions.get((int) revision), values());
    }

    @Override
    public Set<String> writtenAfter(long revision, ApplicationBuild build) {
        return IntStream.range((int) revision + 1, revisions.size()).boxed().flatMap(it -> writtenIn(it, build).stream())
                .collect(Collectors.toSet());
    }

    @Override
    public Set<String> writtenIn(long revision, ApplicationBuild build) {
        return revision == 0 || revision > revision() ? Set.of()
                : differences(revisions.get((int) revision - 1), revisions.get((int) revision));
    }

    @Override
    public List<InstanceStart> failedStarts() {
        return starts.allFailures(StartTable.RECONNECT_MILLIS, true);
    }

    @Override
    public List<InstanceStart> expectedStarts() {
        return starts.expected();
    }

    @Override
    public boolean hasGoodStart(ApplicationBuild build, long revision) {
        InstanceStart good = starts.lastGoodOfReplica(build);
        return good != null && good.revision() >= revision;
    }
}
