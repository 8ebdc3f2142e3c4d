package io.quarkiverse.raftconfig.fleet.followers.serving;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.TokenAuthority;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.ScopeProjection;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/**
 * Keeps one {@link ScopeProjection} for each token scope that is in use on this node, so that followers with the same scope
 * share it. Not thread-safe.
 */
final class ProjectionCache {

    final @Nullable TokenAuthority authority;
    /** By the text of the scope. */
    private final SortedMap<String, ScopeProjection> byScope = new TreeMap<>();

    /** @param authority null if this node serves no holders */
    ProjectionCache(@Nullable TokenAuthority authority) {
        this.authority = authority;
    }

    /** For a new link of a holder; null if this node lacks a key that the holder needs. */
    @Nullable
    ApplicationFilter filterFor(StoredToken token, PublishedState state) {
        TokenScope scope = token.scope();
        ScopeProjection.Secrets secrets = authority == null ? null : authority.secretsOf(scope);
        if (authority == null || secrets == null) {
            return null;
        }
        ScopeProjection projection = byScope.computeIfAbsent(scope.text(), text -> new ScopeProjection(scope, secrets, state));
        if (!projection.unreadable().isEmpty()) {
            authority.lacksKeyFor(scope, projection.unreadable().first());
            return null;
        }
        return new ApplicationFilter(token, projection, authority.keyIds());
    }

    void update(PublishedState state) {
        byScope.values().forEach(projection -> projection.update(state));
    }

    /** Drops the projections that none of these filters uses. */
    void keepFor(Stream<ApplicationFilter> filters) {
        if (!byScope.isEmpty()) {
            byScope.values().retainAll(filters.map(filter -> filter.projection).collect(Collectors.toSet()));
        }
    }
}
