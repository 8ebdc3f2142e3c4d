package io.quarkiverse.raftconfig.fleet.restarts.host;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.fleet.checks.StartReports;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.restarts.StoreKnowledge;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;

/** The history and the reported starts of this member, for one step. Not thread-safe. */
final class MemberKnowledge implements StoreKnowledge {

    private final String cluster;
    private final ClientVisibleState state;
    private final StartReports starts;
    /** Most instances have started with one of a few revisions. */
    private final Map<Since, Set<String>> differences = new HashMap<>();

    private record Since(long revision, ApplicationBuild build) {
    }

    MemberKnowledge(String cluster, ClientVisibleState state, StartReports starts) {
        this.cluster = cluster;
        this.state = state;
        this.starts = starts;
    }

    @Override
    public String cluster() {
        return cluster;
    }

    @Override
    public Set<String> differingFrom(long revision, ApplicationBuild build) {
        return differences.computeIfAbsent(new Since(revision, build),
                it -> plain(stateFor(build).differingFrom(revision, readBy(build)).keySet().stream()));
    }

    @Override
    public Set<String> writtenAfter(long revision, ApplicationBuild build) {
        return plain(stateFor(build).lastChangesAfter(revision, readBy(build)).keySet().stream());
    }

    @Override
    public Set<String> writtenIn(long revision, ApplicationBuild build) {
        ClientVisibleState own = stateFor(build);
        Revision written = revision < own.oldestRevision() ? null : own.findRevision(revision);
        return plain(
                Stream.ofNullable(written).flatMap(it -> it.changes().stream()).map(it -> it.name()).filter(readBy(build)));
    }

    /** The history of an application's own names reaches back further than that of the whole store. */
    private ClientVisibleState stateFor(ApplicationBuild build) {
        return build.profiles().isEmpty() ? state : state.narrowedTo(PropertyOwners.readWith(build.profiles().stream()));
    }

    private static Predicate<String> readBy(ApplicationBuild build) {
        return name -> build.mayRead(ParsedName.of(name).profile());
    }

    private static Set<String> plain(Stream<String> names) {
        return names.map(it -> ParsedName.of(it).withoutProfile()).collect(Collectors.toSet());
    }

    @Override
    public List<InstanceStart> failedStarts() {
        return starts.allFailures();
    }

    @Override
    public List<InstanceStart> expectedStarts() {
        return starts.expected();
    }

    @Override
    public boolean hasGoodStart(ApplicationBuild build, long revision) {
        InstanceStart good = starts.lastGoodOfReplica(build);
        // The table keeps one good start for all builds with these profiles, so a later one of another build must count.
        return good != null && good.revision() >= revision;
    }
}
