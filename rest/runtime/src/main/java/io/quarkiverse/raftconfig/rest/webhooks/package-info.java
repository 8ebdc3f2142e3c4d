/**
 * Webhooks, which send the events of an application to an endpoint (docs/design/http-api.md). {@link WebhookOperations} handles
 * the requests
 * that manage them. On the leader, {@link WebhookDispatcher} finds the next event of each one in {@link WebhookEvents}, and
 * {@link HttpWebhookSender} posts it. There is no queue: the history has the events, and the state has how far each webhook is.
 */
@NullMarked
package io.quarkiverse.raftconfig.rest.webhooks;

import org.jspecify.annotations.NullMarked;
