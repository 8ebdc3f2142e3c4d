package io.quarkiverse.raftconfig.writes;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.fleet.followers.TokenAuthority;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.Deadline;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.model.Write;

/**
 * Creates and withdraws the tokens of applications. No property changes, so this is not a {@link Write}. The caller checks the
 * {@link TokenRules} first.
 */
public record TokenWriter(RetryingNodeClient nodeClient) {

    /** @param text for the setting {@code follow-token}. The store does not keep it */
    public record Created(String text, StoredToken token) {

        /** Without the text. */
        @Override
        public String toString() {
            return token.toString();
        }
    }

    /**
     * Fails with a {@link RejectedWrite} if this node can't have such tokens.
     *
     * @param isByAdmin then the token reads shared secrets, and the number of tokens has no limit
     */
    public CompletableFuture<Created> create(String application, List<String> profiles, boolean isByAdmin, String by,
            @Nullable String comment,
            Duration timeout) {
        TokenAuthority authority = nodeClient.fleet().followers().tokens();
        if (authority == null) {
            throw RejectedWrite
                    .conflict("A token needs quarkus.raft-config.peer.secret and quarkus.raft-config.followers.port. "
                            + "Set both on all members");
        }
        Deadline deadline = nodeClient.deadline(timeout);
        Executor others = nodeClient.thread().others();
        return CompletableFuture.supplyAsync(() -> authority.issue(application, profiles, isByAdmin), others)
                .thenComposeAsync(issued -> {
                    Transaction grant = new Transaction(by, comment, null,
                            List.of(StoredToken.granting(issued.key(), issued.scope())));
                    return (isByAdmin ? propose(grant, deadline) : proposeIfRoom(grant, issued.scope(), deadline))
                            .thenApply(outcome -> {
                                Property stored = ((Outcome.Applied) outcome).results().getFirst().property();
                                return new Created(issued.text(), StoredToken.of(Objects.requireNonNull(stored)));
                            });
                }, others);
    }

    /**
     * Fails with a {@link RejectedWrite} if the application has no token with this id.
     *
     * @return the revision that has withdrawn it
     */
    public CompletableFuture<Long> withdraw(String application, String id, String by, Duration timeout) {
        Deadline deadline = nodeClient.deadline(timeout);
        Supplier<RejectedWrite> notFound = () -> RejectedWrite.of(RejectedWrite.Reason.NOT_FOUND,
                ReasonCode.NO_SUCH_TOKEN.of(application, id));
        return nodeClient.reading(ReadOptions.LINEARIZABLE, deadline).thenComposeAsync(state -> {
            StoredToken token = StoredToken.in(state).stream()
                    .filter(it -> it.id().equals(id) && it.scope().application().equals(application))
                    .findFirst().orElseThrow(notFound);
            return propose(new Transaction(by, null, null, List.of(token.withdrawal())), deadline);
        }, nodeClient.thread().others()).thenApply(outcome -> {
            if (outcome instanceof Outcome.Applied applied) {
                return applied.revision();
            }
            throw notFound.get();
        });
    }

    /** The command expects the tokens that were counted, so parallel requests can't exceed the limit together. */
    private CompletableFuture<Outcome> proposeIfRoom(Transaction grant, TokenScope scope, Deadline deadline) {
        return nodeClient.reading(ReadOptions.LINEARIZABLE, deadline).thenComposeAsync(state -> {
            TokenRules.requireRoomAmong(StoredToken.in(state), scope.application());
            return propose(grant.expecting(state.revision()).withExpectedPrefix(scope.prefix()), deadline);
        }, nodeClient.thread().others()).thenCompose(outcome -> outcome instanceof Outcome.Mismatch
                ? proposeIfRoom(grant, scope, deadline)
                : CompletableFuture.completedFuture(outcome));
    }

    private CompletableFuture<Outcome> propose(Transaction transaction, Deadline deadline) {
        return nodeClient.proposingOnce(transaction, deadline);
    }
}
