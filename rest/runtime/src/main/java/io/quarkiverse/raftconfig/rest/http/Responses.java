package io.quarkiverse.raftconfig.rest.http;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

import jakarta.inject.Singleton;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.MemberStatus;
import io.quarkiverse.raftconfig.cluster.ports.NodeStatus;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Builds responses with the headers that they all have. */
@Singleton
public final class Responses {
    private final Node node;

    private volatile DateHeader lastDate = new DateHeader(-1, "");

    private record DateHeader(long second, String text) {
    }

    public Responses(Node node) {
        this.node = node;

    }

    public static ResponseBuilder ok(Record view) {
        return ok(Json.bytes(view));
    }

    public static ResponseBuilder ok(byte[] json) {
        return Response.ok(json, MediaTypes.JSON);
    }

    public static Response withBody(Response response, Record body) {
        return Response.fromResponse(response).entity(Json.bytes(body)).build();
    }

    /** Callers without the right must not learn anything about the cluster, so these responses lack its headers. */
    public Response of(Problem problem) {
        return problem.isForStrangers() ? withoutHeaders(problem.response()) : withHeaders(problem.response());
    }

    public static Response withoutHeaders(ResponseBuilder response) {
        return response.header("Cache-Control", "no-store").build();
    }

    public Response withHeaders(ResponseBuilder response) {
        NodeStatus status = node.status();
        NodeId leader = status instanceof MemberStatus member ? member.leader() : null;
        return response
                .header("Raft-Config-Revision", node.state().revision())
                .header("Raft-Config-Node", status.identity().nodeId().value())
                .header("Raft-Config-Leader", leader == null ? "" : leader.value())
                // Clients whose clock is wrong can still tell how old a change is.
                .header("Date", date())
                .header("Cache-Control", "no-store")
                .build();
    }

    private String date() {
        long second = Instant.now().getEpochSecond();
        DateHeader last = lastDate;
        if (last.second != second) {
            last = new DateHeader(second,
                    DateTimeFormatter.RFC_1123_DATE_TIME.format(Instant.ofEpochSecond(second).atOffset(ZoneOffset.UTC)));
            lastDate = last;
        }
        return last.text;
    }
}
