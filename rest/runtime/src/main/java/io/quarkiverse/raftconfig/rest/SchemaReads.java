package io.quarkiverse.raftconfig.rest;

import java.util.List;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.client.ConfigClient;
import io.quarkiverse.raftconfig.name.NameRules;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.http.Call;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.schema.Declaration;
import io.quarkiverse.raftconfig.schema.DeclaredValues;
import io.quarkiverse.raftconfig.schema.MappingRoot;
import io.quarkiverse.raftconfig.schema.PropertyUses;
import io.quarkiverse.raftconfig.schema.Schema;
import io.quarkiverse.raftconfig.schema.Trait;
import io.smallrye.mutiny.Uni;

/** Lists what this build of the application declares: which values are allowed, and which class declares them. */
final class SchemaReads {
    private final NameRules names;
    private final Schema schema;
    private final DeclaredValues values;
    private final PropertyUses uses;

    SchemaReads(ConfigClient client, Schema schema, DeclaredValues values, PropertyUses uses) {
        this.uses = uses;
        this.names = client.rules().names();
        this.schema = schema;
        this.values = values;
    }

    Uni<ResponseBuilder> read(Call call) {
        Caller.of(call).requireAny();
        call.throwIfInvalid();
        return Uni.createFrom().item(Responses.ok(view()));
    }

    private ObjectNode view() {
        ObjectNode view = Json.object().put("fingerprint", schema.fingerprint());
        ArrayNode declarations = view.putArray("declarations");
        // Nobody can write a protected name, so its value comes from elsewhere.
        schema.declarations().stream().filter(it -> !names.isProtected(it.name()))
                .forEach(it -> declaration(declarations.addObject(), it));
        ArrayNode mappings = view.putArray("mappings");
        for (MappingRoot root : schema.mappings()) {
            mappings.addObject().put("prefix", root.prefix()).put("declaredBy", root.declaredIn());
        }
        return view;
    }

    private void declaration(ObjectNode view, Declaration declaration) {
        view.put("name", declaration.name())
                .put("type", declaration.type().toString())
                .put("allowed", values.allowed(declaration))
                .put("optional", declaration.optional())
                .put("effect", uses.effect(declaration).toString())
                .put("declaredBy", declaration.declaredBy())
                .put("secret", names.isSecret(declaration.name()));
        if (declaration.has(Trait.OTHER_NAME)) {
            view.put("otherName", true);
        }
        declaration.constraints().forEach(view.putArray("constraints")::add);
        List<String> few = values.values(declaration);
        if (!few.isEmpty()) {
            few.forEach(view.putArray("values")::add);
        }
    }
}
