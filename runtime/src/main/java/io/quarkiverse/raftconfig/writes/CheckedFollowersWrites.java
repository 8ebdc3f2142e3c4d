package io.quarkiverse.raftconfig.writes;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.RequestFailedException;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FollowerCommand;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerWritePolicy;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.kinds.ChangeWrite;
import io.quarkiverse.raftconfig.writes.kinds.FollowerUndoWrite;
import io.quarkiverse.raftconfig.writes.kinds.FormReplacement;
import io.quarkiverse.raftconfig.writes.kinds.RollbackWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.steps.FollowerWriteRecheck;
import io.quarkiverse.raftconfig.writes.steps.Writer;

/**
 * Checks the writes of followers on a member. A follower is another application, which may be faulty or compromised: it
 * writes only below the allowed prefixes, and no secrets, because it may lack the key that protects them. Then
 * {@link FollowerWriteRecheck} checks the rules of a write.
 * <p>
 * An idempotency key stays as it is: the retry of a write may take another way to the members, and must be recognized.
 *
 * @param prefixes as in {@link ParsedName#isBelow}
 * @param writer of this member
 * @param state of this member
 */
public record CheckedFollowersWrites(List<String> prefixes, Supplier<Writer> writer, Supplier<PublishedState> state)
        implements
            FollowerWritePolicy {

    private static final String ANYONE = "follower";

    @Override
    public CompletionStage<Accepted> accepted(@Nullable String follower, byte[] sent, Purpose purpose, boolean isRehearsed,
            long checkedRevision, long timeoutMillis) {
        return CompletableFuture.completedFuture(sent).thenCompose(bytes -> {
            Command command = FollowerCommand.decode(bytes);
            StampedCommand inner = command instanceof SessionCommand sessionCommand ? sessionCommand.write()
                    : command instanceof StampedCommand stamped && stamped.idempotencyKey() != null ? stamped : null;
            if (inner == null || !inner.expectedPrefix().isEmpty()) {
                throw RejectedWrite.byMember("followers can only send single writes that can be repeated");
            }
            StampedCommand named = named(follower, inner).causedBy(FollowerCauses.accepted(inner, purpose == Purpose.DRY_RUN,
                    state.get().visible(), writer.get().localContext().forms()));
            Command accepted = command instanceof SessionCommand sessionCommand
                    ? new SessionCommand(sessionCommand.session(), sessionCommand.serial(), sessionCommand.begunAfter(), named)
                    : named;
            // A follower of the previous release does not replace other forms, and its dry runs name no cause.
            boolean replacesForms = purpose == Purpose.DRY_RUN ? inner.stamp().cause() != null
                    : checkedRevision != FeedRequest.Write.NOT_CHECKED;
            boolean goesBack = inner.cause().kind() == Cause.Kind.UNDO || inner.cause().kind() == Cause.Kind.ROLLBACK;
            Write write = permitted(named, Duration.ofMillis(timeoutMillis))
                    .with(Write.Option.DRY_RUN, purpose == Purpose.DRY_RUN)
                    .with(Write.Option.REHEARSED_FOR_FOLLOWER, isRehearsed)
                    .with(Write.Option.COMPLETED_BY_FOLLOWER, replacesForms && !goesBack);
            CheckInputs otherForms = checkedRevision == FeedRequest.Write.NOT_CHECKED ? CheckInputs.NONE
                    : FormReplacement.inputs(write, named, writer.get().localContext().forms()).at(checkedRevision);
            return writer.get().recheck().check(write, (StampedCommand) accepted, otherForms, purpose == Purpose.COPY)
                    .thenApply(checkResults -> new Accepted(accepted, checkResults, otherForms.and(checkResults.inputs())));
        }).exceptionally(failure -> {
            Throwable cause = RequestFailedException.unwrapped(failure);
            throw cause instanceof MalformedStateException || cause instanceof IllegalArgumentException
                    ? RejectedWrite.byMember("this member can't read the write")
                    : new CompletionException(cause);
        });
    }

    /** A follower names itself in its writes, and others may pass them on. */
    private static StampedCommand named(@Nullable String follower, StampedCommand write) {
        String by = write.by().indexOf(FeedRequest.Write.NAME_END) >= 0 ? write.by()
                : (follower == null ? ANYONE : follower) + FeedRequest.Write.NAME_END + write.by();
        return write.named(CallerName.of(by)).stamped(Transaction.Stamp.NONE);
    }

    /** What the follower's caller has meant, if the follower may write it. */
    private Write permitted(StampedCommand command, Duration timeout) {
        if (command instanceof Transaction transaction) {
            // The limits come first, because the other checks take longer for each name and value.
            writer.get().validator()
                    .checkSizesOfTransaction(Write.of(Write.Origin.FOLLOWER, ChangeWrite.KIND, transaction, timeout));
            Stream.concat(transaction.changes().stream(), transaction.otherwise().stream())
                    .forEach(it -> require(it.name(), command));
            transaction.compares().forEach(it -> require(it.name(), command));
            // A value that begins later is checked as one that begins now, unless the write has a value for now too.
            Set<String> now = transaction.changes().stream().map(Change::name).collect(Collectors.toSet());
            List<Change> meant = transaction.changes().stream()
                    .map(it -> now.contains(Plans.nameOf(it.name())) ? it : Plans.beginningNow(it)).toList();
            // A follower of the previous release also guesses an undo for a change that only expects a revision.
            boolean isUndo = command.cause().kind() == Cause.Kind.UNDO
                    && (command.cause().takesBackOnPurpose() || !transaction.compares().isEmpty());
            Write write = Write.decoded(Write.Origin.FOLLOWER, isUndo ? FollowerUndoWrite.KIND : ChangeWrite.KIND,
                    transaction.with(meant, transaction.otherwise()), timeout);
            SecretClassifier secrets = writer.get().localContext().classifier();
            Stream.concat(transaction.changes().stream(), transaction.otherwise().stream())
                    .forEach(it -> requireNoSecret(RecordKind.meant(it), secrets));
            if (!isUndo) {
                requireNoLostEntry(write);
            }
            return write;
        } else if (command instanceof Rollback rollback) {
            RollbackWrite kind = new RollbackWrite(rollback.toRevision(), rollback.prefix());
            require(rollback.prefix(), command);
            // The follower has just made a linearizable read for it.
            Write write = Write.of(Write.Origin.FOLLOWER, kind,
                    new Transaction(rollback.by(), rollback.comment(), null, List.of()).causedBy(rollback.cause()), timeout)
                    .with(Write.Option.AFTER_READ);
            PublishedState now = state.get();
            if (rollback.toRevision() <= now.revision()) {
                now.narrowedTo(rollback.prefix()).diff(now.revision(), rollback.toRevision(), rollback.prefix())
                        .forEach(it -> require(it.name(), command));
                if (kind.needsTransaction(now)) {
                    throw RejectedWrite.byMember("the rollback concerns proposals or planned secrets. Send it to a member");
                } else if (kind.bringsBackClearText(write, writer.get().localContext())) {
                    throw RejectedWrite
                            .byMember("the rollback gives a secret a value that is not encrypted yet. Send it to a member");
                }
            }
            return write;
        }
        throw RejectedWrite.byMember("followers can't send this kind of write");
    }

    /** A follower that replaces or restores a map does not know who else reads its entries. */
    private void requireNoLostEntry(Write write) {
        WriteContext context = writer.get().localContext();
        Set<String> names = write.changes().stream().map(Change::name).collect(Collectors.toSet());
        for (Change change : write.changes()) {
            if (change.value() == null && context.stored().find(change.name()) != null
                    && context.forms().isReadAlone(change.name(), names::contains)) {
                throw RejectedWrite.byMember("the write removes " + PropertyName.printable(change.name())
                        + ", which another application may read. Send it to a member");
            }
        }
    }

    /** The author of a write with the token of an application begins with that application. */
    private static boolean isOfAuthor(String name, StampedCommand command) {
        String application = ParsedName.of(name).profile();
        return application != null && command.by().startsWith(application + FeedRequest.Write.NAME_END);
    }

    private static void requireNoSecret(Change change, SecretClassifier secrets) {
        if (change.value() != null && secrets.isSecret(change.name(), change.value())) {
            throw RejectedWrite.byMember(PropertyName.printable(change.name())
                    + " is secret, and followers can't write secrets. Write it through a member");
        }
    }

    private void require(String stored, StampedCommand command) {
        // A plan counts as the property that it changes.
        String name = Plans.nameOf(stored);
        String shown = PropertyName.printable(RecordKind.propertyOf(stored));
        NameRules names = writer.get().validator().names();
        if (!names.isCovered(name, it -> prefixes.stream().anyMatch(prefix -> ParsedName.isBelow(prefix, it)))) {
            // The holder of a token gets here only with its own names, and must not learn those of others.
            String profile = ParsedName.of(name).profile();
            List<String> allowed = prefixes.stream()
                    .filter(it -> profile == null || profile.equals(ParsedName.of(it).profile()))
                    .toList();
            throw RejectedWrite.byMember("followers may not write " + shown + ". Allowed prefixes"
                    + (profile == null ? "" : " with this profile") + ": "
                    + (allowed.isEmpty() ? "none" : String.join(", ", allowed))
                    + " (quarkus.raft-config.followers.write of the members)");
        } else if (names.isRestrictedHere(name) || (names.isForAdministrators(name) && !isOfAuthor(name, command))) {
            throw RejectedWrite
                    .byMember("followers can't change log levels, or other properties that need an administrator, such as "
                            + shown + ". Change it through a member");
        }
    }
}
