package io.quarkiverse.raftconfig.fleet.restarts;

/**
 * Moves one instance to the next stage of its {@link Departure}, or back. An order that comes late or twice does nothing.
 *
 * @param claim as the instance has last answered it
 */
public record ExitOrder(long process, long claim, Kind kind) {

    /** The order is part of the format. */
    public enum Kind {
        CLAIM,
        DRAIN,
        EXIT,
        STAY
    }

    static ExitOrder to(Instance instance, Kind kind) {
        return new ExitOrder(instance.process(), instance.claim(), kind);
    }
}
