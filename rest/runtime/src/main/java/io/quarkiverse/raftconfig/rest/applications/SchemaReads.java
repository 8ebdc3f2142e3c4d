package io.quarkiverse.raftconfig.rest.applications;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.ReasonViews;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.properties.EffectViews;
import io.quarkiverse.raftconfig.runtime.schema.ConstraintDetails;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.smallrye.mutiny.Uni;

/** Lists what a build of an application declares: which values are allowed, and which class declares them. */
public record SchemaReads(UsageReporter usageReporter, DeclaredValueValidator values) {
    /** Of the application on this node. */
    public Uni<ResponseBuilder> read(ApiCall call) {
        Caller.of(call).requireAny();
        call.throwIfInvalid();
        return Uni.createFrom().item(Responses.ok(view(usageReporter.schema().fingerprint(), usageReporter.describe(values))));
    }

    static ObjectNode view(String fingerprint, SchemaDescription description) {
        ObjectNode view = Json.object().put("fingerprint", fingerprint);
        ArrayNode declarations = view.putArray("declarations");
        description.declarations().forEach(it -> add(declarations.addObject(), it));
        if (description.live() != null) {
            description.live().forEach(view.putArray("live")::add);
        }
        ArrayNode mappings = view.putArray("mappings");
        description.mappings()
                .forEach(it -> mappings.addObject().put("prefix", it.prefix()).put("declaredBy", it.declaredBy()));
        return view;
    }

    private static void add(ObjectNode view, SchemaDescription.Declared declared) {
        view.put("name", declared.name())
                .put("type", declared.type())
                .put("allowed", declared.allowed())
                .put("optional", declared.isOptional())
                .put("effect", declared.effect().toString())
                .put("declaredBy", declared.declaredBy())
                .put("secret", declared.isSecret());
        if (declared.isOtherName()) {
            view.put("otherName", true);
        }
        if (!declared.valueType().isEmpty()) {
            view.set("valueType", ReasonViews.nested(declared.valueType()));
        }
        declared.constraints().forEach(view.putArray("constraints")::add);
        declared.constraints().stream().map(ConstraintDetails::of).map(ReasonViews::nested)
                .forEach(view.putArray("constraintDetails")::add);
        EffectViews.addIfAny(view, "values", declared.values());
    }
}
