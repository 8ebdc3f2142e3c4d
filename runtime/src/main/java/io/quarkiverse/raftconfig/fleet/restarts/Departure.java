package io.quarkiverse.raftconfig.fleet.restarts;

/**
 * The stages through which an instance leaves for a restart. Thread-safe.
 *
 * <pre>
 * STAYING --claim--> CLAIMED --drain--> DRAINING --time--> DRAINED --exit--> EXITING
 * </pre>
 *
 * Until the exit, the instance returns to {@code STAYING} if it is told to, or if the next order does not come in time. So a
 * caller that dies leaves no instance out of the load balancer.
 */
public final class Departure {

    /** The order is part of the format. */
    public enum Stage {
        STAYING,
        /** It is still ready, but other restarts count it as down. */
        CLAIMED,
        /** It is not ready, and waits until the load balancer has noticed. */
        DRAINING,
        DRAINED,
        EXITING
    }

    /** @param claim rises with each departure, so that an order for an earlier one does nothing */
    public record Position(Stage stage, long claim) {
    }

    /** Kubernetes sends one probe after the other. One that has begun still succeeds, and then three must fail by default. */
    public static final int PROBES = 4;

    private final long quickDrainMillis;
    private final long orderMillis;
    private Stage stage = Stage.STAYING;
    private long claim;
    private long sinceMillis;
    private long checkMillis;
    private long asideUntilMillis = Long.MIN_VALUE;

    /**
     * @param quickDrainMillis the drain time if the health checks answer at once
     * @param orderMillis how long the instance waits for the next order
     */
    public Departure(long quickDrainMillis, long orderMillis) {
        this.quickDrainMillis = quickDrainMillis;
        this.orderMillis = orderMillis;
    }

    /** The health checks of the application have taken this long. During a departure, the slowest time counts. */
    public synchronized void checksTook(long now, long millis) {
        checkMillis = position(now).stage() == Stage.STAYING ? millis : Math.max(checkMillis, millis);
    }

    /** How long the load balancer needs to notice a change. Each of its probes waits for all checks, even if one is down. */
    public synchronized long drainMillis() {
        return quickDrainMillis + PROBES * checkMillis;
    }

    /** @param now monotonic milliseconds */
    public synchronized Position position(long now) {
        if (stage == Stage.DRAINING && now - sinceMillis >= drainMillis()) {
            stage = Stage.DRAINED;
            sinceMillis += drainMillis();
        }
        boolean waitsForOrder = stage == Stage.CLAIMED || stage == Stage.DRAINED;
        if (waitsForOrder && now - sinceMillis > orderMillis) {
            stage = Stage.STAYING;
        }
        return new Position(stage, claim);
    }

    /** Whether the readiness check must be down. */
    public synchronized boolean hasLeftLoadBalancer(long now) {
        return now < asideUntilMillis || position(now).stage().compareTo(Stage.DRAINING) >= 0;
    }

    /**
     * Keeps a new process out of the load balancer while a restart finds it not live, because its supervisor may kill it
     * without a drain. That ends by itself if the restart asks no more.
     */
    public synchronized void standAside(long now, boolean isNeeded) {
        asideUntilMillis = isNeeded ? now + orderMillis : Long.MIN_VALUE;
    }

    /** Returns whether the order has changed the stage. */
    public synchronized boolean obey(long now, ExitOrder order) {
        Stage before = position(now).stage();
        Stage after = switch (order.kind()) {
            case CLAIM -> before == Stage.STAYING ? Stage.CLAIMED : before;
            case DRAIN -> before == Stage.CLAIMED ? Stage.DRAINING : before;
            case EXIT -> before == Stage.DRAINED ? Stage.EXITING : before;
            case STAY -> before == Stage.EXITING ? before : Stage.STAYING;
        };
        if (order.claim() != claim || after == before) {
            return false;
        }
        claim += after == Stage.CLAIMED ? 1 : 0;
        stage = after;
        sinceMillis = now;
        return true;
    }
}
