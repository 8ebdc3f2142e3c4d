package io.quarkiverse.raftconfig.rest.cluster;

import java.util.function.Supplier;

import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.RequestWorkers;
import io.smallrye.mutiny.Uni;

/** Forwards a request to the one member that can answer it, so that clients can send it to any node. */
public final class MemberQueries {
    private MemberQueries() {
    }

    /**
     * @param id of the member, as in the path of a request
     * @param here the answer if this node is that member
     * @return JSON. That of another member is passed on as it is, because it may have another version
     */
    public static Uni<byte[]> of(Node node, String id, PeerRequest.ToApplication question,
            Supplier<Uni<? extends Record>> here) {
        if (node.status().identity().nodeId().value().equals(id)) {
            return here.get().map(view -> Json.bytes(view));
        }
        if (!(node instanceof MemberNode member) || !NodeId.isValid(id)
                || !member.status().membership().names(new NodeId(id))) {
            throw Problem.notFound("There is no member " + RequestChecks.printable(id));
        }
        return RequestWorkers.outcomeOf(node, () -> member.askApplication(new NodeId(id), question))
                .map(json -> json.toArray());
    }
}
