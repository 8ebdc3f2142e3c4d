package io.quarkiverse.raftconfig.cluster.ports;

/**
 * Names a span of another node, as in the HTTP headers of W3C Trace Context.
 *
 * @param parent the header {@code traceparent}
 * @param state the header {@code tracestate}; empty if there is none
 */
public record TraceContext(String parent, String state) {
}
