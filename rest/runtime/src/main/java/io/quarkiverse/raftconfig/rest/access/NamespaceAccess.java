package io.quarkiverse.raftconfig.rest.access;

import java.util.Set;
import java.util.function.Predicate;

import io.quarkiverse.raftconfig.properties.name.Embedding;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.Namespace;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;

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

    private boolean mayReadOwn(String name) {
        String own = embedding().own(name);
        return own != null && Caller.of(call).mayRead(own);
    }
}
