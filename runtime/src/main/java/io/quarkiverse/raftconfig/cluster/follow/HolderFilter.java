package io.quarkiverse.raftconfig.cluster.follow;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Caveats;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.InSession;
import io.quarkiverse.raftconfig.properties.state.MalformedStateException;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.Projection;
import io.quarkiverse.raftconfig.properties.state.Rollback;
import io.quarkiverse.raftconfig.properties.state.Scope;
import io.quarkiverse.raftconfig.properties.state.StampedCommand;
import io.quarkiverse.raftconfig.properties.state.Token;
import io.quarkiverse.raftconfig.properties.state.Transaction;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.Transaction.Compare;
import io.quarkiverse.raftconfig.raft.Bytes;

/**
 * Stands between a node and one holder of a token for one application. Nothing of another application goes down, and nothing
 * in the name of another one comes up. States need no filter, because the holder gets those of a {@link Projection}.
 * <p>
 * The node to which the holder is connected must do this: a frame that it passes on no longer shows its sender.
 */
final class HolderFilter {

    final Token token;
    final Projection projection;
    private final Scope scope;
    private final SortedSet<Integer> keyIds;
    /** The last trial that has a property of the scope; null for none. */
    private @Nullable Long trial;

    /** What becomes of a frame of the holder. */
    sealed interface Result {
    }

    /** The node handles it like the frame of any follower. */
    record Passed(Frame frame) implements Result {
    }

    /** The holder gets this answer, and nobody else sees its question. */
    record Refused(Frame.Answer answer) implements Result {
    }

    record Ignored() implements Result {
    }

    /** The extension never sends such a frame, so the link is closed. */
    record Forged() implements Result {
    }

    /** @param keyIds as {@link TokenAuthority#keyIds} */
    HolderFilter(Token token, Projection projection, List<Integer> keyIds) {
        this.token = token;
        this.projection = projection;
        this.scope = token.scope();
        this.keyIds = new TreeSet<>(keyIds);
    }

    /** The part of a trial that the holder gets; null if the trial has nothing for it. */
    Frame.@Nullable Try down(Frame.Try request) {
        Frame.About about = request.about();
        List<String> names = about == null ? List.of() : about.names().stream().filter(scope::covers).toList();
        if (names.isEmpty() && (trial == null || trial != request.trial())) {
            return null;
        } else if (request.step() != Frame.Step.OVER) {
            // A trial that could not begin ends while another one runs.
            trial = request.trial();
        }
        return new Frame.Try(request.trial(), request.step(), request.revision(),
                request.leftOut().stream().filter(scope.application()::equals).toList(),
                request.one().stream().filter(this::isOwn).toList(),
                request.changes() == null ? null : triedChanges(request.changes(), request.revision()),
                // Without the result, which may quote other applications.
                about == null ? null
                        : new Frame.About(names, about.by(), about.through(), about.leftMillis(), about.proposal(), ""));
    }

    private Bytes triedChanges(Bytes encoded, long revision) {
        Transaction all = (Transaction) CommandCodec.decode(encoded.toArray());
        List<Change> changes = all.changes().stream().filter(it -> scope.covers(it.name()))
                .map(it -> projection.forHolders(it, revision + 1)).toList();
        return Bytes.wrap(CommandCodec.encode(new Transaction("", null, null, changes)));
    }

    Result up(Frame frame) {
        if (frame instanceof Frame.Resume) {
            return new Passed(frame);
        } else if (frame instanceof Frame.Report report) {
            return passedIf(report.followers() == 1, report);
        } else if (frame instanceof Frame.Builds announced) {
            return builds(announced);
        } else if (frame instanceof Frame.Pending pending) {
            return passedIf(pending.outdated().byName().keySet().stream().allMatch(scope::covers), pending);
        } else if (frame instanceof Frame.Census census) {
            return passedIf(census.builds().keySet().stream().allMatch(it -> isOwn(it) || it.equals(Build.UNKNOWN)), census);
        } else if (frame instanceof Frame.Tried tried) {
            return trial == null || trial != tried.trial() ? new Ignored() : passedIf(isOfOneInstance(tried.tally()), tried);
        } else if (frame instanceof Frame.Answer answer) {
            return passedIf(isOwn(answer.reply()), answer);
        } else if (frame instanceof Frame.Ask ask) {
            return question(ask);
        }
        return new Forged();
    }

    private static Result passedIf(boolean isOwn, Frame frame) {
        return isOwn ? new Passed(frame) : new Forged();
    }

    /** A build without profiles would be asked about all names. */
    private boolean isOwn(Build build) {
        return build.application().equals(scope.application()) && !build.profiles().isEmpty()
                && build.profiles().stream().allMatch(scope::has);
    }

    /** What stands for the holder until its application has started. */
    Frame.Builds starting() {
        return new Frame.Builds(
                List.of(Build.starting(Stream.concat(Stream.of(scope.application()), scope.profiles().stream()).toList())));
    }

    private Result builds(Frame.Builds announced) {
        if (announced.builds().equals(List.of(Build.UNKNOWN))) {
            return new Passed(starting());
        }
        // The holder can read each secret that this node can.
        SortedMap<Build, Caveats> caveats = new TreeMap<>(announced.caveats());
        caveats.replaceAll((build, own) -> new Caveats(own.held(), keyIds));
        return passedIf(announced.builds().stream().allMatch(this::isOwn), new Frame.Builds(announced.builds(), caveats));
    }

    private boolean isOfOneInstance(Tally tally) {
        return LongStream.of(tally.open(), tally.fine(), tally.objected(), tally.lost(), tally.skipped(),
                tally.failingWithoutValues()).allMatch(count -> count <= 1) && tally.asked() <= 1
                && Stream.concat(tally.readyBuilds().stream(), tally.uses().keySet().stream()).allMatch(this::isOwn)
                && tally.results().size() <= 1
                && tally.results().stream().allMatch(it -> it.application().equals(scope.application()));
    }

    private boolean isOwn(Reply reply) {
        if (reply instanceof Reply.Checked checked) {
            return checked.verdict().findings().keySet().stream().allMatch(scope::covers);
        }
        return !(reply instanceof Reply.Awaited awaited)
                || awaited.stuck().stream().allMatch(it -> it.application().equals(scope.application()));
    }

    private Result question(Frame.Ask ask) {
        if (ask.question() instanceof Question.Write write) {
            return command(ask, write.command(), own -> new Question.Write(write.cluster(), own, write.isCopy()));
        } else if (ask.question() instanceof Question.Read read && read.command() != null) {
            return command(ask, read.command(), Question.Read::new);
        }
        return passedIf(!(ask.question() instanceof Question.Check), ask);
    }

    private Result command(Frame.Ask ask, Bytes encoded, Function<Bytes, Question> question) {
        StampedCommand write = decoded(encoded);
        String problem = write == null ? "this node can't read the write" : problem(write);
        if (write == null || problem != null) {
            return new Refused(
                    new Frame.Answer(ask.id(), new Reply.Failed(Reply.QuestionFailure.REFUSED, String.valueOf(problem))));
        }
        StampedCommand named = write.named(scope.application() + Question.Write.NAME_END + write.by());
        return new Passed(new Frame.Ask(ask.id(), ask.timeoutMillis(), question.apply(Bytes.wrap(CommandCodec.encode(named)))));
    }

    private static @Nullable StampedCommand decoded(Bytes encoded) {
        try {
            return CommandCodec.decode(encoded.toArray()) instanceof StampedCommand write ? write : null;
        } catch (MalformedStateException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Why the holder may not send it; null if it may. A compare counts too, because it could guess values. */
    private @Nullable String problem(StampedCommand command) {
        String key = command.idempotencyKey();
        if (command instanceof InSession inSession) {
            return problem(inSession.write());
        } else if (key != null && !scope.ownsKey(key)) {
            return "the idempotency key is not one of the application " + scope.application();
        } else if (command instanceof Rollback rollback) {
            return rollback.prefix().startsWith(scope.prefix()) ? null : onlyOwnNames("this rollback also covers other names");
        }
        Transaction transaction = (Transaction) command;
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
