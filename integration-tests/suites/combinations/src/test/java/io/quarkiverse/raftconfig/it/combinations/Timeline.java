package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/** Records which value of one property each application reads, and since when. The record of a node outlasts its restarts. */
final class Timeline {
    private final Map<String, List<Seen>> byNode = new TreeMap<>();

    private final Map<String, List<Seen>> byOtherNode = new TreeMap<>();

    private record Seen(String value, Instant since) {
    }

    /**
     * A change that all applications must see.
     *
     * @param value null if the property is removed
     */
    record Expected(@Nullable String value, Instant earliest, Instant latest) {
    }

    Timeline(Installation installation, String name) {
        this(installation, name, node -> true);
    }

    /** @param isReader false for the nodes that must have the deployed value all the time */
    Timeline(Installation installation, String name, Predicate<String> isReader) {
        installation.forEachStart(node -> {
            List<Seen> seen = (isReader.test(node.id()) ? byNode : byOtherNode).computeIfAbsent(node.id(),
                    id -> new ArrayList<>());
            Runnable read = () -> {
                String value = node.config().getValue(name, String.class);
                if (seen.isEmpty() || !seen.getLast().value().equals(value)) {
                    seen.add(new Seen(value, installation.now()));
                }
            };
            read.run();
            node.onChange(read);
        });
    }

    /** Each application has read {@code first}, then these changes at their times, and nothing else. */
    void assertIs(@Nullable String first, List<Expected> changes) {
        assertOthersAreUnchanged();
        List<String> values = new ArrayList<>(List.of(read(first)));
        changes.forEach(it -> values.add(read(it.value())));
        byNode.forEach((node, seen) -> {
            assertThat(seen.stream().map(Seen::value)).as("what the application on %s has read", node).isEqualTo(values);
            for (int i = 0; i < changes.size(); i++) {
                assertThat(seen.get(i + 1).since()).as("when the application on %s got %s", node, values.get(i + 1))
                        .isBetween(changes.get(i).earliest(), changes.get(i).latest());
            }
        });
    }

    /** Each application reads {@code value} now, whatever it has tried meanwhile. */
    void assertEndsWith(String value) {
        assertOthersAreUnchanged();
        byNode.forEach((node, seen) -> assertThat(seen.getLast().value())
                .as("what the application on %s reads", node).isEqualTo(value));
    }

    private void assertOthersAreUnchanged() {
        byOtherNode.forEach((node, seen) -> assertThat(seen.stream().map(Seen::value))
                .as("what the application on %s has read", node).containsExactly(Installation.DEPLOYED_VALUE));
    }

    private static String read(@Nullable String stored) {
        return Objects.requireNonNullElse(stored, Installation.DEPLOYED_VALUE);
    }
}
