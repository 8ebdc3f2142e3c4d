package io.quarkiverse.raftconfig.rest.webhooks;

import java.time.Instant;
import java.util.Locale;

import io.quarkiverse.raftconfig.api.webhooks.EventData;
import io.quarkiverse.raftconfig.api.webhooks.EventView;

/**
 * What a webhook is sent. It has names, but never a value. docs/reference/webhooks.md lists the fields of each type.
 *
 * @param id the same each time that this event is sent to this webhook. It has no dot, because the signature uses dots
 * @param revision up to which the webhook has all events of the history once it has accepted this one; 0 for other events
 */
public record WebhookEvent(String id, EventType type, Instant at, EventData data, long revision) {

    public enum EventType {
        PROPERTIES_CHANGED,
        PROPOSAL_WAITING,
        PROPOSAL_ENDED,
        PLAN_DROPPED,
        START_FAILED,
        START_RECOVERED,
        TRIAL_FAILED,
        EVENTS_MISSED,
        /** Only for chats: see {@link CombinedEvents}. */
        EVENTS_COMBINED,
        WEBHOOK_TESTED;

        /** Such as {@code properties.changed}. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '.');
        }
    }

    public EventView view() {
        return new EventView(type.toString(), at.toString(), data);
    }
}
