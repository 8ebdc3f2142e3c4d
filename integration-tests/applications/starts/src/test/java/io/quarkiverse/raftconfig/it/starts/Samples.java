package io.quarkiverse.raftconfig.it.starts;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Generates writes for each part of the application. They don't say whether they are good: a real start decides that. */
final class Samples {

    static final String COFFEE = Coffee.class.getName();
    static final String BANK = Bank.class.getName();

    /** Each fits some types. */
    private static final List<String> TEXTS = List.of("", "abc", "2s", "1,2", "1.5", "true", "monday", "99999999999999999999");

    private final Random random;
    private final List<Sample> samples = new ArrayList<>();

    private Samples(long seed) {
        random = new Random(seed);
    }

    static List<Sample> all(long seed) {
        Samples all = new Samples(seed);
        all.ofSingleValues();
        all.ofListsAndMaps();
        all.ofGroups();
        all.ofInjectionPoints();
        all.ofExtensions();
        return all.samples;
    }

    private void ofSingleValues() {
        any("name", "shop.name");
        any("seats", "shop.seats", "9001");
        any("delay", "shop.opens.after", "PT5M");
        any("floor", "shop.floor");
        any("closedOn", "shop.closed-on", "SUNDAY");
        only("host", "shop.host", "db.acme.test.", "3scale", "10.0.0.7", "::1", "two words", "10.0.0.256");
        any("pin", "shop.pin");
        any("rent", "base.rent");
        any("color", "shop.color", "ff");
        any("zip", "shop.zip");
        any("retries", "bean.retries");
        any("perDay", "rates.per_day");
        any("perDay", "tariff.per_day");
        any("most", "limits.most");
        only("seats", "%prod.shop.seats", "12", "many");
        only("nothing", "%dev.shop.seats", "12");
        only("nothing", "shop.notes.today", "x");
        only("nothing", "shop.seat", "1");
        only("nothing", "rates.per-day", "1");
        only("nothing", "limits.other", "1");
        any("nothing", "nobody.reads.this");
    }

    private void ofListsAndMaps() {
        any("sizes", "shop.sizes");
        any("sizes", "shop.sizes[3]");
        any("labels", "shop.labels.app.kubernetes.io/name");
        only("labels", "shop.labels.\"a.b\"", "x");
        only("labels", "shop.labels.a[0]", "x");
        together("labels", "shop.labels.a", "x", "shop.labels.b", "y", "shop.labels.c", "z");
        together("labels", "shop.labels.a", "x", "shop.labels.\"a\"", "y");
        any("byYear", "shop.by-year.2026");
        only("byYear", "shop.by-year.soon", "1");
        any("codes", "shop.codes.at");
        any("codes", "shop.codes.eu.west[0]");
        any("stock", "shop.stock.cups.blue");
        any("stock", "shop.stock.cups.dark.blue");
        any("masks", "shop.masks.low", "ff");
        only("flags", "shop.flags.ff", "on");
        only("flags", "shop.flags.zz", "on");
        only("weights", "shop.weights", "a:2 b:3", "a=2;b=3");
        only("weights", "shop.weights.a", "2");
    }

    private void ofGroups() {
        for (String group : List.of("fees.new", "fees.\"a.b\"", "steps[0]", "tip")) {
            String part = group.split("\\W", -1)[0];
            together(part, "shop." + group + ".percent", number(), "shop." + group + ".label", "x");
            together(part, "shop." + group + ".percent", text(), "shop." + group + ".label", "x");
            only(part, "shop." + group + ".percent", "5");
        }
        together("fees", "shop.fees.a.percent", "5", "shop.fees.\"a\".label", "x");
        any("offers", "shop.offers.spring.price");
        any("rateOffers", "rates.offers.spring.price");
        any("rateOffers", "tariff.offers.autumn.price");
        any("tills", "shop.tills.drawers");
        any("tills", "shop.tills.second.drawers");
        only("doors", "shop.doors.front.drawers", "2", "abc");
        only("doors", "shop.doors.back.drawers", "2");
        only("beanPool", "bean.pool.max-size", "5");
    }

    private void ofInjectionPoints() {
        any("mass", "bag.mass");
        any("mass", "bag.weight", "heavy");
        any("prices", "prices.6");
        only("prices", "prices.dozen", "90");
        only("prices", "prices", "1=2;3=4", "a=2");
        any("ports", "ports");
        any("ports", "ports[0]");
        only("ports", "ports[0].name", "x");
        any("zones", "zones", "monday,friday");
        any("levels", "levels");
        any("deposit", "deposit");
        any("queuePort", "base.port");
        any("queueLength", "queue.length");
        any("motto", "door.motto");
        any("greeting", "door.greeting");
        any("greeting", "door.hello");
        only("payment", "payment.kind", "card", "cash", "");
    }

    private void ofExtensions() {
        any("timeout", COFFEE + "/recommend/Timeout/value", "2s", "-1");
        any("timeout", "Timeout/value");
        only("timeout", COFFEE + "/recommend/Timeout/unit", "SECONDS", "fortnights");
        only("retry", COFFEE + "/recommend/Retry/maxRetries", "3", "-5");
        only("retry", COFFEE + "/recommend/Retry/delay", "50", "200000");
        together("retry", "Retry/delay", "200000", "Retry/maxDuration", "300000");
        only("retry", "Retry/abortOn", "java.io.IOException", "no.such.Type");
        only("breaker", "CircuitBreaker/failureRatio", "0.25", "1.5");
        only("breaker", COFFEE + "/CircuitBreaker/enabled", "false");
        only("report", "report.cron", "*/5 * * * *", "0 */5 * * * ?", "off", "", "0 0 25 * * ?");
        only("report", "report.zone", "Europe/Vienna", "Mars/Olympus");
        only("sweep", "sweep.minutes", "7", "seven");
        only("sweep", "sweep.delay", "soon");
        any("readTimeout", "bank.timeout", "2s");
        any("readTimeout", "bank/mp-rest/readTimeout");
        any("connections", BANK + "/mp-rest/connection-pool-size", "abc");
        only("redirects", BANK + "/mp-rest/max-redirects", "3", "few");
        only("redirects", "bank/mp-rest/followRedirects", "true");
        only("nothing", "bank/mp-rest/connection-pool-size", "abc");
        only("crop", "farm.crop", "rye", "");
        any("bodySize", "quarkus.http.limits.max-body-size", "much", "20M");
        only("pool", "pool.most", "5", "0", "many");
        only("pool", "pool.least", "2", "21");
        together("pool", "pool.least", "21", "pool.most", "22");
        any("cache", "totals.size");
        only("cache", "totals.expiry", "2s", "soon");
    }

    /** A number, two texts, and {@code own} values. */
    private void any(String part, String name, String... own) {
        only(part, name, number(), text(), text());
        only(part, name, own);
    }

    private void only(String part, String name, String... values) {
        Stream.of(values).map(it -> new Sample(part, Map.of(name, it))).filter(it -> !samples.contains(it))
                .forEach(samples::add);
    }

    private void together(String part, String... namesAndValues) {
        Map<String, String> values = new TreeMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        samples.add(new Sample(part, values));
    }

    /** As a timeout in milliseconds, it is long enough for a busy machine. */
    private String number() {
        return String.valueOf(8000 + random.nextInt(1000));
    }

    private String text() {
        return TEXTS.get(random.nextInt(TEXTS.size()));
    }
}
