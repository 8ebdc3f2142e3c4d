package io.quarkiverse.raftconfig.rest.properties;

import java.util.List;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.api.writes.WriteRequests;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.rest.access.NamespaceAccess;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.quarkiverse.raftconfig.writes.kinds.UndoWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.smallrye.mutiny.Uni;

/** Handles the request for an undo, which takes back one revision and keeps the later ones. */
public final class UndoOperations {
    private final WriteResponses writeResponses;
    private final ConfigClient client;

    public UndoOperations(WriteResponses writeResponses, ConfigClient client) {
        this.writeResponses = writeResponses;
        this.client = client;
    }

    /**
     * Handles {@code {"revision": n, "prefix": "", "comment": "why"}}. The write checks the rights for the properties that it
     * finds in the history.
     */
    public Uni<ResponseBuilder> undo(ApiCall call) {
        ObjectNode body = call.json();
        RequestChecks checks = call.checks();
        WriteRequest request = WriteRequest.of(call, WriteRoute.UNDO);
        WriteRequests.Undo wanted = checks.read(body, WriteRequests.Undo.class);
        if (!Json.isNumber(body.path("revision"), 0)) {
            checks.addViolation("revision", "is required, and must be a revision number");
        }
        String part = checks.text(body.get("prefix"), "prefix");
        if (part == null && body.has("prefix")) {
            checks.addViolation("prefix", "must not be null");
        }
        String prefix = call.stored("prefix", checks.prefix(part == null ? "" : part));
        String inBody = checks.comment(body);
        call.throwIfInvalid();
        long revision = wanted.revision();
        String comment = request.commentOr(inBody);
        Transaction transaction = request.transaction(
                request.skipsTrial() ? comment : request.commentOrDefault(comment, UndoWrite.defaultComment(revision)),
                List.of());
        return new NamespaceAccess(call, client).changedPrefix(prefix, revision - 1, revision, request.timeLeft())
                .flatMap(stored -> undo(call, request, transaction, revision, stored, part != null));
    }

    private Uni<ResponseBuilder> undo(ApiCall call, WriteRequest request, Transaction transaction, long revision, String prefix,
            boolean choosesPart) {
        UndoWrite undo = new UndoWrite(revision, prefix, choosesPart);
        Write write = request.write(undo, undo.expecting(transaction, request.matchedRevision()));
        return Uni.createFrom().deferred(() -> {
            ClientVisibleState whole = client.state();
            ClientVisibleState state = whole.narrowedToRevision(revision, name -> name.startsWith(prefix));
            // A small request can change as much as an import.
            if (revision <= state.revision() && state.reaches(revision - 1)) {
                call.memory().addForStored(MemoryEstimates.ofWritten(state.diff(revision - 1, revision, prefix)));
            }
            boolean areOthersUnknown = undo.mayMissOthers(whole, client.scope() != null);
            return client.write(write).plug(ResultDelivery.on(call.memory().workers()))
                    .flatMap(completed -> completed.proposal() == null
                            ? writeResponses.undone(request, completed, revision, areOthersUnknown)
                            : writeResponses.proposed(request, completed, null));
        }).runSubscriptionOn(call.memory().workers());
    }
}
