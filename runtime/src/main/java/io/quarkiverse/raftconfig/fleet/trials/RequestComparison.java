package io.quarkiverse.raftconfig.fleet.trials;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence;
import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence.Period;
import io.quarkiverse.raftconfig.fleet.trials.RouteComparison.Outcomes;
import io.quarkiverse.raftconfig.fleet.trials.TrialHealthProbe.Phase;

/**
 * Compares the requests of an instance during one trial with those before it, for each route and for all together (
 * docs/design/safe-changes.md). Its memory depends neither on the number of requests nor on the duration. Not thread-safe.
 */
public final class RequestComparison {
    /** The route of the requests that match no template, and of those beyond {@link #ROUTES_MAX}. */
    public static final String OTHER_ROUTES = "other paths";

    /** In place of a status: the client has left, or the application has not handled the request. */
    public static final int NO_OUTCOME = 0;

    /** Busy routes come early, so the first ones include them. */
    static final int ROUTES_MAX = 300;
    private static final int WAITING_MAX = 10_000;
    /** A slow request takes so many times the median of its route. */
    private static final int SLOW_FACTOR = 2;
    /** A second of a burst has more than so many times the usual requests. */
    private static final int BURST_FACTOR = 2;
    /** More requests for longer than this are the new normal, and not a burst. */
    private static final int BURST_SECONDS_MAX = 5;
    /** A request hangs after this many times the least difference of a slow one, unless its route is slow anyway. */
    private static final int HANGS_FACTOR = 30;
    /** With too few requests, the test would not notice if this share of the good ones failed. */
    private static final double NOTICEABLE = 0.25;

    private final long slowerMillisMin;
    private final SortedMap<String, Route> routes = new TreeMap<>();
    private final Set<Request> waiting = new LinkedHashSet<>();
    private Phase phase = Phase.BEFORE;
    private long phaseBeganMillis;
    private long sampledMillis;
    private long secondsBefore;
    private RouteComparison all = new RouteComparison("", Outcomes.NONE, 0, Long.MAX_VALUE);
    private long begunSinceSample;
    private long busySeconds;
    private boolean hasSeenWork;
    /** Whether the application has returned an error that its route did not return before the trial. */
    private boolean hasNewErrors;

    /** A request in progress. */
    public static final class Request {
        private final long beganMillis;
        private String route;
        /** In which its response has begun; null before that. */
        private @Nullable Phase respondedIn;
        private boolean isTimed;
        private boolean hasHung;
        private boolean isOver;

        private Request(long beganMillis, String route) {
            this.beganMillis = beganMillis;
            this.route = route;
        }

        /** The server has matched it, which is after its begin. */
        public void routed(String matched) {
            route = matched;
        }
    }

    private static final class Route {
        final RequestCounts before = new RequestCounts();
        RequestCounts inPhase = new RequestCounts();
        RequestCounts sinceSample = new RequestCounts();
        @Nullable
        RouteComparison comparison;
        long hangsMillis = Long.MAX_VALUE;
        boolean hangs;
    }

    /** @param slowerMillisMin by how much a slow request exceeds the median of its route, at least */
    public RequestComparison(long now, long slowerMillisMin) {
        this.slowerMillisMin = slowerMillisMin;
        this.phaseBeganMillis = now;
        this.sampledMillis = now;
    }

    /** @param route its method and template */
    public Request began(long now, String route) {
        Request request = new Request(now, route);
        begunSinceSample++;
        if (waiting.size() < WAITING_MAX) {
            waiting.add(request);
        }
        return request;
    }

    /** The response begins, which ends the time of the request. Later calls for the same request have no effect. */
    public void responded(long now, Request request, int status) {
        waiting.remove(request);
        if (request.isOver || request.respondedIn != null) {
            return;
        }
        request.respondedIn = phase;
        Route route = route(request.route);
        if (!request.hasHung && !countIfHanging(now, request, route)) {
            route.sinceSample.prompt++;
        }
        if (!request.isTimed) {
            route.sinceSample.addTime(now - request.beganMillis, status);
        }
    }

    /**
     * The response is complete, or has broken off. Later calls for the same request have no effect.
     *
     * @param status the HTTP status for what the caller has seen, or {@link #NO_OUTCOME}
     */
    public void ended(long now, Request request, int status) {
        responded(now, request, status);
        // A response that has begun with other values says nothing about the present ones.
        if (request.isOver || request.respondedIn != phase) {
            return;
        }
        request.isOver = true;
        Route route = route(request.route);
        RequestCounts counts = route.sinceSample;
        if (request.route.equals(OTHER_ROUTES) && (status == 404 || status == 405)) {
            counts.stray++;
        } else if (status != NO_OUTCOME) {
            counts.addStatus(status);
            noteWork(route, status);
        }
    }

    /** A request without a login has not reached the code of the application. Other refusals count if they can be compared. */
    private void noteWork(Route route, int status) {
        if (status / 100 == 4 && (status == 401 || route.before.answered == 0)) {
            return;
        }
        if (status < 400 || route.before.errorsLike(status) > 0) {
            hasSeenWork = true;
        } else {
            hasNewErrors = true;
        }
    }

    private Route route(String name) {
        return routes.computeIfAbsent(routes.size() < ROUTES_MAX || routes.containsKey(name) ? name : OTHER_ROUTES,
                it -> new Route());
    }

    /** To be called about once a second. The phases of one trial only advance. */
    public Observation sample(long now, Phase next) {
        if (next != phase) {
            begin(now, next);
        }
        long usual = all.before.answered() + all.before.stray() + secondsBefore;
        busySeconds = begunSinceSample * secondsBefore > BURST_FACTOR * usual ? busySeconds + 1 : 0;
        boolean isBurst = busySeconds > 0 && busySeconds <= BURST_SECONDS_MAX;
        begunSinceSample = 0;
        sampledMillis = now;
        if (phase == Phase.BEFORE) {
            routes.values().forEach(RequestComparison::endSecond);
            return new Findings(level()).with(TrialEvidence.counted(false, 0, during().asPeriod(), Period.EMPTY));
        }
        timeWaitingRequests(now);
        Findings findings = new Findings(level());
        int durationFactor = Significance.durationFactor(now - phaseBeganMillis);
        Outcomes second = Outcomes.NONE;
        for (var entry : routes.entrySet()) {
            Route route = entry.getValue();
            RouteComparison comparison = comparison(entry.getKey(), route);
            Outcomes ofRoute = Outcomes.of(route.sinceSample, comparison.slowMillis());
            comparison.add(ofRoute, route.hangs, isBurst);
            comparison.addTo(findings, durationFactor);
            second = second.and(comparison.forAllRoutes(ofRoute));
            endSecond(route);
        }
        all.add(second, routes.values().stream().anyMatch(it -> it.hangs), isBurst);
        if (routes.size() > 1) {
            all.addTo(findings, durationFactor);
        }
        Observation observation = findings.with(evidence());
        hasSeenWork |= hasNewErrors && !observation.worse().isEmpty();
        return observation;
    }

    private static void endSecond(Route route) {
        if (route.sinceSample.prompt + route.sinceSample.hung + route.sinceSample.timed + route.sinceSample.answered
                + route.sinceSample.stray > 0) {
            route.inPhase.add(route.sinceSample);
            route.sinceSample = new RequestCounts();
        }
    }

    /**
     * Until an instance uses the values, all its requests show what is usual. The values have arrived at some time since the
     * last sample, so the requests that have ended since then count for neither period.
     */
    private void begin(long now, Phase next) {
        for (Request request : waiting) {
            if (request.beganMillis < sampledMillis - slowerMillisMin && !request.isOver) {
                // It may be a long poll. It counts as endless, so that later ones don't seem slow.
                request.isOver = true;
                if (!request.isTimed) {
                    route(request.route).inPhase.addTime(Long.MAX_VALUE, NO_OUTCOME);
                }
            }
        }
        waiting.removeIf(it -> it.isOver);
        secondsBefore += (sampledMillis - phaseBeganMillis + 500) / 1_000;
        Outcomes before = Outcomes.NONE;
        for (var entry : routes.entrySet()) {
            Route route = entry.getValue();
            route.before.add(route.inPhase);
            route.inPhase = new RequestCounts();
            route.sinceSample = new RequestCounts();
            route.comparison = null;
            before = before.and(comparison(entry.getKey(), route).before);
        }
        all = new RouteComparison("all routes", before, secondsBefore, Long.MAX_VALUE);
        phase = next;
        phaseBeganMillis = now;
        hasSeenWork = false;
        hasNewErrors = false;
    }

    private RouteComparison comparison(String name, Route route) {
        if (route.comparison == null) {
            long median = route.before.medianMillis();
            long slowMillis = median == Long.MAX_VALUE ? median
                    : RequestCounts.roundedUp(Math.max(SLOW_FACTOR * median, median + slowerMillisMin));
            long hangsMillisMin = HANGS_FACTOR * slowerMillisMin;
            route.hangsMillis = RequestCounts.roundedUp(!route.before.hasUsualTime() ? hangsMillisMin
                    : slowMillis == Long.MAX_VALUE ? slowMillis : Math.max(hangsMillisMin, SLOW_FACTOR * slowMillis));
            route.comparison = new RouteComparison(name, Outcomes.ofEarlier(route.before, slowMillis, route.hangsMillis),
                    secondsBefore, slowMillis);
        }
        return route.comparison;
    }

    /** A request counts as slow as soon as it is, because it may never end. */
    private void timeWaitingRequests(long now) {
        routes.values().forEach(it -> it.hangs = false);
        for (Request request : waiting) {
            Route route = route(request.route);
            request.hasHung = request.hasHung || countIfHanging(now, request, route);
            route.hangs |= request.hasHung;
            if (route.comparison != null && now - request.beganMillis > route.comparison.slowMillis()) {
                route.hangs = true;
                if (!request.isTimed) {
                    request.isTimed = true;
                    route.sinceSample.addTime(now - request.beganMillis, NO_OUTCOME);
                }
            }
        }
    }

    private boolean countIfHanging(long now, Request request, Route route) {
        boolean hangs = now - request.beganMillis > route.hangsMillis;
        route.sinceSample.hung += hangs ? 1 : 0;
        return hangs;
    }

    private double level() {
        return Significance.level(routes.size(), sampledMillis - phaseBeganMillis);
    }

    private TrialEvidence evidence() {
        Outcomes during = during();
        return TrialEvidence.counted(isConclusive(during), used().size(), all.before.asPeriod(), during.asPeriod());
    }

    private Outcomes during() {
        return routes.values().stream()
                .map(it -> Outcomes.of(it.inPhase, it.comparison == null ? Long.MAX_VALUE : it.comparison.slowMillis()))
                .reduce(Outcomes.NONE, Outcomes::and);
    }

    private Set<String> used() {
        Set<String> used = new TreeSet<>(routes.keySet());
        used.removeIf(it -> route(it).inPhase.answered == 0);
        return used;
    }

    private boolean isConclusive(Outcomes during) {
        long earlier = Episode.weighted(all.before.answered(), secondsBefore);
        long later = Episode.weighted(during.answered(), (sampledMillis - phaseBeganMillis) / 1_000);
        double usual = earlier == 0 ? 0 : (double) all.before.failed() / all.before.answered();
        return Significance.probability(Math.round((usual + NOTICEABLE * (1 - usual)) * later), later,
                Math.round(usual * earlier), earlier) < level() / Significance.STRICTER;
    }

    /**
     * Whether the requests of this phase can judge the values. They can't if all have got new errors, but too few or too
     * briefly for an objection.
     */
    public boolean hasSeenWork() {
        return hasSeenWork;
    }

    /** How much the last sample knows, such as {@code 412 HTTP requests on 3 routes}. */
    public String summary() {
        Outcomes during = during();
        String requests = during.answered() + (during.answered() == 1 ? " HTTP request" : " HTTP requests");
        if (phase == Phase.BEFORE || during.answered() == 0) {
            return requests;
        }
        Set<String> used = used();
        long unknown = used.stream().filter(it -> route(it).before.answered == 0).count();
        String seen = requests + " on " + used.size() + (used.size() == 1 ? " route" : " routes");
        if (hasNewErrors && !hasSeenWork) {
            return seen + " (none has succeeded)";
        } else if (!isConclusive(during)) {
            return seen + " (too few to notice anything but a total failure)";
        }
        return unknown > 0 ? seen + " (" + unknown + " without an earlier request to compare with)" : seen;
    }
}
