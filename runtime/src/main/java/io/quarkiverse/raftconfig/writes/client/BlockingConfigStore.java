package io.quarkiverse.raftconfig.writes.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.Comparison;
import io.quarkiverse.raftconfig.ConfigSnapshot;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.ConfigWatch;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.OutcomeUnknown;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.TrialObjection;
import io.quarkiverse.raftconfig.UndoResult;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.WriteResult;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.writes.call.CallingThread;
import io.quarkiverse.raftconfig.writes.model.TrialBeforeWrite;
import io.smallrye.mutiny.Uni;

/**
 * {@link ConfigStore} on this node.
 *
 * @param accepted the objections in spite of which its trials pass
 * @param acceptsBroken whether its writes are not rehearsed
 */
public record BlockingConfigStore(ConfigClient client, CallingThread thread,
        List<TrialObjection> accepted, boolean acceptsBroken) implements ConfigStore {

    public BlockingConfigStore(ConfigClient client, CallingThread thread) {
        this(client, thread, List.of(), false);
    }

    @Override
    public ConfigStore accepting(TrialObjection... objections) {
        return new BlockingConfigStore(client, thread, List.of(objections), acceptsBroken);
    }

    @Override
    public ConfigStore acceptingBroken() {
        return new BlockingConfigStore(client, thread, accepted, true);
    }

    @Override
    public Optional<Property> get(String name, ReadOptions options) {
        return client.namespace(read(options)).get(name);
    }

    @Override
    public Property put(String name, String value, WriteOptions options) {
        return write(store -> store.put(name, value, options), options);
    }

    @Override
    public boolean delete(String name, WriteOptions options) {
        return write(store -> store.delete(name, options), options);
    }

    @Override
    public List<Property> list(String prefix, ReadOptions options) {
        return client.namespace(read(options)).list(prefix);
    }

    @Override
    public WriteResult apply(Changes changes, WriteOptions options) {
        return write(store -> store.apply(changes, options), options);
    }

    @Override
    public WriteResult transact(Comparison comparison, WriteOptions options) {
        return write(store -> store.transact(comparison, options), options);
    }

    @Override
    public List<Revision> history(String name) {
        return client.namespace(read(ReadOptions.LINEARIZABLE)).history(name);
    }

    @Override
    public List<PropertyChange> diff(long from, long to, String prefix) {
        return read(ReadOptions.LOCAL.withMinRevision(Math.max(from, to))).narrowedTo(prefix).diff(from, to, prefix);
    }

    @Override
    public UndoResult undo(long revision, WriteOptions options) {
        return write(store -> store.undo(revision, options), options);
    }

    @Override
    public UndoResult undo(long revision, String prefix, WriteOptions options) {
        return write(store -> store.undo(revision, prefix, options), options);
    }

    @Override
    public long rollback(long toRevision, String prefix, WriteOptions options) {
        return write(store -> store.rollback(toRevision, prefix, options), options);
    }

    @Override
    public List<PlannedChange> planned(String prefix) {
        return await(client -> new UniConfigStore(client).planned(prefix), ReadOptions.LINEARIZABLE.timeout(), NoLeader::new);
    }

    @Override
    public boolean cancelPlanned(String name) {
        return write(store -> store.cancelPlanned(name), WriteOptions.DEFAULTS);
    }

    @Override
    public ConfigSnapshot snapshot() {
        return client.decryptedState().table();
    }

    @Override
    public ConfigSnapshot awaitRevision(long revision, Duration timeout) {
        return read(ReadOptions.LOCAL.withMinRevision(revision).withTimeout(timeout)).table();
    }

    @Override
    public ConfigWatch watch(String prefix, ReadOptions options) {
        return watch(WatchParameters.withSnapshot(prefix, options));
    }

    @Override
    public ConfigWatch watch(String prefix, long from, String clusterId, ReadOptions options) {
        return watch(WatchParameters.after(from, prefix, options).in(clusterId));
    }

    @Override
    public String clusterId() {
        return client.clusterId();
    }

    private ConfigWatch watch(WatchParameters parameters) {
        WatchCursor watch = client.open(parameters.withClearText());
        try {
            await(client -> Uni.createFrom().completionStage(watch::begin), parameters.options().timeout(), NoLeader::new);
            return new BlockingWatch(watch, thread);
        } catch (RuntimeException e) {
            watch.close();
            throw e;
        }
    }

    private DecryptedState read(ReadOptions options) {
        DecryptedState state = client.decryptedState();
        if (!options.linearizable() && state.revision() >= options.minRevision()) {
            return state;
        }
        return await(client -> client.readDecrypted(options), options.timeout(), NoLeader::new);
    }

    /** Writes as the reactive store does. If this thread stops waiting, a trial ends, and nothing is written. */
    private <T> T write(Function<ReactiveConfigStore, Uni<T>> call, WriteOptions options) {
        Duration timeout = client.limits().request(options.timeout()).multipliedBy(options.awaitsBeans() ? 2 : 1)
                .plus(TrialBeforeWrite.longest(options));
        TrialBeforeWrite trial = TrialBeforeWrite.of(options, accepted);
        try {
            return await(client -> call.apply(new UniConfigStore(client, _ -> trial, acceptsBroken)), timeout,
                    OutcomeUnknown::new);
        } finally {
            if (trial != null) {
                trial.takeBack();
            }
        }
    }

    /** @param notWaited creates the exception if this thread stops waiting */
    private <T> T await(Function<ConfigClient, Uni<T>> call, Duration timeout,
            Function<String, RaftConfigException> notWaited) {
        if (!thread.mayBlock()) {
            throw new IllegalStateException("ConfigStore may block, which is not allowed on an event loop. Inject "
                    + "ReactiveConfigStore here, or run this code on a worker thread (@Blocking)");
        }
        Duration limit = client.limits().request(timeout).plusMillis(client.limits().blockingGraceMillis());
        WaitingThread here = new WaitingThread(thread.others());
        CompletableFuture<T> answer = call.apply(client.answeringOn(here)).subscribeAsCompletionStage();
        try {
            return here.await(answer, limit);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                failure.addSuppressed(new RuntimeException("called here"));
                throw failure;
            }
            throw new IllegalStateException("reading or writing properties failed", e.getCause());
        } catch (TimeoutException e) {
            throw notWaited.apply("the node did not answer within " + limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw notWaited.apply("interrupted while waiting");
        }
    }
}
