package io.quarkiverse.raftconfig.rest.access;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.smallrye.mutiny.Uni;

/** Shows callers who they are and what they may do, also those without any right. */
public final class CallerReads {
    private final @Nullable String logout;

    public CallerReads() {
        Config config = ConfigProvider.getConfig();
        this.logout = config.getOptionalValue("quarkus.raft-config.rest.logout", String.class)
                .or(() -> config.getOptionalValue("quarkus.oidc.logout.path", String.class)).orElse(null);
    }

    public Uni<ResponseBuilder> read(ApiCall call) {
        Caller caller = Caller.of(call);
        Rights rights = caller.rights();
        ObjectNode view = Json.object().put("name", caller.name()).put("authenticated", caller.identity() != null);
        rights.below(Right.READ).forEach(view.putArray("read")::add);
        rights.below(Right.WRITE).forEach(view.putArray("write")::add);
        rights.prefixes(Right.READ).forEach(view.putArray("readable")::add);
        rights.prefixes(Right.WRITE).forEach(view.putArray("writable")::add);
        view.put("admin", rights.have(Right.ADMIN)).put("approves", rights.have(Right.WRITE) && rights.approve());
        ArrayNode applications = view.putArray("applications");
        rights.applications().byName()
                .forEach((name, right) -> applications.addObject().put("name", name).put("right", right.toString()));
        if (!applications.isEmpty()) {
            rights.applications().sharedProfiles().forEach(view.putArray("sharedProfiles")::add);
        }
        if (logout != null && caller.identity() != null) {
            // Relative, because a proxy may add a prefix to both paths.
            long depth = call.context().normalizedPath().chars().filter(c -> c == '/').count() - 1;
            view.put("logout", "../".repeat((int) depth) + logout.replaceFirst("^/", ""));
        }
        return Uni.createFrom().item(Responses.ok(view));
    }
}
