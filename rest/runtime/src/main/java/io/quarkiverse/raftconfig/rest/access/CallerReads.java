package io.quarkiverse.raftconfig.rest.access;

import java.util.List;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.CallerView;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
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
        List<CallerView.Application> applications = rights.applications().byName().entrySet().stream()
                .map(it -> new CallerView.Application(it.getKey(), it.getValue().toString())).toList();
        return Uni.createFrom().item(Responses.ok(new CallerView(caller.name(), caller.identity() != null,
                List.copyOf(rights.below(Right.READ)), List.copyOf(rights.below(Right.WRITE)),
                List.copyOf(rights.prefixes(Right.READ)), List.copyOf(rights.prefixes(Right.WRITE)),
                rights.have(Right.ADMIN), rights.have(Right.WRITE) && rights.approve(), applications,
                applications.isEmpty() ? null : List.copyOf(rights.applications().sharedProfiles()),
                logout == null || caller.identity() == null ? null : relative(logout, call))));
    }

    /** A proxy may add a prefix to both paths. */
    private static String relative(String path, ApiCall call) {
        long depth = call.context().normalizedPath().chars().filter(c -> c == '/').count() - 1;
        return "../".repeat((int) depth) + path.replaceFirst("^/", "");
    }
}
