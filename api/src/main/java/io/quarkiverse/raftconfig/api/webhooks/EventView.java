package io.quarkiverse.raftconfig.api.webhooks;

/** The payload that Standard Webhooks recommends. */
public record EventView(String type, String timestamp, EventData data) {
}
