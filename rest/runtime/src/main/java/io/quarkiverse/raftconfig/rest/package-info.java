/**
 * The HTTP API. {@link RequestFilter} checks each request, {@link ApiResource} has all routes and passes the request to the
 * class that handles it, such as {@code properties.PropertyReads}, and {@link OperationRunner} responds with the result.
 * <ul>
 * <li>{@code properties} reads and writes properties, {@code imports} whole files, and {@code files} has their formats;
 * <li>{@code applications} shows what runs, and {@code cluster} shows the status and changes the members;
 * <li>{@code stream} sends the events of watches, and {@code spring} serves clients of Spring Cloud Config;
 * <li>{@code webhooks} sends events to other servers;
 * <li>{@code access} finds out who calls, and what they may do;
 * <li>{@code http} has what all of them use to read a request and to build a response.
 * </ul>
 * The API is part of another application. So it registers no global exception mappers or filters, and does not use the
 * application's JSON mapper. Nothing here blocks.
 */
@NullMarked
package io.quarkiverse.raftconfig.rest;

import org.jspecify.annotations.NullMarked;
