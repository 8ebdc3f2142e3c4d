package io.quarkiverse.raftconfig.cluster.follow;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.state.Projection;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.Scope;
import io.quarkiverse.raftconfig.properties.state.Token;

/** One {@link Projection} for each scope whose holders follow this node. Not thread-safe. */
final class Projections {

    final @Nullable TokenAuthority authority;
    /** By the text of the scope. */
    private final SortedMap<String, Projection> byScope = new TreeMap<>();

    /** @param authority null if this node serves no holders */
    Projections(@Nullable TokenAuthority authority) {
        this.authority = authority;
    }

    /** For a new link of a holder; null if this node lacks a key that the holder needs. */
    @Nullable
    HolderFilter filterFor(Token token, PublishedState state) {
        Scope scope = token.scope();
        Projection.Secrets secrets = authority == null ? null : authority.secretsOf(scope);
        if (authority == null || secrets == null) {
            return null;
        }
        Projection projection = byScope.computeIfAbsent(scope.text(), text -> new Projection(scope, secrets, state));
        if (!projection.unreadable().isEmpty()) {
            authority.lacksKeyFor(scope, projection.unreadable().first());
            return null;
        }
        return new HolderFilter(token, projection, authority.keyIds());
    }

    void update(PublishedState state) {
        byScope.values().forEach(projection -> projection.update(state));
    }

    /** Drops the projections that none of these filters uses. */
    void keepFor(Stream<HolderFilter> filters) {
        if (!byScope.isEmpty()) {
            byScope.values().retainAll(filters.map(filter -> filter.projection).collect(Collectors.toSet()));
        }
    }
}
