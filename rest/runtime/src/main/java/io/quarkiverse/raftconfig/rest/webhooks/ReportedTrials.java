package io.quarkiverse.raftconfig.rest.webhooks;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.trials.host.PastTrials;

/** Which of the failed trials that the leader remembers one webhook has got. Trials are not in the history. Not thread-safe. */
final class ReportedTrials {
    /** A new leader repeats the trials that have failed so recently, because the former one may not have sent them. */
    private static final Duration REPEATED = Duration.ofMinutes(1);

    private final PastTrials trials;
    private final Instant since;
    private final Set<String> reported = new HashSet<>();

    /** @param now when this leader begins to send to the webhook */
    ReportedTrials(PastTrials trials, Instant now) {
        this.trials = trials;
        this.since = now.minus(REPEATED);
    }

    /** The oldest event that is not {@link #settle settled}; null for none. */
    @Nullable
    WebhookEvent next(WebhookEvents events) {
        List<PastTrials.FailedTrial> recent = trials.failed().stream().filter(it -> it.at().isAfter(since)).toList();
        reported.retainAll(recent.stream().map(events::idOf).collect(Collectors.toSet()));
        return recent.stream().filter(it -> !reported.contains(events.idOf(it))).flatMap(it -> Stream.ofNullable(events.of(it)))
                .findFirst().orElse(null);
    }

    void settle(WebhookEvent event) {
        reported.add(event.id());
    }
}
