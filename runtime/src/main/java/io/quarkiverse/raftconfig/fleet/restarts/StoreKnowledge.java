package io.quarkiverse.raftconfig.fleet.restarts;

import java.util.List;
import java.util.Set;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;

/**
 * What the member that makes a step knows about past writes and starts. Names have no profiles, and are those that the given
 * build may read. Writes that the history no longer has are left out.
 */
public interface StoreKnowledge {

    /** The id of the cluster. A restore changes it, and makes the numbers of earlier revisions meaningless. */
    String cluster();

    /** The properties that are not as they were at {@code revision}. */
    Set<String> differingFrom(long revision, ApplicationBuild build);

    /** The properties that were written after {@code revision}, even if they have their earlier value again. */
    Set<String> writtenAfter(long revision, ApplicationBuild build);

    Set<String> writtenIn(long revision, ApplicationBuild build);

    /** Of all applications, since the last good start of a replica. The latest first, for each set of profiles. */
    List<InstanceStart> failedStarts();

    /** Of all applications: the successors of followers that a restart has ended, if their starts have not ended. */
    List<InstanceStart> expectedStarts();

    /** Whether an instance of {@code build} has reported a good start with {@code revision}, or with a later one. */
    boolean hasGoodStart(ApplicationBuild build, long revision);
}
