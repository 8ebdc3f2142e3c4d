package io.quarkiverse.raftconfig.writes.client;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.Comparison;
import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.FailureCode;
import io.quarkiverse.raftconfig.NotFollowed;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.TrialObjection;
import io.quarkiverse.raftconfig.UndoResult;
import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.WriteResult;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.kinds.CancelPlanWrite;
import io.quarkiverse.raftconfig.writes.kinds.ChangeWrite;
import io.quarkiverse.raftconfig.writes.kinds.RollbackWrite;
import io.quarkiverse.raftconfig.writes.kinds.UndoWrite;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.TrialBeforeWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteKind;
import io.quarkiverse.raftconfig.writes.model.WriteRule;
import io.quarkiverse.raftconfig.writes.model.WriteRule.Choice;
import io.quarkiverse.raftconfig.writes.model.WriteSchedule;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;

/**
 * {@link ReactiveConfigStore} on this node.
 *
 * @param trials gives a write its trial; null for none
 * @param acceptsBroken whether its writes are not rehearsed
 */
public record UniConfigStore(ConfigClient client,
        Function<WriteOptions, @Nullable TrialBeforeWrite> trials, boolean acceptsBroken) implements ReactiveConfigStore {
    public UniConfigStore(ConfigClient client) {
        this(client, options -> TrialBeforeWrite.of(options, List.of()), false);
    }

    @Override
    public ReactiveConfigStore accepting(TrialObjection... objections) {
        List<TrialObjection> accepted = List.of(objections);
        return new UniConfigStore(client, options -> TrialBeforeWrite.of(options, accepted), acceptsBroken);
    }

    @Override
    public ReactiveConfigStore acceptingBroken() {
        return new UniConfigStore(client, trials, true);
    }

    @Override
    public Uni<Optional<Property>> get(String name, ReadOptions options) {
        return client.readDecrypted(options).map(state -> client.namespace(state).get(name));
    }

    @Override
    public Uni<Property> put(String name, String value, WriteOptions options) {
        return write(ApiConversion.one(name, value, options), options).map(ApiConversion::written);
    }

    @Override
    public Uni<Boolean> delete(String name, WriteOptions options) {
        return write(ApiConversion.one(name, null, options), options).map(ApiConversion::existed);
    }

    @Override
    public Uni<List<Property>> list(String prefix, ReadOptions options) {
        return client.readDecrypted(options).map(state -> client.namespace(state).list(prefix));
    }

    @Override
    public Uni<WriteResult> apply(Changes changes, WriteOptions options) {
        return write(ApiConversion.all(changes, options), options).map(ApiConversion::result);
    }

    @Override
    public Uni<WriteResult> transact(Comparison comparison, WriteOptions options) {
        return write(ApiConversion.compared(comparison, options), options).map(ApiConversion::result);
    }

    @Override
    public Uni<List<Revision>> history(String name) {
        return client.readDecrypted(ReadOptions.LINEARIZABLE).map(state -> client.namespace(state).history(name));
    }

    @Override
    public Uni<List<PropertyChange>> diff(long from, long to, String prefix) {
        return client.readDecrypted(ReadOptions.LOCAL.withMinRevision(Math.max(from, to)))
                .map(state -> state.narrowedTo(prefix).diff(from, to, prefix));
    }

    @Override
    public Uni<UndoResult> undo(long revision, WriteOptions options) {
        return undo(new UndoWrite(revision, "", false), ApiConversion.undo(revision, options), options);
    }

    @Override
    public Uni<UndoResult> undo(long revision, String prefix, WriteOptions options) {
        return undo(new UndoWrite(revision, prefix, true), ApiConversion.undo(revision, options), options);
    }

    private Uni<UndoResult> undo(UndoWrite undo, Transaction asked, WriteOptions options) {
        Transaction transaction = undo.expecting(asked, ApiConversion.storeRevision(options));
        Uni<UndoResult> made = client.by(options).flatMap(by -> {
            boolean othersUnknown = undo.mayMissOthers(client.state(), client.scope() != null);
            return send(write(undo, transaction.named(by), options).tried(trials.apply(options)))
                    .map(completed -> ApiConversion.undone(completed, othersUnknown));
        });
        return awaitingBeans(made, UndoResult::revision, options);
    }

    @Override
    public Uni<Long> rollback(long toRevision, String prefix, WriteOptions options) {
        Transaction rollback = ApiConversion.rollback(toRevision, options);
        Uni<Long> made = client.by(options)
                .flatMap(by -> send(write(new RollbackWrite(toRevision, prefix), rollback.named(by), options)))
                .map(completed -> completed.rollback().revision());
        return awaitingBeans(made, Long::longValue, options);
    }

    private Uni<Outcome.Applied> write(Transaction transaction, WriteOptions options) {
        Uni<CompletedWrite> made = client.by(options)
                .flatMap(by -> send(write(ChangeWrite.KIND, transaction.named(by), options)
                        .with(Write.Option.SECRET, Boolean.TRUE.equals(options.secret()))
                        .with(Write.Option.NOT_SECRET, Boolean.FALSE.equals(options.secret()))
                        .scheduled(WriteSchedule.of(options.at(), options.until()))
                        .tried(trials.apply(options))));
        return awaitingBeans(made.map(completed -> clear(completed.applied())), Outcome.Applied::revision, options);
    }

    /** Every write of the Java API passes here, so this is where a rejection becomes one of its exceptions. */
    private Uni<CompletedWrite> send(Write write) {
        return client.write(write).onFailure()
                .transform(failure -> failure instanceof RejectedWrite rejected ? rejected.forJavaApi() : failure);
    }

    /** See {@link WriteOptions#awaitingBeans}. */
    private <T> Uni<T> awaitingBeans(Uni<T> write, ToLongFunction<T> revision, WriteOptions options) {
        return !options.awaitsBeans() || options.dryRun() ? write
                : Uni.createFrom().deferred(() -> !client.mayAwaitApplication() ? write
                        : write.call(result -> requireNewValues(revision.applyAsLong(result),
                                client.limits().request(options.timeout()))));
    }

    private Uni<?> requireNewValues(long revision, Duration timeout) {
        return client.awaitApplication(revision, timeout).invoke(answer -> {
            String made = "revision " + revision + " was written, but ";
            List<RejectedValues> rejected = answer
                    .orElseThrow(() -> new NotFollowed(made + "the beans have no new values after " + timeout, revision));
            if (!rejected.isEmpty()) {
                throw new NotFollowed(made + rejected.stream()
                        .map(it -> it.place() + " can't use " + String.join(", ", it.names()) + " (" + it.reason() + ")")
                        .collect(Collectors.joining("; ")), revision);
            }
        });
    }

    private Write write(WriteKind kind, Transaction transaction, WriteOptions options) {
        return Write.of(Write.Origin.JAVA, kind, transaction, options.timeout()).with(Write.Option.DRY_RUN, options.dryRun())
                .choosing(choices(options));
    }

    private Map<WriteRule, Choice> choices(WriteOptions options) {
        Map<WriteRule, Choice> choices = new EnumMap<>(WriteRule.class);
        if (acceptsBroken) {
            choices.put(WriteRule.REHEARSED, Choice.ACCEPT);
        }
        if (options.acceptsUnreadable()) {
            choices.put(WriteRule.READABLE_SECRETS, Choice.ACCEPT);
        }
        Boolean acceptsUnchecked = options.acceptsUnchecked();
        if (acceptsUnchecked != null) {
            choices.put(WriteRule.CHECKED, acceptsUnchecked ? Choice.ACCEPT : Choice.REJECT);
        }
        return choices;
    }

    /** With secrets in clear text. */
    private Outcome.Applied clear(Outcome.Applied outcome) {
        return new Outcome.Applied(outcome.revision(), outcome.succeeded(), outcome.results().stream().map(it -> {
            Property written = it.property();
            return written == null ? it
                    : new Outcome.Result(it.name(), client.validator().encryption().clear(written), it.existed());
        }).toList(), outcome.repeated());
    }

    @Override
    public Uni<List<PlannedChange>> planned(String prefix) {
        return client.readDecrypted(ReadOptions.LINEARIZABLE)
                .map(state -> state.plans().stream().filter(it -> it.name().startsWith(prefix)).toList());
    }

    @Override
    public Uni<Boolean> cancelPlanned(String name) {
        WriteOptions options = WriteOptions.DEFAULTS;
        return client.by(options)
                .flatMap(by -> send(write(new CancelPlanWrite(client.namespace(client.state()).planned(name)),
                        new Transaction(by, null, null, List.of()), options)))
                .map(completed -> true)
                // Nothing is planned.
                .onFailure(failure -> failure instanceof Refused refused && refused.code().equals(FailureCode.NOT_FOUND))
                .recoverWithItem(false);
    }

    @Override
    public ConfigSnapshot snapshot() {
        return client.decryptedState().table();
    }

    @Override
    public Uni<ConfigSnapshot> awaitRevision(long revision, Duration timeout) {
        return client.readDecrypted(ReadOptions.LOCAL.withMinRevision(revision).withTimeout(timeout))
                .map(DecryptedState::table);
    }

    @Override
    public Multi<WatchEvent> watch(String prefix, ReadOptions options) {
        return client.watch(WatchParameters.withSnapshot(prefix, options).withClearText());
    }

    @Override
    public Multi<WatchEvent> watch(String prefix, long from, String clusterId, ReadOptions options) {
        return client.watch(WatchParameters.after(from, prefix, options).in(clusterId).withClearText());
    }

    @Override
    public String clusterId() {
        return client.clusterId();
    }
}
