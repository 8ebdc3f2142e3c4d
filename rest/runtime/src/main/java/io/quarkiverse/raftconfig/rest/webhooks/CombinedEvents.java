package io.quarkiverse.raftconfig.rest.webhooks;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.quarkiverse.raftconfig.api.webhooks.EventData;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookEvent.EventType;

/**
 * Sums up the events that wait for a chat. The events of one application and one type become one line, so a team that writes a
 * lot takes no more room than the others. Comments are left out.
 */
final class CombinedEvents {

    /** Slack accepts 50 blocks, and 40,000 characters. */
    static final int LINES_MAX = 20;

    /** By owner and type, in the order of their first events. */
    private final Map<String, Line> lines = new LinkedHashMap<>();

    private static final class Line {
        final WebhookEvent first;
        final Set<String> names = new LinkedHashSet<>();
        final Set<String> revealed = new LinkedHashSet<>();
        final Set<String> authors = new LinkedHashSet<>();
        /** An event does not list all of its names if it has very many. */
        int namesOfOneMax;
        int count;
        long lastRevision;

        Line(WebhookEvent first) {
            this.first = first;
        }

        void add(WebhookEvent event) {
            if (event.data() instanceof EventData.Revision data) {
                names.addAll(data.names().names());
                revealed.addAll(data.revealed());
                authors.add(data.by());
                namesOfOneMax = Math.max(namesOfOneMax, data.names().nameCount());
            }
            count++;
            lastRevision = event.revision();
        }

        /** Somebody has to act on it, or must not overlook it. */
        boolean isUrgent() {
            return first.type() == EventType.PROPOSAL_WAITING || first.type() == EventType.EVENTS_MISSED || !revealed.isEmpty();
        }

        /** The data of its first event, with the names and the authors of all. */
        EventData.Line view() {
            return new EventData.Line(first.type().name(), first.data(), count, lastRevision,
                    new EventData.Names(List.copyOf(names), Math.max(namesOfOneMax, names.size())), List.copyOf(revealed),
                    List.copyOf(authors));
        }
    }

    void add(WebhookEvent event) {
        List<String> names = event.data() instanceof EventData.Revision data ? data.names().names() : List.of();
        String owner = PropertyOwners.of(names.isEmpty() ? "" : names.getFirst());
        lines.computeIfAbsent(owner + " " + event.type(), key -> new Line(event)).add(event);
    }

    /** If there are too many lines, it keeps the urgent ones, and then those of the quietest applications. */
    EventData.Combined data(EventData.Origin origin) {
        List<Line> shown = lines.values().stream()
                .sorted(Comparator.comparing((Line it) -> !it.isUrgent()).thenComparingInt(it -> it.count)).limit(LINES_MAX)
                .toList();
        int count = lines.values().stream().mapToInt(it -> it.count).sum();
        return new EventData.Combined(origin, lines.values().stream().filter(shown::contains).map(Line::view).toList(), count,
                count - shown.stream().mapToInt(it -> it.count).sum());
    }
}
