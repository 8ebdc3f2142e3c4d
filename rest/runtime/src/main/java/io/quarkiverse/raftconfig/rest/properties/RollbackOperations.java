package io.quarkiverse.raftconfig.rest.properties;

import java.util.List;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.api.properties.ChangeView;
import io.quarkiverse.raftconfig.api.writes.WriteRequests;
import io.quarkiverse.raftconfig.api.writes.WriteResults;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.NamespaceAccess;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.quarkiverse.raftconfig.writes.kinds.RollbackWrite;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.smallrye.mutiny.Uni;

/** Handles the request for a rollback, which restores the values of an older revision as a new revision. */
public final class RollbackOperations {
    private final WriteResponses writeResponses;
    private final ConfigClient client;

    public RollbackOperations(WriteResponses writeResponses, ConfigClient client) {
        this.writeResponses = writeResponses;
        this.client = client;
    }

    /** Handles {@code {"toRevision": n, "prefix": "", "comment": "why"}}. */
    public Uni<ResponseBuilder> rollBack(ApiCall call) {
        ObjectNode body = call.json();
        RequestChecks checks = call.checks();
        WriteRequest request = WriteRequest.of(call, WriteRoute.ROLLBACK);
        WriteRequests.Rollback wanted = checks.read(body, WriteRequests.Rollback.class);
        if (!Json.isNumber(body.path("toRevision"), 0)) {
            checks.addViolation("toRevision", "is required, and must be a revision number");
        }
        String named = checks.text(body.get("prefix"), "prefix");
        if (named == null && body.has("prefix")) {
            checks.addViolation("prefix", "must not be null");
        }
        String prefix = call.stored("prefix", checks.prefix(named == null ? "" : named));
        String comment = checks.comment(body);
        Caller.of(call).requireWriteBelow(prefix);
        call.throwIfInvalid();
        long toRevision = wanted.toRevision();
        return new NamespaceAccess(call, client).changedPrefix(prefix, toRevision, Long.MAX_VALUE, request.timeLeft())
                .invoke(Caller.of(call)::requireWriteBelow)
                .flatMap(stored -> rollBack(call, request, toRevision, stored, comment));
    }

    private Uni<ResponseBuilder> rollBack(ApiCall call, WriteRequest request, long toRevision, String prefix,
            @Nullable String comment) {
        Transaction transaction = request.transaction(
                request.commentOrDefault(request.commentOr(comment), RollbackWrite.defaultComment(toRevision)), List.of());
        Write write = request.write(new RollbackWrite(toRevision, prefix),
                transaction.expecting(request.matchedRevision()).withExpectedPrefix(prefix));
        // A small request can change as much as an import.
        return Uni.createFrom().deferred(() -> {
            ClientVisibleState state = client.state().narrowedTo(prefix);
            if (toRevision <= state.revision() && state.reaches(toRevision)) {
                call.memory().addForStored(MemoryEstimates.ofWritten(state.diff(toRevision, state.revision(), prefix)));
            }
            return client.write(write);
        }).runSubscriptionOn(call.memory().workers())
                .plug(ResultDelivery.on(call.memory().workers()))
                .flatMap(completed -> completed.proposal() == null
                        ? response(completed, toRevision, request)
                        : writeResponses.proposed(request, completed, null));
    }

    private Uni<ResponseBuilder> response(CompletedWrite completed, long toRevision, WriteRequest request) {
        Outcome.RolledBack outcome = completed.rollback();
        List<ChangeView> changes = completed.rolledBack() == null ? null
                : writeResponses.changes(request, completed.rolledBack(), completed.checkResults());
        var view = new WriteResults.RolledBack(outcome.revision(), toRevision, changes, writeResponses.plans(completed));
        return writeResponses.response(request, completed, outcome.changed() ? 201 : 200, outcome.revision(), view);
    }
}
