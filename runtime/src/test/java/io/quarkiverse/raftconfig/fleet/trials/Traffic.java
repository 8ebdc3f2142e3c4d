package io.quarkiverse.raftconfig.fleet.trials;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;

/**
 * The requests and errors of one simulated instance, which it passes to the real comparisons.
 * <ul>
 * <li>Requests come at random. About every 20 s, five times as many come for one of the routes, for 1 to 3 s, and all take five
 * times as long.
 * <li>A quarter of the requests get 404, half of these from a route that exists.
 * <li>2 % fail with 500 and log an error. Half of these fail together, in outages of up to half a second.
 * <li>Times vary by a factor of about 2, and one request in 100 takes 1 to 5 s longer.
 * <li>About every 15 s, the garbage collector stops everything for up to 1.5 s.
 * <li>For one second after a new value, requests take 300 ms longer.
 * </ul>
 */
final class Traffic {
    /** What a value does. */
    enum Harm {
        NONE("nothing"),
        RATE_LIMIT("nine requests of ten get 429"),
        DELAY("each request takes 1.5 s longer"),
        PAYMENTS("each payment fails; they are a twentieth of the requests"),
        SOME_FAIL("a third of the requests fail"),
        JOB("a job that runs every 2 s logs an error each time");

        final String description;

        Harm(String description) {
            this.description = description;
        }
    }

    private record Route(String name, double share, double medianMillis, double notFound) {
    }

    private static final Route PAY = new Route("POST /pay", 0.05, 80, 0);
    private static final List<Route> ROUTES = List.of(new Route("GET /products/{id}", 0.4, 5, 0.3125),
            new Route("GET /products", 0.2, 20, 0), new Route(RequestComparison.OTHER_ROUTES, 0.125, 1, 1),
            new Route("GET /cart", 0.1, 8, 0), new Route("PUT /cart/{id}", 0.08, 15, 0), PAY,
            new Route("GET /search", 0.04, 150, 0), new Route("GET /report", 0.005, 1_200, 0));
    private static final double FAILING = 0.01;

    private record Response(long atMillis, RequestComparison.Request request, int status) {
    }

    /** Something that happens now and then, and lasts for a while. */
    private final class Spell {
        private final double everyMillis;
        private final long millisMin;
        private final long millisMax;
        private long beginsAt;
        long endsAt;
        Route route = PAY;

        Spell(double everyMillis, long millisMin, long millisMax) {
            this.everyMillis = everyMillis;
            this.millisMin = millisMin;
            this.millisMax = millisMax;
            this.endsAt = -uptimeMillis - 1;
        }

        boolean isOn(long at) {
            while (at >= endsAt) {
                beginsAt = endsAt + (long) (random.nextExponential() * everyMillis);
                endsAt = beginsAt + random.nextLong(millisMin, millisMax);
                route = anyRoute();
            }
            return at >= beginsAt;
        }
    }

    private final SplittableRandom random;
    private final double perMilli;
    private final long uptimeMillis;
    private final Harm harm;
    private final Spell burst;
    private final Spell outage;
    private final Spell pause;
    private final RequestComparison requests = new RequestComparison(0, 100);
    private final ErrorComparison errors;
    private final PriorityQueue<Response> responses = new PriorityQueue<>(Comparator.comparingLong(Response::atMillis));
    private double nextRequestAt;
    private long nextJobAt;
    private long changedAt = Long.MAX_VALUE;
    private long harmedFrom = Long.MAX_VALUE;

    /** The time is 0 when the instance is first asked. It has then run for {@code uptimeMillis}. */
    Traffic(SplittableRandom random, int requestsASecond, long uptimeMillis, Harm harm) {
        this.random = random;
        this.perMilli = requestsASecond / 1_000.0;
        this.uptimeMillis = uptimeMillis;
        this.harm = harm;
        this.burst = new Spell(20_000, 1_000, 3_000);
        this.outage = new Spell(30_000, 100, 500);
        this.pause = new Spell(15_000, 50, 1_500);
        this.errors = new ErrorComparison(-uptimeMillis);
        this.nextJobAt = random.nextLong(2_000);
        for (long second = -uptimeMillis; second < 0; second += 1_000) {
            logEarlierErrors(second, requestsASecond);
        }
        errors.beginTrial(0);
    }

    private void logEarlierErrors(long second, int requestsASecond) {
        double expected = 0;
        for (long at = second; at < second + 1_000; at += 100) {
            expected += requestsASecond / 10.0 * (burst.isOn(at) ? 5 : 1) * (outage.isOn(at) ? 1 : FAILING);
        }
        for (double sum = random.nextExponential(); sum < expected; sum += random.nextExponential()) {
            errors.logged(second, "com.acme.Failures");
        }
    }

    void getsValue(long now) {
        changedAt = now;
    }

    void isHarmedFrom(long millis) {
        harmedFrom = Math.min(harmedFrom, millis);
    }

    private Route anyRoute() {
        double left = random.nextDouble();
        for (Route route : ROUTES) {
            left -= route.share();
            if (left < 0) {
                return route;
            }
        }
        return PAY;
    }

    /** Lets the time pass, and takes a sample. */
    HealthSample sample(long now, Phase phase) {
        runUntil(now);
        Observation observation = requests.sample(now, phase).and(errors.sample(now, phase));
        return new HealthSample(now, null, requests.summary(), requests.hasSeenWork(), observation);
    }

    void runUntil(long now) {
        while (nextRequestAt < now) {
            long at = (long) nextRequestAt;
            respondUntil(at);
            boolean isBurst = burst.isOn(at);
            begin(at, isBurst && random.nextInt(5) > 0 ? burst.route : anyRoute(), isBurst);
            nextRequestAt += random.nextExponential() / (perMilli * (isBurst ? 5 : 1));
        }
        respondUntil(now);
    }

    private void begin(long at, Route route, boolean isBurst) {
        Harm now = at >= harmedFrom ? harm : Harm.NONE;
        double millis = route.medianMillis() * Math.exp(0.7 * random.nextGaussian()) * (isBurst ? 5 : 1)
                + (random.nextInt(100) == 0 ? random.nextLong(1_000, 5_000) : 0) + (pause.isOn(at) ? pause.endsAt - at : 0)
                + (at >= changedAt && at - changedAt < 1_000 ? 300 : 0) + (now == Harm.DELAY ? 1_500 : 0);
        boolean fails = outage.isOn(at) || random.nextDouble() < FAILING || (now == Harm.PAYMENTS && route.equals(PAY))
                || (now == Harm.SOME_FAIL && random.nextInt(3) == 0);
        int status = now == Harm.RATE_LIMIT && random.nextInt(10) > 0 ? 429
                : fails ? 500 : random.nextDouble() < route.notFound() ? 404 : 200;
        // A harmful value logs nothing for its requests, so that each kind of harm has to be found by itself.
        responses.add(new Response(at + (long) millis, requests.began(at, route.name()),
                status == 500 && now != Harm.NONE && now != Harm.JOB ? 503 : status));
    }

    private void respondUntil(long now) {
        while (!responses.isEmpty() && responses.peek().atMillis() <= now) {
            Response response = responses.remove();
            requests.ended(response.atMillis(), response.request(), response.status());
            if (response.status() == 500) {
                errors.logged(response.atMillis(), "com.acme.Failures");
            }
        }
        for (; nextJobAt <= now; nextJobAt += 2_000) {
            if (harm == Harm.JOB && nextJobAt >= harmedFrom) {
                errors.logged(nextJobAt, "com.acme.Job");
            }
        }
    }

    static List<Traffic> of(int instances, SplittableRandom random, int requestsASecond, long uptimeMillis, Harm harm) {
        List<Traffic> all = new ArrayList<>();
        for (int i = 0; i < instances; i++) {
            all.add(new Traffic(random.split(), requestsASecond, uptimeMillis, harm));
        }
        return all;
    }
}
