package io.quarkiverse.raftconfig.api.webhooks;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/** The responses to the operations on webhooks. */
public interface WebhookResults {

    record Listed(long revision, List<WebhookView> webhooks) {
    }

    record Tested(String id, DeliveryView result) {
    }

    record Resumed(List<String> resumed) {
    }

    /**
     * What the leader reports to another member, about the webhooks to which it sends.
     *
     * @param webhooks the last result by id; null before the first event
     * @param waiting the number of events by id
     */
    record OfLeader(
            @Nullable DeliveryView test,
            Map<String, @Nullable DeliveryView> webhooks,
            Map<String, Long> waiting) {

        public static final OfLeader UNKNOWN = new OfLeader(null, Map.of(), Map.of());
    }
}
