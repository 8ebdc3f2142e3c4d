package io.quarkiverse.raftconfig.writes.steps;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ContextArguments;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.call.Deadline;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.rules.RehearsalRule;
import io.quarkiverse.raftconfig.writes.rules.Rehearser;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/**
 * Lets one instance connect to its database with a new login, just before the write is sent. A database locks a user after a
 * few failed attempts, so nothing here is repeated (docs/design/checks.md). Thread-safe.
 */
final class LoginTrial {

    /** How long a retry with the same idempotency key gets the result of the first attempt. */
    private static final Duration REMEMBERED = Duration.ofMinutes(1);

    private final RetryingNodeClient nodeClient;
    private final WriteValidator validator;
    private final Map<Retry, Attempt> attempts = new ConcurrentHashMap<>();

    /** A rejected write does not use up its key, so the key may return with a corrected password. */
    private record Retry(String key, int changesHash) {
    }

    private record Attempt(CompletableFuture<List<CodedViolation>> problems, Deadline forgottenAt) {
    }

    /** @param names the written names of its logins */
    private record Reader(ApplicationBuild build, List<String> names, boolean isOnThisNode) {
    }

    LoginTrial(RetryingNodeClient nodeClient, WriteValidator validator) {
        this.nodeClient = nodeClient;
        this.validator = validator;
    }

    /** Rejects the write if a database refuses its new login. */
    CompletableFuture<CheckedWrite> tryLogins(CheckedWrite checked) {
        return tryLogins(checked, checked.write().transaction().idempotencyKey());
    }

    /** @param key the same for each retry of the write; null if a retry can't be recognized */
    CompletableFuture<CheckedWrite> tryLogins(CheckedWrite checked, @Nullable String key) {
        List<Reader> readers = readers(checked);
        if (readers.isEmpty()) {
            return CompletableFuture.completedFuture(checked);
        }
        List<CodedViolation> ofEarlierAttempt = checked.call().notRehearsed();
        CompletableFuture<List<CodedViolation>> problems = ofEarlierAttempt != null
                ? CompletableFuture.completedFuture(ofEarlierAttempt)
                : once(key, checked.write(), () -> tryAll(readers, checked));
        return problems.thenApplyAsync(found -> conclude(checked, found), checked.call().others());
    }

    /** For a write that a follower has sent before: the first member may have tried its login. */
    CheckedWrite skipForCopy(CheckedWrite checked) {
        return conclude(checked,
                readers(checked).stream().map(it -> notTried(it, "the write was sent again after a lost connection")).toList());
    }

    /** One application for each login. A follower leaves that to the member, which also asks the follower's application. */
    private List<Reader> readers(CheckedWrite checked) {
        Write write = checked.write();
        if (write.isOnlyChecked() || nodeClient.node().isFollower() || !RehearsalRule.appliesTo(write)) {
            return List.of();
        }
        List<Reader> all = new ArrayList<>();
        Rehearser own = validator.values().rehearsers().logins();
        if (new RehearsalRule(validator.values()).readsAny(own, write)) {
            all.add(new Reader(nodeClient.fleet().knownApplications().ownBuild(), own.namesReadAmong(write.changes()).stream()
                    .filter(it -> !validator.values().isOfAnotherApplication(it)).toList(), true));
        }
        var byBuild = checked.checkResults().byBuild();
        if (byBuild != null) {
            byBuild.forEach((build, checkResult) -> {
                if (!checkResult.logins().isEmpty()) {
                    all.add(new Reader(build, checkResult.logins(), false));
                }
            });
        }
        if (all.isEmpty() || RehearsalRule.changesMade(write, checked.context()).isEmpty()) {
            return List.of();
        }
        Set<String> covered = new HashSet<>();
        return all.stream().filter(it -> covered.addAll(it.names)).toList();
    }

    private synchronized CompletableFuture<List<CodedViolation>> once(@Nullable String key, Write write,
            Supplier<CompletableFuture<List<CodedViolation>>> attempt) {
        attempts.values().removeIf(it -> it.forgottenAt.isOver());
        return key == null ? attempt.get()
                : attempts.computeIfAbsent(new Retry(key, write.changes().hashCode()),
                        _ -> new Attempt(attempt.get(), Deadline.after(REMEMBERED, nodeClient.node().clock()))).problems;
    }

    /** One after the other, and none after a refusal. */
    private CompletableFuture<List<CodedViolation>> tryAll(List<Reader> readers, CheckedWrite checked) {
        long timeoutMillis = Math.max(1, checked.call().deadline().leftMillis() / 2 / readers.size());
        CompletableFuture<List<CodedViolation>> problems = CompletableFuture.completedFuture(List.of());
        for (Reader reader : readers) {
            problems = problems.thenComposeAsync(earlier -> earlier.stream().anyMatch(LoginTrial::isRefusal)
                    ? CompletableFuture.completedFuture(earlier)
                    : ask(reader, checked.write(), checked.context(), timeoutMillis)
                            .thenApply(found -> Stream.concat(earlier.stream(), found.stream()).toList()),
                    checked.call().others());
        }
        return problems;
    }

    private CompletableFuture<List<CodedViolation>> ask(Reader reader, Write write, WriteContext context, long timeoutMillis) {
        if (reader.isOnThisNode) {
            List<Change> changes = RehearsalRule.changesMade(write, context);
            return CompletableFuture.completedFuture(of(reader, validator.values().rehearsers().logins().rehearse(changes,
                    context.decrypted().after(List.of()), Set.of(), timeoutMillis).problems()));
        }
        CheckRequest request = CheckRequests.ofLogin(write, context, context.secrets(write)::isSecret);
        return nodeClient.fleet().knownApplications().askOnce(reader.build, request, timeoutMillis).toCompletableFuture()
                .thenApply(response -> response instanceof FeedResponse.Checked checked && checked.checkResult().isComplete()
                        ? of(reader, checked.problems())
                        : List.of(notTried(reader, "the application has not answered in time")));
    }

    /** An application may be faulty, so only the names that it has claimed are shown. No refusal is left out. */
    private static List<CodedViolation> of(Reader reader, List<CodedViolation> problems) {
        return problems.stream().sorted(Comparator.comparing(it -> !isRefusal(it))).limit(reader.names.size())
                .map(it -> it.reason().with(ContextArguments.APPLICATION, PropertyName.printable(reader.build.application()))
                        .at(PropertyName.printable(reader.names.contains(it.name()) ? it.name() : reader.names.getFirst())))
                .toList();
    }

    private static CodedViolation notTried(Reader reader, String why) {
        return of(reader, List.of(ReasonCode.NOT_REHEARSED.of(why).at(reader.names.getFirst()))).getFirst();
    }

    private static boolean isRefusal(CodedViolation problem) {
        return problem.reason().is(ReasonCode.LOGIN_REFUSED);
    }

    private static CheckedWrite conclude(CheckedWrite checked, List<CodedViolation> problems) {
        if (problems.stream().anyMatch(LoginTrial::isRefusal)) {
            // A follower may be compromised, so it does not learn what the application connects to.
            boolean hidesDetails = checked.write().origin() == Write.Origin.FOLLOWER;
            throw RejectedWrite.refused(problems.stream().filter(LoginTrial::isRefusal)
                    .map(it -> hidesDetails ? ReasonCode.LOGIN_REFUSED.of("a database refuses").at(it.name()) : it).toList());
        } else if (checked.call().notRehearsed() == null) {
            problems.forEach(it -> RaftConfigLog.LOG.loginNotTried(it.sentence()));
        }
        List<String> applications = problems.stream()
                .map(it -> String.valueOf(it.reason().arguments().get(ContextArguments.APPLICATION))).toList();
        return checked.with(checked.call().afterLoginTrial(problems))
                .with(checked.checkResults().alsoPartlyChecked(applications));
    }
}
