package io.quarkiverse.raftconfig.rest.properties;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.api.writes.WriteRequests;
import io.quarkiverse.raftconfig.api.writes.WriteResults;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.http.TextDecoder;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.kinds.ChangeWrite;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.smallrye.mutiny.Uni;

/** Writes properties: one by name, several, or depending on conditions. */
public final class PropertyWrites {
    private final ConfigClient client;
    private final WriteResponses writeResponses;

    public PropertyWrites(ConfigClient client, WriteResponses writeResponses) {
        this.client = client;
        this.writeResponses = writeResponses;
    }

    public Uni<ResponseBuilder> rehearse() {
        WriteRequest request = WriteRequest.rehearsal(client.limits());
        return write(request,
                request.transaction(null, List.of(new Change("rehearsal", "1", request.precondition().expectation()))),
                completed -> written(completed, request));
    }

    public Uni<ResponseBuilder> put(ApiCall call, String name) {
        Caller.of(call).requireWrite(name);
        boolean isText = MediaTypes.sent(call.headers(), MediaTypes.JSON, MediaTypes.TEXT).equals(MediaTypes.TEXT);
        RequestChecks checks = call.checks();
        checks.name("name", name);
        WriteRequest request = WriteRequest.of(call, WriteRoute.PUT);
        WriteRequests.Put body = isText
                ? new WriteRequests.Put(null, TextDecoder.decode(call.body(), MediaTypes.charset(call.headers())))
                : putOf(call.anyJson(), checks);
        call.throwIfInvalid();
        Change change = new Change(name, body.value(), request.precondition().expectation());
        return write(request, transaction(request, body.comment(), List.of(change)), completed -> written(completed, request));
    }

    private static WriteRequests.Put putOf(ObjectNode body, RequestChecks checks) {
        checks.knownFields(body, "", WriteRequests.Put.class);
        String value = checks.text(body.get("value"), "value");
        if (value == null) {
            checks.addViolation("value", "is required, and must not be null");
        }
        return new WriteRequests.Put(checks.comment(body), value == null ? "" : value);
    }

    public Uni<ResponseBuilder> delete(ApiCall call, String name) {
        Caller.of(call).requireWrite(name);
        call.checks().name("name", name);
        WriteRequest request = WriteRequest.of(call, WriteRoute.DELETE);
        call.throwIfInvalid();
        return write(request, transaction(request, null, List.of(new Change(name, null, request.precondition().expectation()))),
                completed -> removed(completed, request));
    }

    public Uni<ResponseBuilder> patch(ApiCall call) {
        MediaTypes.sent(call.headers(), MediaTypes.MERGE_PATCH);
        WriteRequest request = WriteRequest.of(call, WriteRoute.PATCH);
        ObjectNode body = Json.object();
        readOperations(call, 1, 0).properties().forEach(
                field -> body.set(call.stored(RequestChecks.printable(field.getKey()), field.getKey()), field.getValue()));
        Caller.of(call).require(Right.WRITE, body.properties().stream().map(Map.Entry::getKey).toList());
        List<Change> changes = changes(body, call.checks());
        String prefix = call.stored("");
        call.throwIfInvalid();
        return write(request,
                transaction(request, null, changes).expecting(request.matchedRevision()).withExpectedPrefix(prefix),
                completed -> writeResponses.changed(request, completed, changed -> changed));
    }

    /** Makes one of two lists of changes, depending on conditions. */
    public Uni<ResponseBuilder> transact(ApiCall call) {
        MediaTypes.sent(call.headers(), MediaTypes.JSON);
        ObjectNode json = readOperations(call, TransactionBody.ENTRIES_OF_OPERATION, TransactionBody.FIELDS);
        WriteRequest request = WriteRequest.of(call, WriteRoute.TRANSACT);
        String prefix = call.stored("");
        TransactionBody body = TransactionBody.of(json, call::stored, call.checks());
        Caller.of(call).require(Right.READ, body.compare().stream().map(Compare::name).toList());
        Caller.of(call).require(Right.WRITE,
                Stream.concat(body.success().stream(), body.failure().stream()).map(Change::name).toList());
        call.throwIfInvalid();
        Transaction transaction = transaction(request, body.comment(), body.success())
                .comparing(body.compare(), body.failure()).expecting(request.matchedRevision())
                .withExpectedPrefix(prefix);
        return write(request, transaction, completed -> writeResponses.changed(request, completed,
                changed -> new WriteResults.Transacted(completed.applied().succeeded(), changed)));
    }

    /**
     * Reads a body with compares and changes, and stops at the first one that exceeds the limit.
     *
     * @param entriesOfEach the fields and elements that one of them takes
     * @param otherEntries those of the rest of the body
     */
    private ObjectNode readOperations(ApiCall call, int entriesOfEach, int otherEntries) {
        int max = client.validator().limits().transactionOperations();
        return Json.readObject(call.body(), (int) Math.min(Integer.MAX_VALUE, (long) entriesOfEach * max + otherEntries),
                () -> client.validator().tooManyOperations("more than " + max));
    }

    private static List<Change> changes(ObjectNode body, RequestChecks checks) {
        List<Change> changes = new ArrayList<>();
        for (Map.Entry<String, JsonNode> field : body.properties()) {
            JsonNode value = field.getValue();
            checks.name(RequestChecks.printable(field.getKey()), field.getKey());
            if (!value.isTextual() && !value.isNull()) {
                checks.addViolation(RequestChecks.printable(field.getKey()),
                        "must be a string, in quotes, or null to remove it");
            }
            changes.add(new Change(field.getKey(), value.textValue(), Expectation.none()));
        }
        return changes;
    }

    /** @param comment in the body */
    private static Transaction transaction(WriteRequest request, @Nullable String comment, List<Change> changes) {
        return request.transaction(request.commentOr(comment), changes);
    }

    /** @param response unless the write waits for an approval */
    private Uni<ResponseBuilder> write(WriteRequest request, Transaction transaction,
            Function<CompletedWrite, Uni<ResponseBuilder>> response) {
        if (transaction.changes().stream().anyMatch(it -> client.validator().names().needsApproval(it.name()))) {
            // A proposal shows the old values.
            request.memory().addForStored(MemoryEstimates.ofReplaced(transaction.changes(), client.state().table()));
        }
        return client.write(request.write(ChangeWrite.KIND, transaction))
                .flatMap(completed -> request.memory().run(() -> completed.proposal() == null
                        ? response.apply(completed)
                        : writeResponses.proposed(request, completed, null)));
    }

    private Uni<ResponseBuilder> written(CompletedWrite completed, WriteRequest request) {
        Outcome.Applied outcome = completed.applied();
        Outcome.Result result = outcome.results().getFirst();
        return writeResponses.response(request, completed, result.existed() ? 200 : 201, outcome.revision(),
                writeResponses.result(request, completed));
    }

    private Uni<ResponseBuilder> removed(CompletedWrite completed, WriteRequest request) {
        Outcome.Applied outcome = completed.applied();
        Outcome.Result result = outcome.results().getFirst();
        if (!result.existed()) {
            throw Problem.notFound("There is no property " + result.name());
        }
        // A removed property has no ETag.
        return writeResponses
                .response(request, completed, 200, outcome.revision(), writeResponses.result(request, completed))
                .map(response -> response.header("ETag", null));
    }
}
