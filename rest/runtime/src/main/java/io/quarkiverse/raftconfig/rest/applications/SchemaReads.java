package io.quarkiverse.raftconfig.rest.applications;

import java.util.List;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.SchemaView;
import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.ReasonViews;
import io.quarkiverse.raftconfig.rest.http.Responses;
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
        return Uni.createFrom()
                .item(Responses.ok(view(usageReporter.schema().fingerprint(), usageReporter.describe(values), null, null)));
    }

    static SchemaView view(String fingerprint, SchemaDescription description, @Nullable String build,
            @Nullable List<SchemaView.Deployed> deployed) {
        return new SchemaView(fingerprint, description.declarations().stream().map(SchemaReads::view).toList(),
                description.live() == null ? null : List.copyOf(description.live()),
                description.mappings().stream().map(it -> new SchemaView.Mapping(it.prefix(), it.declaredBy())).toList(),
                build, deployed);
    }

    private static SchemaView.Declaration view(SchemaDescription.Declared declared) {
        return new SchemaView.Declaration(declared.name(), declared.type(), declared.allowed(), declared.isOptional(),
                declared.effect().toString(), declared.declaredBy(), declared.isSecret(), declared.isOtherName(),
                ReasonViews.nested(declared.valueType()), declared.constraints(),
                declared.constraints().stream().map(ConstraintDetails::of).map(ReasonViews::nested).toList(),
                declared.values());
    }
}
