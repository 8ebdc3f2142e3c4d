package io.quarkiverse.raftconfig.runtime.source;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;

/**
 * The one list of all live values, beans and settings of this application. Thread-safe.
 */
public final class LiveComponentRegistry implements ConfigClient.LiveApplication {
    private final Supplier<StateWithTrial> state;
    private final List<String> profiles;
    private final Executor notifier;
    private final List<LiveComponent> components;

    /**
     * @param state that the application sees
     * @param profiles whose stored properties it reads
     * @param components in the order in which they get a change
     */
    public LiveComponentRegistry(Supplier<StateWithTrial> state, List<String> profiles, Executor notifier,
            LiveComponent... components) {
        this.state = state;
        this.profiles = profiles;
        this.notifier = notifier;
        this.components = new CopyOnWriteArrayList<>(components);
    }

    public void add(LiveComponent component) {
        components.add(component);
    }

    /** See {@link LiveComponent#update}. */
    public CompletableFuture<Void> update(StateWithTrial changed) {
        return CompletableFuture.allOf(components.stream().map(it -> it.update(changed)).toArray(CompletableFuture<?>[]::new));
    }

    /**
     * Completes when all parts use the state that is the newest now, or have failed to. Never blocks. It does not complete if
     * the node stops first.
     */
    public CompletableFuture<Void> catchUp() {
        return CompletableFuture.completedFuture(state).thenComposeAsync(newest -> update(newest.get()), notifier);
    }

    @Override
    public CompletableFuture<List<RejectedValues>> catchUpWith(long revision) {
        return catchUp().thenApply(updated -> {
            List<RejectedValues> rejections = rejections();
            List<String> written = rejections.isEmpty() ? List.of()
                    : changedBy(revision).stream().filter(this::isRead).toList();
            return rejections.stream().flatMap(it -> Stream.ofNullable(withCauses(it, written))).toList();
        });
    }

    /**
     * Null unless the place has rejected one of the {@code written} names. An earlier write may be the cause.
     * So the other names that it rejects come after these.
     */
    private @Nullable RejectedValues withCauses(RejectedValues place, List<String> written) {
        RejectedValues ofWrite = place.among(written);
        if (ofWrite == null) {
            return null;
        }
        Stream<String> others = state.get().properties().keySet().stream()
                .filter(name -> isRead(name) && place.names().contains(ParsedName.of(name).withoutProfile()));
        return new RejectedValues(ofWrite.place(), ofWrite.reason(),
                Stream.concat(ofWrite.names().stream(), others).distinct().toList());
    }

    private boolean isRead(String name) {
        return ParsedName.of(name).isReadWith(profiles);
    }

    /** All stored names, if the history does not have that revision. */
    private Collection<String> changedBy(long revision) {
        DecryptedState committed = state.get().committed();
        if (revision == 0 || revision > committed.revision()) {
            return List.of();
        } else if (!committed.reaches(revision - 1)) {
            return committed.table().properties().keySet();
        }
        return committed.changedBy(revision);
    }

    @Override
    public boolean needsThisThread() {
        return components.stream().anyMatch(LiveComponent::needsThisThread);
    }

    /** See {@link LiveComponent#rereads}. */
    public boolean rereads(String name) {
        return components.stream().anyMatch(it -> it.rereads(name));
    }

    /** See {@link LiveComponent#asksFor}. */
    public boolean asksFor(String name) {
        return components.stream().anyMatch(it -> it.asksFor(name));
    }

    /** See {@link LiveComponent#unusablePlaces}. */
    public List<String> unusablePlaces() {
        return components.stream().flatMap(LiveComponent::unusablePlaces).toList();
    }

    public List<RejectedValues> rejections() {
        return components.stream().flatMap(it -> it.rejections().sorted(Comparator.comparing(RejectedValues::description)))
                .toList();
    }
}
