/**
 * What every operation of the API uses to read its request and to build its response. Nothing here knows a route or a right.
 * Start at {@link ApiCall} and {@link Responses}.
 */
@NullMarked
package io.quarkiverse.raftconfig.rest.http;

import org.jspecify.annotations.NullMarked;
