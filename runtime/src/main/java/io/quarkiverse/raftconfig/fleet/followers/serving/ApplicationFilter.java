package io.quarkiverse.raftconfig.fleet.followers.serving;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.StandaloneValues;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FollowerCommand;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.ScopeProjection;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.raft.Bytes;

/**
 * Filters the frames of a follower that has a token for one application. The follower receives nothing about other
 * applications, and can send nothing in their name. States need no filter, because it gets those of a {@link ScopeProjection}.
 * <p>
 * The node to which the holder is connected must do this: a frame that it passes on no longer shows its sender.
 */
final class ApplicationFilter {

    /** A trial whose coordinator was lost sends no last frame, and is forgotten after so many later ones. */
    private static final int TRIALS_MAX = 1_000;

    final StoredToken token;
    final ScopeProjection projection;
    private final TokenScope scope;
    private final SortedSet<Integer> keyIds;
    /** The running trials that have a property of the scope, the oldest first. */
    private final Set<Long> trials = new LinkedHashSet<>();

    /** What becomes of a frame of the holder. */
    sealed interface Result {
    }

    /** The node handles it like the frame of any follower. */
    record Passed(FeedFrame frame) implements Result {
    }

    /** The holder gets this answer, and nobody else sees its request. */
    record Refused(FeedFrame.Answer answer) implements Result {
    }

    record Ignored() implements Result {
    }

    /** The extension never sends such a frame, so the link is closed. */
    record Forged() implements Result {
    }

    /** @param keyIds as {@code TokenAuthority.keyIds} */
    ApplicationFilter(StoredToken token, ScopeProjection projection, List<Integer> keyIds) {
        this.token = token;
        this.projection = projection;
        this.scope = token.scope();
        this.keyIds = new TreeSet<>(keyIds);
    }

    /** The part of a trial that the holder gets; null if the trial has nothing for it. */
    FeedFrame.@Nullable Try down(FeedFrame.Try request) {
        FeedFrame.About about = request.about();
        List<String> names = about == null ? List.of() : about.names().stream().filter(projection::covers).toList();
        if (names.isEmpty() && !trials.contains(request.trial())) {
            return null;
        } else if (request.step() == FeedFrame.Step.OVER) {
            trials.remove(request.trial());
        } else {
            trials.add(request.trial());
        }
        if (trials.size() > TRIALS_MAX) {
            trials.remove(trials.iterator().next());
        }
        return new FeedFrame.Try(request.trial(), request.step(), request.revision(),
                request.leftOut().stream().filter(scope.application()::equals).toList(),
                request.one().stream().filter(this::isOwn).toList(),
                request.changes() == null ? null : triedChanges(request.changes(), request.revision()),
                // Without the result, which may quote other applications.
                about == null ? null
                        : new FeedFrame.About(names, about.by(), about.through(), about.leftMillis(), about.proposal(), "")
                                .accepting(about.accepted()));
    }

    private Bytes triedChanges(Bytes encoded, long revision) {
        Transaction all = (Transaction) CommandCodec.decode(encoded.toArray());
        List<Change> changes = all.changes().stream().filter(it -> projection.covers(it.name()))
                .map(it -> projection.forHolders(it, revision + 1)).toList();
        return Bytes.wrap(CommandCodec.encode(new Transaction("", null, null, changes)));
    }

    /** The same request, with only the values that the holder may read. Its secrets are encrypted for the holder. */
    FeedRequest.Check down(FeedRequest.Check request) {
        CheckRequest asked = request.checkRequest();
        return asked == null ? request
                : new FeedRequest.Check(request.build(), asked.withValuesOf(projection::covers).replacingSecretValues(
                        (name, value) -> !projection.covers(name) || scope.excludesSecret(name) ? null
                                : projection.forHolders(new Change(name, value, Expectation.none()), asked.revision() + 1)
                                        .value()));
    }

    Result up(FeedFrame frame) {
        return switch (frame) {
            case FeedFrame.Resume _ -> new Passed(frame);
            case FeedFrame.Report report -> passedIf(report.followers() == 1, report);
            case FeedFrame.Builds announced -> builds(announced);
            case FeedFrame.Pending pending ->
                passedIf(pending.outdated().byName().keySet().stream().allMatch(scope::covers), pending);
            case FeedFrame.Census census ->
                passedIf(census.builds().keySet().stream().allMatch(it -> isOwn(it) || it.equals(ApplicationBuild.UNKNOWN)),
                        census);
            case FeedFrame.Starts starts ->
                passedIf(starts.own() != null && isOwn(starts.own().build()) && starts.others().isEmpty(), starts);
            case FeedFrame.Tried tried ->
                trials.contains(tried.trial()) ? passedIf(isOfOneInstance(tried.tally()), tried) : new Ignored();
            case FeedFrame.Answer answer -> passedIf(isOwn(answer.response()), answer);
            case FeedFrame.Ask ask -> filterRequest(ask);
            default -> new Forged();
        };
    }

    private static Result passedIf(boolean isOwn, FeedFrame frame) {
        return isOwn ? new Passed(frame) : new Forged();
    }

    /** A build without profiles would be asked about all names. */
    private boolean isOwn(ApplicationBuild build) {
        return build.application().equals(scope.application()) && !build.profiles().isEmpty()
                && build.profiles().stream().allMatch(scope::has);
    }

    /** What stands for the holder until its application has started. */
    private FeedFrame.Builds starting() {
        return new FeedFrame.Builds(
                List.of(ApplicationBuild
                        .starting(Stream.concat(Stream.of(scope.application()), scope.profiles().stream()).toList())));
    }

    private Result builds(FeedFrame.Builds announced) {
        if (announced.builds().equals(List.of(ApplicationBuild.UNKNOWN))) {
            return new Passed(starting());
        }
        // The holder can read each secret that this node can.
        SortedMap<ApplicationBuild, BuildConstraints> buildConstraints = new TreeMap<>(announced.buildConstraints());
        buildConstraints
                .replaceAll((build, own) -> new BuildConstraints(own.held(), keyIds, own.used(), own.overrides(), own.login()));
        return passedIf(announced.builds().stream().allMatch(this::isOwn),
                new FeedFrame.Builds(announced.builds(), buildConstraints));
    }

    private boolean isOfOneInstance(TrialTally tally) {
        return LongStream.of(tally.open(), tally.fine(), tally.objected(), tally.lost(), tally.skipped(),
                tally.failingWithoutValues(), tally.evidence().instances(), tally.evidence().observing(),
                tally.evidence().conclusive()).allMatch(count -> count <= 1) && tally.asked() <= 1
                && Stream.concat(tally.readyBuilds().stream(), tally.uses().keySet().stream()).allMatch(this::isOwn)
                && tally.results().size() <= 1
                && tally.results().stream().allMatch(it -> it.application().equals(scope.application()));
    }

    private boolean isOwn(FeedResponse response) {
        return switch (response) {
            case FeedResponse.Checked checked -> {
                StandaloneValues file = checked.standalone();
                yield checked.checkResult().propertyResults().keySet().stream().allMatch(scope::covers)
                        && checked.checkResult().logins().stream().allMatch(scope::covers)
                        && (file == null || file.stored().values().stream().allMatch(scope::covers));
            }
            case FeedResponse.Present(var instances) -> instances.stream().allMatch(it -> isOwn(it.build()));
            case FeedResponse.Awaited awaited ->
                awaited.stale().stream().allMatch(it -> it.application().equals(scope.application()));
            case FeedResponse.Written _,FeedResponse.ReadAt _,FeedResponse.Failed _ -> true;
        };
    }

    private Result filterRequest(FeedFrame.Ask ask) {
        return switch (ask.request()) {
            case FeedRequest.Write write -> command(ask, write.command(),
                    own -> new FeedRequest.Write(write.cluster(), own, write.isCopy(), write.isRehearsed(),
                            write.checkedRevision()));
            case FeedRequest.Read read -> read.command() == null ? new Passed(ask)
                    : command(ask, read.command(), own -> new FeedRequest.Read(own, read.isRehearsed()));
            case FeedRequest.Await _ -> new Passed(ask);
            case FeedRequest.Check _,FeedRequest.RollCall _ -> new Forged();
        };
    }

    private Result command(FeedFrame.Ask ask, Bytes encoded, Function<Bytes, FeedRequest> request) {
        StampedCommand write = decoded(encoded);
        String problem = write == null ? "this node can't read the write" : problem(write);
        if (write == null || problem != null) {
            return new Refused(
                    new FeedFrame.Answer(ask.id(),
                            new FeedResponse.Failed(FeedResponse.FailureCause.REFUSED, String.valueOf(problem))));
        }
        StampedCommand named = write.named(scope.application() + FeedRequest.Write.NAME_END + write.by());
        return new Passed(
                new FeedFrame.Ask(ask.id(), ask.timeoutMillis(), request.apply(Bytes.wrap(CommandCodec.encode(named)))));
    }

    private static @Nullable StampedCommand decoded(Bytes encoded) {
        try {
            return FollowerCommand.decode(encoded.toArray()) instanceof StampedCommand write ? write : null;
        } catch (MalformedStateException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Why the holder may not send it; null if it may. A compare counts too, because it could guess values. */
    private @Nullable String problem(StampedCommand command) {
        String key = command.idempotencyKey();
        return switch (command) {
            case SessionCommand sessionCommand -> problem(sessionCommand.write());
            case StampedCommand _ when key != null && !scope.ownsKey(key) ->
                "the idempotency key is not one of the application " + scope.application();
            case Rollback rollback ->
                rollback.prefix().startsWith(scope.prefix()) ? null : onlyOwnNames("this rollback also covers other names");
            case Transaction transaction -> problemOfNames(transaction);
        };
    }

    private @Nullable String problemOfNames(Transaction transaction) {
        return Stream.concat(transaction.compares().stream().map(Compare::name),
                Stream.concat(transaction.changes().stream(), transaction.otherwise().stream()).map(Change::name))
                .filter(name -> !scope.owns(name)).findFirst()
                .map(name -> onlyOwnNames("this write has " + PropertyName.printable(Plans.nameOf(name)))).orElse(null);
    }

    private String onlyOwnNames(String but) {
        return "a token of " + scope.application() + " only allows names that begin with " + scope.prefix() + ", and " + but
                + ". Send it to a member";
    }
}
