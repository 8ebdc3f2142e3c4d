package io.quarkiverse.raftconfig.writes.steps;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.name.Embedding;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.writes.kinds.ChangeWrite;
import io.quarkiverse.raftconfig.writes.model.Namespace;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;

/** Gives the changes and compares that a caller has listed the names that they mean in the {@link Namespace}. */
final class StoredNames {

    private StoredNames() {
    }

    /** Whether a name of {@code write} could mean an own property. */
    static boolean dependOnState(Write write, WriteContext context) {
        Embedding embedding = context.encryption().names().embedding();
        return embedding.application() != null && write.kind() instanceof ChangeWrite
                && write.origin() != Write.Origin.FOLLOWER && !write.is(Write.Option.STORED_NAMES)
                && namesIn(write.transaction()).anyMatch(name -> embedding.own(name) != null);
    }

    /** A retry gets the names of its first attempt. Otherwise a repeated removal would mean the shared property. */
    static Write of(Write write, WriteContext context) {
        if (!dependOnState(write, context)) {
            return write;
        }
        PublishedState.Earlier first = context.firstAttempt(write);
        Namespace namespace = first == null || first.hasFailed() ? context.namespace()
                : context.namespace().asOf(first.revision() - 1);
        Transaction asked = write.transaction();
        Map<String, String> meant = new HashMap<>();
        asked.compares().stream().map(Compare::name).filter(name -> write.rights().mayRead(namespace.stored(name)))
                .forEach(name -> meant.put(name, namespace.stored(name)));
        asked.allChanges().forEach(
                it -> meant.put(it.name(), it.value() == null ? namespace.stored(it.name()) : namespace.written(it.name())));
        // A caller who names an own property too means the shared one by its plain name.
        Set<String> named = namesIn(asked).collect(Collectors.toSet());
        meant.values().removeIf(named::contains);
        write.rights()
                .requireWrite(asked.allChanges().stream().flatMap(it -> Stream.ofNullable(meant.get(it.name()))).toList());

        List<Compare> compares = asked.compares().stream()
                .map(it -> new Compare(meant.getOrDefault(it.name(), it.name()), it.expectation())).toList();
        List<Change> otherwise = renamed(asked.otherwise(), meant);
        return meant.isEmpty() ? write
                : write.with(asked.with(renamed(asked.changes(), meant), otherwise).comparing(compares, otherwise));
    }

    private static List<Change> renamed(List<Change> changes, Map<String, String> meant) {
        return changes.stream().map(it -> new Change(meant.getOrDefault(it.name(), it.name()), it.value(), it.expectation()))
                .toList();
    }

    private static Stream<String> namesIn(Transaction transaction) {
        return Stream.concat(transaction.compares().stream().map(Compare::name),
                transaction.allChanges().stream().map(Change::name));
    }
}
