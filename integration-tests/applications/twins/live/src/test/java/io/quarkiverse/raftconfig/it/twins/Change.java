package io.quarkiverse.raftconfig.it.twins;

import java.util.ArrayList;
import java.util.List;

/**
 * A property that the tests change, and what the response must say.
 *
 * @param values has {@code #} in place of a number that differs in each round
 * @param place a part of the name of the place that is not live; empty if all are
 */
record Change(String name, String values, Kind kind, String place) {

    static final boolean HAS_MESSAGING_AND_REDIS = Boolean
            .parseBoolean(System.getProperty("twins.messaging-and-redis", "true"));

    /** The answers to a new value. Beans that are created late exist from the second round on. */
    enum Kind {
        LIVE,
        /** A bean lists the names, and nothing reads this one. The bean is live, but that is not known before. */
        LISTED,
        /** Its only reader stays. */
        KEPT,
        /** One reader is live, and another one stays. */
        SHARED,
        /** As {@link #KEPT}, in a bean that is created late. With {@code all}, that gets the value of its creation. */
        KEPT_LATE,
        /** As {@link #SHARED}, with such a bean. */
        SHARED_LATE,
        /** It is live until a bean that is created late copies it, in a way that the build does not see. */
        COPIED_LATE,
        /** Only {@code safe} holds it, because a loop must not see two values. */
        LOOPED,
        /** One reader is live, and not even a restart brings the stored value to another one. */
        PARTLY_IGNORED,
        /** Not even a restart brings the stored value. As with the one before, a write must insist. */
        IGNORED;

        boolean isKept(boolean isSafe, boolean lateBeansExist) {
            return switch (this) {
                case LIVE, LISTED, PARTLY_IGNORED, IGNORED -> false;
                case LOOPED -> isSafe;
                case KEPT, SHARED -> true;
                case KEPT_LATE, SHARED_LATE -> isSafe || lateBeansExist;
                case COPIED_LATE -> lateBeansExist;
            };
        }

        boolean isIgnored() {
            return this == PARTLY_IGNORED || this == IGNORED;
        }

        String effect(boolean isSafe, boolean lateBeansExist) {
            return switch (this) {
                case LIVE, PARTLY_IGNORED -> "live";
                // The bean that lists the names may also use the ignored one.
                case LISTED, IGNORED -> "unknown";
                case KEPT, KEPT_LATE -> "restart";
                case SHARED, SHARED_LATE, COPIED_LATE, LOOPED -> isSafe && isKept(isSafe, lateBeansExist) ? "restart" : "live";
            };
        }
    }

    static List<Change> all() {
        List<Change> changes = new ArrayList<>(List.of(
                live("hello.text", "text#"),
                // Clients
                live("patient.path", "text#"),
                live("anywhere.tenant", "text#"),
                live("filter.tenant", "text#"),
                live("per-request.path", "text#"),
                live("farewell.path", "text#"),
                live("stamp.text", "text#"),
                // Doors
                live("door.code", "text#"),
                kept("door.guard", "text#", "Guard#name"),
                new Change("door.frame", "text#", Kind.IGNORED, "Frame#color"),
                // Jobs
                live("report.every", "#h"),
                live("paused.every", "#s"),
                // Owners
                kept("dispatcher.name", "text#", "Dispatcher#name"),
                kept("greeter.word", "text#", "PlainGreeter#word"),
                kept("sessions.user", "text#", "Sessions#user"),
                kept("tank.liters", "#", "Tank"),
                kept("tickets.prefix", "text#", "Tickets#prefix"),
                // Readers
                live("door.sign", "text#"),
                kept("excluded.text", "text#", "Excluded#text"),
                live("hours.opens", "#"),
                live("matcher.pattern", "text#"),
                shared("scan.deep", "true", "the start"),
                shared("mail.host", "text#", "Producers"),
                kept("label.text", "text#", "Producers#text"),
                shared("quota.limit", "#", "Counter#limit"),
                new Change("archive.days", "#", Kind.SHARED_LATE, "Archive#days"),
                new Change("archive.folder", "text#", Kind.KEPT_LATE, "Archive#folder"),
                new Change("maps.zoom", "#", Kind.SHARED_LATE, "Atlas"),
                new Change("maps.style", "text#", Kind.COPIED_LATE, "Atlas"),
                new Change("legend.title", "text#", Kind.COPIED_LATE, "Atlas"),
                new Change("compass.north", "text#", Kind.COPIED_LATE, "Atlas"),
                // Groups
                live("partner.api.url", "text#"),
                shared("partner.api.user", "text#", "Producers#login()"),
                shared("partner.host", "text#", "Producers#address()"),
                live("partner.motto", "text#"),
                shared("partner.db.schema", "text#", "Producers#database()"),
                live("partner.dry-run", "true"),
                shared("sizes.threads", "#", "Workers#start()"),
                live("banner.text", "text#"),
                live("announcer.text", "text#"),
                // Lookalikes
                live("visits.page", "text#"),
                live("calls.target", "text#"),
                kept("queue.length", "#", "Queue#length"),
                live("tested.text", "text#"),
                kept("thermometer.unit", "text#", "Thermometer#unit"),
                live("factory.name", "text#"),
                live("parser.prefix", "text#"),
                kept("remembering.size", "#", "Remembering#size"),
                // Loops
                new Change("paging.size", "#", Kind.LOOPED, "Loops#pages()"),
                live("paging.step", "#"),
                live("paging.paused", "true"),
                // Exports
                new Change("export.size", "#", Kind.LOOPED, "Exports#readingAgain()"),
                live("export.batch", "#"),
                // FirstCalls
                shared("gateway.host", "text#", "FirstCalls#address()"),
                live("gateway.greeting", "text#"),
                // Outsiders
                live("bouncer.text", "text#"),
                live("valve.label", "text#"),
                // Caches
                live("rates.expiry", "#h"),
                kept("prices.currency", "text#", "Prices"),
                shared("tax.percent", "#", "Totals"),
                shared("shipping.cents", "#", "Totals"),
                shared("margin.percent", "#", "Margin#percent"),
                live("footer.text", "text#"),
                shared("rebate.percent", "#", "Rebate#percent()"),
                shared("coupon.percent", "#", "Coupon#percent()"),
                // EarlyBeans
                new Change("scoped.seal", "text#", Kind.PARTLY_IGNORED, "EarlyBeans$Seal"),
                // ScopedBeans
                live("scoped.poller", "text#"),
                new Change("scoped.features.new", "text#", Kind.LISTED, ""),
                live("scoped.till", "text#"),
                live("scoped.connection", "text#")));
        if (HAS_MESSAGING_AND_REDIS) {
            changes.add(kept("orders.warehouse", "text#", "Orders#warehouse"));
        }
        return changes;
    }

    /** Never the deployed one. Rounds are counted from 1. */
    String value(int round) {
        return values.replace("#", String.valueOf(round + 1));
    }

    /** Whether only the twins with the extension have this property, observation or event. */
    static boolean isScoped(String name) {
        return name.startsWith("scoped.");
    }

    private static Change live(String name, String values) {
        return new Change(name, values, Kind.LIVE, "");
    }

    private static Change shared(String name, String values, String place) {
        return new Change(name, values, Kind.SHARED, place);
    }

    private static Change kept(String name, String values, String place) {
        return new Change(name, values, Kind.KEPT, place);
    }
}
