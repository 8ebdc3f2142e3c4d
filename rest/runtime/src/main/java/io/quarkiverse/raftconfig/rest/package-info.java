/**
 * The HTTP API. {@link RequestFilter} checks each request, {@link ApiResource} has all routes and passes the request to the
 * class that handles it, such as {@code properties.PropertyReads}, and {@link Responder} responds with the result.
 * <p>
 * The API is part of another application. So it registers no global exception mappers or filters, and does not use the
 * application's JSON mapper. Nothing here blocks.
 */
@NullMarked
package io.quarkiverse.raftconfig.rest;

import org.jspecify.annotations.NullMarked;
