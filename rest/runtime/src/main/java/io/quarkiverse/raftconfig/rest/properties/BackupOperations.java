package io.quarkiverse.raftconfig.rest.properties;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.api.writes.WriteResults;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.ETags;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.kinds.RestoreWrite;
import io.smallrye.mutiny.Uni;

/**
 * Creates and restores backups. A backup is in memory as a whole, like the state itself, so {@code limits.state-size} limits
 * its size.
 */
public final class BackupOperations {

    /** A backup above this size is decoded only if the store is empty, because the heap may not hold both states. */
    private static final int BESIDE_DATA_BYTES_MAX = 8 << 20;

    private final ConfigClient client;

    private final WriteResponses writeResponses;
    private final Predicate<StoredToken> isValid;

    /** @param isValid whether this node accepts the holders of a token */
    public BackupOperations(ConfigClient client, WriteResponses writeResponses,
            Predicate<StoredToken> isValid) {
        this.isValid = isValid;
        this.client = client;

        this.writeResponses = writeResponses;
    }

    public Uni<ResponseBuilder> backup(ApiCall call) {
        Caller.of(call).requireAdmin();
        MediaTypes.accepted(call.headers(), MediaTypes.OCTETS);
        if (client.scope() != null) {
            throw Problem.conflict("This node has only the properties of its application. Take the backup from a member");
        }
        return Caller.of(call).audited("take a backup", client.backup(call.readOptions())
                .flatMap(backup -> {
                    call.memory().markAsBackup();
                    return call.memory().compute(MemoryEstimates.ofBackup(backup), () -> file(backup));
                }));
    }

    public Uni<ResponseBuilder> restore(ApiCall call) {
        Caller.of(call).requireAdmin();
        MediaTypes.sent(call.headers(), MediaTypes.OCTETS);
        WriteRequest request = WriteRequest.of(call, WriteRoute.RESTORE);
        call.throwIfInvalid();

        Uni<ResponseBuilder> restored = Uni.createFrom().item(() -> read(call.takeBody()))
                .runSubscriptionOn(call.memory().workers())
                .flatMap(backup -> client
                        .write(request.write(new RestoreWrite(backup), request.transaction(null, List.of())))
                        .onFailure(OutcomeUnknown.class).transform(Problem::ofRestore)
                        .flatMap(written -> call.memory().run(() -> restored(backup, request))));
        return request.isDryRun() ? restored : Caller.of(call).audited("restore a backup", restored);
    }

    private ResponseBuilder file(Backup stored) {
        Backup backup = Backup.of(client.validator().encryption().forBackup(stored.state()), stored.clusterId(),
                stored.nodeId(), stored.takenAtMillis());
        return Response.ok(backup.toBytes(), MediaTypes.OCTETS)
                .header("Content-Disposition", "attachment; filename=\"raft-config-" + backup.revision() + ".backup\"")
                .header("ETag", ETags.of(backup.revision()));
    }

    /** @throws Problem if no backup begins with these bytes */
    public static void requireBeginning(byte[] firstBytes) {
        try {
            Backup.requireBeginning(firstBytes);
        } catch (MalformedStateException e) {
            throw invalid(e);
        }
    }

    private Backup read(byte[] file) {
        try {
            Backup.requireIntact(file);
            if (file.length > BESIDE_DATA_BYTES_MAX) {
                client.writer().requireEmptyStore();
            }
            return Backup.read(file);
        } catch (MalformedStateException e) {
            throw invalid(e);
        }
    }

    private static Problem invalid(MalformedStateException e) {
        return Problem.invalid("body", "is not a valid backup: " + e.getMessage());
    }

    private Uni<ResponseBuilder> restored(Backup backup, WriteRequest request) {
        var state = backup.state().visible();
        // Those that were withdrawn since are valid again.
        List<WriteResults.RestoredToken> tokens = state.tokens().stream()
                .map(it -> new WriteResults.RestoredToken(PropertyViews.token(it), !isValid.test(it))).toList();
        var view = new WriteResults.Restored(backup.revision(), state.table().properties().size(), backup.clusterId(),
                backup.nodeId(),
                Instant.ofEpochMilli(backup.takenAtMillis()).toString(), tokens,
                state.hasWebhooks() ? state.webhooks().size() : null);
        return writeResponses.response(request, 200, backup.revision(), view);
    }
}
