package io.quarkiverse.raftconfig.rest.access;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.properties.name.Embedding;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.model.Namespace;
import io.smallrye.mutiny.Uni;

/**
 * What the names of one request mean in the {@link Namespace} of an embedded store. A caller who may not read the own
 * properties of the embedding application, such as another team, reads the shared ones.
 */
public record NamespaceAccess(ApiCall call, ConfigClient client) {

    /** {@link Embedding#NONE} if the request has the names as they are stored. */
    public Embedding embedding() {
        Embedding embedding = client.validator().names().embedding();
        return embedding.application() == null || call.hasStoredNames() ? Embedding.NONE : embedding;
    }

    /** As {@link Caller#select}, with the own properties that the application reads below {@code prefix}. */
    public PropertySelection select(String prefix) {
        Caller caller = Caller.of(call);
        PropertySelection shared = caller.select(prefix);
        String own = prefix.isEmpty() ? null : embedding().own(prefix);
        if (own == null || !caller.rights().coverAll(Right.READ, own)) {
            return shared;
        }
        return new PropertySelection("", name -> shared.has(name) || name.startsWith(own),
                Set.of(PropertyOwners.SHARED, PropertyOwners.of(own)));
    }

    /** The stored name that {@code name} means at {@code revision}. */
    public String stored(String name, ClientVisibleState state, long revision) {
        return mayReadOwn(name) ? client.namespace(state).asOf(revision).stored(name) : name;
    }

    /** True for the stored names in whose place the application reads an own property at {@code revision}. */
    public Predicate<String> hidden(ClientVisibleState state, long revision) {
        if (embedding().application() == null) {
            return name -> false;
        }
        Namespace namespace = client.namespace(state).asOf(revision);
        return name -> namespace.isHidden(name) && mayReadOwn(name);
    }

    /**
     * The stored prefix that {@code prefix} means for a write that takes back the revisions after {@code after}, up to
     * {@code last}. Such a write has only one prefix, so this fails if these revisions have changed both layers.
     */
    public Uni<String> changedPrefix(String prefix, long after, long last, Duration timeout) {
        String own = prefix.isEmpty() ? null : embedding().own(prefix);
        if (own == null || !Caller.of(call).rights().coverAll(Right.READ, own)) {
            return Uni.createFrom().item(prefix);
        }
        return client.read(ReadOptions.LINEARIZABLE.withTimeout(timeout)).emitOn(call.memory().workers()).map(state -> {
            List<String> changed = Namespace.withBothLayers(client.validator().names(), state).newestFirst()
                    .dropWhile(it -> it.revision() > last).takeWhile(it -> it.revision() > after)
                    .flatMap(it -> it.changes().stream()).map(PropertyChange::name).toList();
            if (changed.stream().noneMatch(it -> it.startsWith(own))) {
                return prefix;
            } else if (changed.stream().noneMatch(it -> it.startsWith(prefix))) {
                return own;
            }
            throw Problem.conflict("Both shared properties and own ones have changed below this prefix. Leave the prefix out, "
                    + "or choose a longer one. To take back only the own ones, use the prefix " + own);
        });
    }

    private boolean mayReadOwn(String name) {
        String own = embedding().own(name);
        return own != null && Caller.of(call).mayRead(own);
    }
}
