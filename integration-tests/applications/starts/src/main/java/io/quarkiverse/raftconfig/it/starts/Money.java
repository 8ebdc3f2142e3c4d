package io.quarkiverse.raftconfig.it.starts;

/** Has no implicit converter. */
public record Money(long cents) {
}
