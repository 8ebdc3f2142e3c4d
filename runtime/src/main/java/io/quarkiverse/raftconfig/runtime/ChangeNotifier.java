package io.quarkiverse.raftconfig.runtime;

import java.lang.annotation.Annotation;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.ApplicationView;
import io.quarkiverse.raftconfig.ConfigChanged;
import io.quarkiverse.raftconfig.OnPrefix;
import io.quarkiverse.raftconfig.OnProperty;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.writes.client.CoalescingTask;

/**
 * Notifies one group of observers of each revision, in order. Like a watch, it reads from the history and queues nothing. If
 * the history no longer has the next revision, or the state was repaired, the observers get one merged event.
 */
public final class ChangeNotifier {
    private final BiConsumer<ConfigChanged, Predicate<Annotation>> observers;
    private final ApplicationView view;
    private final BooleanSupplier ended;
    private final CoalescingTask task;
    /** The observers know this state. */
    private StateWithTrial notified;
    private volatile StateWithTrial newest;

    /**
     * @param observers as {@link ObserverGroup#notify}
     * @param ended whether the application is stopping, so that no observer is called any more
     */
    public ChangeNotifier(BiConsumer<ConfigChanged, Predicate<Annotation>> observers, ApplicationView view,
            StateWithTrial notified,
            Executor workers, BooleanSupplier ended) {
        this.observers = observers;
        this.view = view;
        this.notified = notified;
        this.newest = notified;
        this.ended = ended;
        this.task = new CoalescingTask(this::notifyObservers, workers);
    }

    /**
     * Called by any thread.
     *
     * @param state the state that readers of the configuration see now
     */
    public synchronized void update(StateWithTrial state) {
        if (newest.version().isBefore(state.version())) {
            newest = state;
            task.request();
        }
    }

    private void notifyObservers() {
        StateWithTrial now = newest;
        // The history does not show the end of a value that this node could not decrypt.
        if (now.version().replaced() == notified.version().replaced() && now.committed().reaches(notified.revision())
                && now.committed().unreadable().containsAll(notified.committed().unreadable())) {
            for (Revision revision : now.committed().revisionsAfter(notified.revision())) {
                fire(new ConfigChanged(now.committed().withCause(withoutUnreadable(revision, now)), false));
            }
        } else {
            List<PropertyChange> changes = difference(notified, now);
            Instant at = changes.stream().flatMap(it -> Stream.ofNullable(it.after())).map(Property::modifiedAt)
                    .max(Instant::compareTo).orElseGet(Instant::now);
            fire(new ConfigChanged(new Revision(now.revision(), "", at, null, changes), true));
        }
        notified = now;
    }

    /** The history shows a value that this node can't decrypt as a removal, but the application keeps its last value. */
    private static Revision withoutUnreadable(Revision revision, StateWithTrial now) {
        Set<String> unreadable = now.committed().unreadable();
        return unreadable.isEmpty() ? revision
                : new Revision(revision.revision(), revision.by(), revision.at(), revision.comment(),
                        revision.changes().stream()
                                .filter(it -> it.after() != null || !unreadable.contains(it.name())).toList());
    }

    private void fire(ConfigChanged event) {
        // Plans, proposals, and values that this node can't decrypt are left out, so a revision may have no changes left.
        if (!ended.getAsBoolean() && !event.revision().changes().isEmpty()) {
            observers.accept(event, qualifier -> concerns(event, qualifier));
        }
    }

    private boolean concerns(ConfigChanged event, Annotation qualifier) {
        return switch (qualifier) {
            case OnProperty property -> concerns(event, property.value(), String::equals);
            case OnPrefix prefix -> concerns(event, prefix.value(), String::startsWith);
            // @Any
            default -> true;
        };
    }

    /**
     * A text without a profile means a name that the application reads. Any other, and the empty prefix, means a stored name.
     */
    private boolean concerns(ConfigChanged event, String[] texts, BiPredicate<String, String> matches) {
        return Stream.of(texts).anyMatch(text -> (text.isEmpty() || text.startsWith("%") ? event : view.of(event)).revision()
                .changes().stream().anyMatch(change -> matches.test(change.name(), text)));
    }

    private static List<PropertyChange> difference(StateWithTrial before, StateWithTrial after) {
        SortedSet<String> names = new TreeSet<>(before.properties().keySet());
        names.addAll(after.properties().keySet());
        return names.stream().filter(name -> !Objects.equals(before.find(name), after.find(name)))
                .map(name -> new PropertyChange(name, before.find(name), after.find(name))).toList();
    }
}
