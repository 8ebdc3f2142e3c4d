package io.quarkiverse.raftconfig.rest.properties;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.RequestTimeout;
import io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability;
import io.quarkiverse.raftconfig.writes.model.WriteSchedule;

/**
 * When a write is made, and what its response waits for.
 *
 * @param trial of the new values; null to write them at once
 * @param schedule when the write begins and ends
 * @param await whether the response waits for the running instances
 */
public record WriteTiming(RequestTimeout timeout, @Nullable TrialReport trial, WriteSchedule schedule, Await await) {

    public enum Await {
        NONE,
        /** {@code Prefer: await-beans}: waits a moment, and reports only what has rejected a value. */
        BRIEFLY,
        /** {@code await=applied}: waits until the timeout, and also reports which instances use the write. */
        APPLIED
    }

    static Await readAwait(ApiCall call, WriteRoute route) {
        if (!route.has(Capability.AWAIT)) {
            return Await.NONE;
        } else if (call.oneOf("await", "applied") != null) {
            return Await.APPLIED;
        }
        return call.preferences().contains("await-beans") ? Await.BRIEFLY : Await.NONE;
    }

    static @Nullable TrialReport readTrial(ApiCall call, WriteRoute route, boolean isDryRun) {
        if (!route.has(Capability.TRIAL)) {
            return null;
        }
        String trial = call.get("trial");
        TrialParameters parameters = TrialParameters.of(call);
        boolean isTried = trial != null && !trial.equals("none");
        boolean sendsEvents = !(route.has(Capability.TEXT_RESPONSE) && call.wantsOnlyText()) && call.wantsEvents(isTried);
        if (trial == null || !isTried) {
            parameters.given().forEach(it -> call.checks().addViolation(it, ReasonCode.NEEDS_TRIAL.of()));
            return null;
        } else if (isDryRun) {
            call.checks().addViolation("trial", "must not be sent together with dryRun");
        }
        Duration duration = TrialParameters.duration(trial);
        if (duration == null) {
            call.checks().addViolation("trial", "must be a duration of " + WriteOptions.TRIAL_MIN.toSeconds() + "s to "
                    + WriteOptions.TRIAL_MAX.toHours() + "h, such as 20s or 15m");
            return null;
        }
        return new TrialReport(duration, parameters, call.context(), sendsEvents);
    }

    static WriteSchedule readSchedule(ApiCall call, WriteRoute route, @Nullable TrialReport trial) {
        if (!route.has(Capability.SCHEDULE)) {
            return WriteSchedule.NOW;
        }
        WriteSchedule schedule = ScheduleParameters.read(call.get("at"), call.get("until"), call.checks());
        if (trial != null && schedule.isLater()) {
            call.checks().addViolation("trial",
                    "must not be sent together with at. Try the value when the change is to begin");
        }
        return schedule;
    }

    /** The rest of the timeout. A write with a trial gets the whole timeout, which begins after the trial. */
    Duration timeLeft() {
        return trial != null ? timeout.whole() : timeout.left();
    }
}
