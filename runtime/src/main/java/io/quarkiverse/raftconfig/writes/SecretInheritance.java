package io.quarkiverse.raftconfig.writes;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/**
 * Decides whether a secret with one profile makes the same name secret with another one. {@code %staging.stripe.key} does that
 * for {@code %orders.stripe.key}. {@code %billing.stripe.key} does not: otherwise one team could find the names of another
 * team, and hide its values. Only tokens and running builds show which profiles are applications. Thread-safe.
 */
final class SecretInheritance {
    private final PublishedState state;
    private final Collection<ApplicationBuild> builds;
    /** Null until they are needed: most writes have no name that is secret with another profile. */
    private volatile @Nullable List<TokenScope> scopes;

    /** @param builds that run, as far as this node knows them */
    SecretInheritance(PublishedState state, Collection<ApplicationBuild> builds) {
        this.state = state;
        this.builds = builds;
    }

    /**
     * Whether a secret with {@code profile} makes {@code name} secret. It does if {@code profile} is not an application, and
     * some application reads both profiles. An application that is down may be unknown, so it is also enough that the caller
     * may read the name of that secret.
     */
    boolean inherits(String name, String profile, Predicate<String> mayRead) {
        if (builds.stream().anyMatch(it -> it.application().equals(profile))
                || scopes().anyMatch(it -> it.application().equals(profile))) {
            return false;
        }
        String own = ParsedName.of(name).profile();
        boolean hasCommonReader = own != null && (builds.stream().anyMatch(it -> it.has(own) && it.has(profile))
                || scopes().anyMatch(it -> it.has(own) && it.has(profile)));
        return hasCommonReader || mayRead.test(ParsedName.withProfile(profile, ParsedName.of(name).withoutProfile()));
    }

    private Stream<TokenScope> scopes() {
        List<TokenScope> known = scopes;
        if (known == null) {
            known = StoredToken.in(state).stream().map(StoredToken::scope).toList();
            scopes = known;
        }
        return known.stream();
    }
}
