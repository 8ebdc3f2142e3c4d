package io.quarkiverse.raftconfig.rest.properties;

import java.util.List;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.api.properties.PlanList;
import io.quarkiverse.raftconfig.api.properties.PlanView;
import io.quarkiverse.raftconfig.api.writes.CancelledPlan;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.state.PlanEvent;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.NamespaceAccess;
import io.quarkiverse.raftconfig.rest.access.PropertySelection;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.quarkiverse.raftconfig.writes.kinds.CancelPlanWrite;
import io.smallrye.mutiny.Uni;

/** Shows what is planned and what was dropped, and cancels plans. */
public final class PlanOperations {
    /** How many dropped plans are shown. */
    private static final int DROPPED_MAX = 100;

    private final ConfigClient client;
    private final WriteResponses writeResponses;
    private final NameRules names;

    public PlanOperations(WriteResponses writeResponses, ConfigClient client) {
        this.client = client;
        this.writeResponses = writeResponses;
        this.names = client.validator().names();
    }

    public Uni<ResponseBuilder> list(ApiCall call) {
        Caller caller = Caller.of(call);
        PropertySelection selection = new NamespaceAccess(call, client).select(call.storedPrefix());
        return client.read(call.readOptions()).plug(ResultDelivery.on(call.memory().workers())).map(state -> {
            List<PlannedChange> plans = state.plans().stream().filter(it -> selection.has(it.name())).toList();
            call.memory().add(plans.stream().mapToLong(it -> MemoryEstimates.ofShown(it.name(), it.value())));
            List<PlanList.Dropped> dropped = state.droppedPlans().stream().filter(it -> isShown(it, selection, caller.rights()))
                    .limit(DROPPED_MAX).map(it -> PropertyViews.dropped(it, client.hidden())).toList();
            return Responses.ok(new PlanList(state.revision(),
                    plans.stream().map(it -> PropertyViews.planned(it, client.hidden())).toList(), dropped));
        });
    }

    /** The reason for which the plan of a shared value was dropped may name the application of another team. */
    static boolean isShown(PlanEvent event, PropertySelection selection, Rights rights) {
        String name = event.plan().name();
        return selection.has(name) && (event.reason() == null || !selection.isFiltered() || rights.cover(Right.READ, name));
    }

    public Uni<ResponseBuilder> cancel(ApiCall call, String asked) {
        String name = call.hasStoredNames() ? asked : client.namespace(client.state()).planned(asked);
        Caller.of(call).requireWrite(name);
        call.checks().name("name", name);
        WriteRequest request = WriteRequest.of(call, WriteRoute.CANCEL);
        call.throwIfInvalid();
        // Only a request that may become a proposal uses its key.
        String key = names.needsApproval(name) ? request.idempotencyKey() : null;
        Transaction cancel = new Transaction(request.caller().name(), request.comment(), key, List.of());
        return client.write(request.write(new CancelPlanWrite(name), cancel))
                .flatMap(written -> {
                    if (written.proposal() != null) {
                        return writeResponses.proposed(request, written, null);
                    }
                    PlanView plan = PropertyViews.planned(written.cancelled().getFirst(), client.hidden());
                    return Uni.createFrom().item(Responses.ok(new CancelledPlan(plan, request.isDryRun())));
                });
    }
}
