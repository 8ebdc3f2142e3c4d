package io.quarkiverse.raftconfig.rest.access;

import java.security.Permission;
import java.security.Principal;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.quarkus.security.credential.Credential;
import io.quarkus.security.identity.SecurityIdentity;
import io.smallrye.mutiny.Uni;

/** The user of {@link AdminLogin}. Quarkus has an implementation of this interface only in its security extension. */
record AdminIdentity(String name, Set<String> roles) implements SecurityIdentity {
    static final String NAME = "admin";
    /** What the routes of the application get instead. */
    static final AdminIdentity ANONYMOUS = new AdminIdentity("", Set.of());

    @Override
    public Principal getPrincipal() {
        return () -> name;
    }

    @Override
    public boolean isAnonymous() {
        return name.isEmpty();
    }

    @Override
    public Set<String> getRoles() {
        return roles;
    }

    @Override
    public boolean hasRole(String role) {
        return roles.contains(role);
    }

    @Override
    public Set<Permission> getPermissions() {
        return Set.of();
    }

    @Override
    public Uni<Boolean> checkPermission(Permission permission) {
        return Uni.createFrom().item(false);
    }

    @Override
    public <T extends Credential> @Nullable T getCredential(Class<T> type) {
        return null;
    }

    @Override
    public Set<Credential> getCredentials() {
        return Set.of();
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals")
    public <T> @Nullable T getAttribute(String name) {
        return null;
    }

    @Override
    public Map<String, Object> getAttributes() {
        return Map.of();
    }
}
