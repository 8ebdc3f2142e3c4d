/**
 * The requests and responses of the HTTP API, for the store and for the command. {@code openapi.yaml} explains each field, and
 * {@code OpenApiTest} checks that both have the same ones. Words such as a state are strings, because a later store may have
 * more of them. Start reading at {@code json.JsonRecords}.
 */
@NullMarked
package io.quarkiverse.raftconfig.api;

import org.jspecify.annotations.NullMarked;
