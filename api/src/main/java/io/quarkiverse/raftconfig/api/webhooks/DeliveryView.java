package io.quarkiverse.raftconfig.api.webhooks;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.IfAny;

/** The result of one attempt to send an event. It has a status or an error. */
public record DeliveryView(boolean ok, String at, @Nullable Integer status, @IfAny String error) {
}
