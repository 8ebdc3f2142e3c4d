package io.quarkiverse.raftconfig.writes.client;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.OnHungDisk;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.properties.secrets.HiddenValues;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.TokenScope;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.writes.CallerName;
import io.quarkiverse.raftconfig.writes.StoredSecrets;
import io.quarkiverse.raftconfig.writes.TokenWriter;
import io.quarkiverse.raftconfig.writes.call.CallingThread;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.ImportDrift;
import io.quarkiverse.raftconfig.writes.model.Namespace;
import io.quarkiverse.raftconfig.writes.model.TrialBeforeWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;
import io.quarkiverse.raftconfig.writes.steps.EndedWrite;
import io.quarkiverse.raftconfig.writes.steps.Writer;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.BackPressureStrategy;

/**
 * Reads, watches and writes properties through this node, for the Java API and the HTTP API. It hands out no internal names. A
 * {@code Uni} does nothing until it is subscribed to, and completes on {@link CallingThread#answers} of the subscriber.
 */
public final class ConfigClient {
    private final RetryingNodeClient nodeClient;
    private final WriteValidator validator;
    private final Writer writer;
    private final WatchRegistry watches;
    private final LiveApplication application;
    private final Supplier<Executor> answers;

    /** The parts of the application on this node that get new values while it runs. */
    public interface LiveApplication {
        /**
         * Completes when they use {@code revision}, which this node has applied, or have failed to. Never blocks.
         *
         * @return the places that have rejected what it has changed
         */
        CompletableFuture<List<RejectedValues>> catchUpWith(long revision);

        /** Whether they can't catch up while the calling thread waits, because it creates one of their beans. */
        default boolean needsThisThread() {
            return false;
        }
    }

    /** For a node without an application. */
    public ConfigClient(Fleet fleet, WriteValidator validator, CallingThread thread, int watchesMax) {
        this(fleet, validator, thread, watchesMax, revision -> CompletableFuture.completedFuture(List.of()));
    }

    /** @param watchesMax the most watches that may be open at once */
    public ConfigClient(Fleet fleet, WriteValidator validator, CallingThread thread, int watchesMax,
            LiveApplication application) {
        this.application = application;
        this.nodeClient = new RetryingNodeClient(fleet, thread);
        this.validator = validator;
        this.writer = new Writer(nodeClient, validator);
        this.watches = new WatchRegistry(watchesMax);
        this.answers = thread::answers;
        fleet.node().addListener(watches);
    }

    private ConfigClient(ConfigClient client, RetryingNodeClient nodeClient, Supplier<Executor> answers) {
        this.application = client.application;
        this.nodeClient = nodeClient;
        this.validator = client.validator;
        this.writer = client.writer;
        this.watches = client.watches;
        this.answers = answers;
    }

    /** The same client, which gives its results to {@code executor}. */
    ConfigClient answeringOn(Executor executor) {
        return new ConfigClient(this, nodeClient, () -> executor);
    }

    /** The same client, whose calls {@link OnHungDisk#GIVE_UP}. For {@link #write}, the origin of the write decides. */
    public ConfigClient forHttp() {
        return new ConfigClient(this, nodeClient.with(OnHungDisk.GIVE_UP), answers);
    }

    public Fleet fleet() {
        return nodeClient.fleet();
    }

    /** For commands that change no property, and so pass no rules. */
    public RetryingNodeClient nodeClient() {
        return nodeClient;
    }

    public TimeLimits limits() {
        return nodeClient.node().limits();
    }

    public WriteValidator validator() {
        return validator;
    }

    public Writer writer() {
        return writer;
    }

    /** As {@link Writer#write}, for each subscriber. If the subscriber cancels, a trial ends, and any other write continues. */
    public Uni<CompletedWrite> write(Write write) {
        TrialBeforeWrite trial = write.trial();
        return Uni.createFrom().deferred(() -> {
            Uni<CompletedWrite> result = Uni.createFrom().completionStage(() -> writer.write(write)).emitOn(answers.get())
                    .map(EndedWrite::report)
                    // A cancellation must not keep the write out of the audit log.
                    .memoize().indefinitely();
            return trial == null ? result : result.onCancellation().invoke(trial::takeBack);
        });
    }

    /** As {@link Writer#problemsOfOtherApplications}. */
    public Uni<List<CodedViolation>> problemsOfOtherApplications(Write write) {
        return Uni.createFrom().completionStage(() -> writer.problemsOfOtherApplications(write));
    }

    /** As {@link Writer#overridesOfOtherApplications}. */
    public Uni<List<ImportDrift>> overridesOfOtherApplications(Write write) {
        return Uni.createFrom().completionStage(() -> writer.overridesOfOtherApplications(write));
    }

    /**
     * Waits until this node has applied {@code revision}, and its application has the new values.
     *
     * @return the places that have rejected its values; empty if the timeout has expired, or the node stops
     */
    public Uni<Optional<List<RejectedValues>>> awaitApplication(long revision, Duration timeout) {
        return uni(
                () -> nodeClient.node().awaitRevision(revision, timeout.toMillis())
                        .thenCompose(state -> application.catchUpWith(revision))
                        .thenApply(Optional::of).exceptionally(failure -> Optional.empty()).toCompletableFuture()
                        .completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS));
    }

    /** False if the application can't get new values while this thread waits. */
    boolean mayAwaitApplication() {
        return !application.needsThisThread();
    }

    /** Who makes a change with these {@code options}. */
    Uni<String> by(WriteOptions options) {
        String named = options.by();
        return named != null ? Uni.createFrom().item(named) : Uni.createFrom().deferred(() -> {
            CompletableFuture<String> caller = nodeClient.thread().caller().toCompletableFuture();
            Uni<String> known = Uni.createFrom().completionStage(caller);
            // The write begins on the thread of its caller.
            return caller.isDone() ? known : known.emitOn(answers.get());
        }).map(CallerName::of);
    }

    /** The state that the node has applied. Never blocks. */
    public ClientVisibleState state() {
        return nodeClient.node().state().visible();
    }

    /** What names mean in {@code state}. */
    public Namespace namespace(ClientVisibleState state) {
        return Namespace.of(validator.names(), () -> writer.localContext().forms(), state);
    }

    /** The values that no response may show now. Never blocks. */
    public HiddenValues hidden() {
        return validator.encryption().hiddenIn(nodeClient.node().state());
    }

    /** The state, as fresh as {@code options} require. */
    public Uni<ClientVisibleState> read(ReadOptions options) {
        return uni(() -> nodeClient.reading(options)).map(PublishedState::visible);
    }

    /** {@link #state} with secrets in clear text, for the application only. */
    DecryptedState decryptedState() {
        return validator.encryption().decrypted(nodeClient.node().state());
    }

    /** As {@link #read}, with secrets in clear text. */
    Uni<DecryptedState> readDecrypted(ReadOptions options) {
        return uni(() -> nodeClient.reading(options)).map(validator.encryption()::decrypted);
    }

    /** The whole state, as fresh as {@code options} require, with secrets as they are stored. */
    public Uni<Backup> backup(ReadOptions options) {
        Node node = nodeClient.node();
        return uni(() -> nodeClient.reading(options)).map(
                state -> Backup.of(state, clusterId(), node.status().identity().nodeId().value(),
                        node.clock().wallClockMillis()));
    }

    /** As {@link StoredSecrets#encrypt}. */
    public Uni<StoredSecrets.Done> encryptStoredSecrets(String by, boolean acceptsUnreadable, Duration timeout) {
        return uni(() -> new StoredSecrets(nodeClient, validator, acceptsUnreadable).encrypt(by, timeout));
    }

    /** As {@link TokenWriter#create}. */
    public Uni<TokenWriter.Created> createToken(String application, List<String> profiles, boolean isByAdmin,
            String by,
            @Nullable String comment,
            Duration timeout) {
        return uni(() -> {
            requireDurableStore();
            return new TokenWriter(nodeClient).create(application, profiles, isByAdmin, by, comment, timeout);
        });
    }

    /** As {@link io.quarkiverse.raftconfig.writes.rules.Durability#require}, for what is stored without a {@link Write}. */
    public void requireDurableStore() {
        validator.limits().durability().require(nodeClient.node().status());
    }

    /** As {@link TokenWriter#withdraw}. */
    public Uni<Long> withdrawToken(String application, String id, String by, Duration timeout) {
        return uni(() -> new TokenWriter(nodeClient).withdraw(application, id, by, timeout));
    }

    /** As {@link io.quarkiverse.raftconfig.fleet.Fleet#scope}. */
    public @Nullable TokenScope scope() {
        return nodeClient.fleet().scope();
    }

    /** The cluster of this node; empty until it belongs to one. On a follower it changes if the cluster is replaced. */
    public String clusterId() {
        return Objects.toString(nodeClient.node().status().identity().clusterId(), "");
    }

    /**
     * Opens a watch. The caller must call {@link WatchCursor#begin}, and close it at the end.
     *
     * @throws LimitExceeded if too many watches are open
     * @throws NoLeader if the node is stopping
     */
    public WatchCursor open(WatchParameters parameters, SharedPermits.Account account) {
        return watches.open(this, parameters, account);
    }

    /** As the other method, for the application on this node. */
    public WatchCursor open(WatchParameters parameters) {
        return open(parameters, SharedPermits.Account.ANONYMOUS);
    }

    public int openWatches() {
        return watches.count();
    }

    /** Opens a watch for each subscriber. */
    public Multi<WatchEvent> watch(WatchParameters parameters) {
        return Multi.createFrom().emitter(
                subscriber -> new WatchSubscription(subscriber, answers.get(), open(parameters)).begin(),
                BackPressureStrategy.ERROR);
    }

    /** Ends all watches and trials, and rejects new watches, because the node is stopping. */
    public void endWatchesAndTrials() {
        watches.end();
        endTrials();
    }

    /** Ends the trials that this node coordinates, because it is stopping. */
    public void endTrials() {
        writer.endTrials();
    }

    private <T> Uni<T> uni(Supplier<CompletableFuture<T>> call) {
        return Uni.createFrom().deferred(() -> Uni.createFrom().completionStage(call).plug(ResultDelivery.on(answers.get())));
    }
}
