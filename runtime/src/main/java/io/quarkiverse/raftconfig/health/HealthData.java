package io.quarkiverse.raftconfig.health;

import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.FollowerStatus;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.quarkiverse.raftconfig.raft.NodeId;

/**
 * The fields that all checks show. Each check is a class with a lasting name: applications turn off single checks with
 * {@code quarkus.smallrye-health.check."<class>".enabled}.
 */
final class HealthData {
    private HealthData() {
    }

    /**
     * @param checks what is true while the check is up, because all checks have the same name
     * @param reason why the check is down; null if it is up
     */
    static HealthCheckResponse response(String checks, HealthDataSource health, NodeStatus status, @Nullable String reason) {
        HealthCheckResponseBuilder response = HealthCheckResponse.named("raft-config")
                .status(reason == null)
                .withData("checks", checks)
                .withData("nodeId", status.identity().nodeId().value())
                .withData("role", status.role().name());
        if (status instanceof MemberStatus member) {
            addData(response, member);
        } else if (status instanceof FollowerStatus follower) {
            addData(response, follower);
        }
        if (!health.startupValues().equals("all")) {
            response.withData("startupValues", health.startupValues());
        }
        if (!health.missingKeys().isEmpty()) {
            response.withData("missingKeys", String.join(", ", health.missingKeys()));
        }
        return (reason == null ? response : response.withData("reason", reason)).build();
    }

    private static void addData(HealthCheckResponseBuilder response, MemberStatus member) {
        NodeId leader = member.leader();
        response.withData("leader", leader == null ? "" : leader.value())
                .withData("term", member.term())
                .withData("commitIndex", member.commitIndex())
                .withData("lastApplied", member.lastApplied())
                .withData("revision", member.revision())
                .withData("voters", member.voters())
                .withData("reachableVoters", member.reachableVoters());
    }

    /** Clients can rely on the fields of a member, so those that a follower does not know are empty or 0. */
    private static void addData(HealthCheckResponseBuilder response, FollowerStatus follower) {
        response.withData("leader", "")
                .withData("term", 0)
                .withData("commitIndex", follower.lastApplied())
                .withData("lastApplied", follower.lastApplied())
                .withData("revision", follower.revision())
                .withData("voters", 0)
                .withData("reachableVoters", 0);
        if (follower.hasState()) {
            response.withData("ageMillis", follower.ageMillis());
        }
    }
}
