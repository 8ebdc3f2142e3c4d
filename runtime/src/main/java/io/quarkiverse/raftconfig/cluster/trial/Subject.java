package io.quarkiverse.raftconfig.cluster.trial;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.cluster.follow.Tally;
import io.quarkiverse.raftconfig.cluster.follow.Tally.InstanceResult;
import io.quarkiverse.raftconfig.cluster.follow.Tally.Use;
import io.quarkiverse.raftconfig.cluster.follow.Tally.Vote;

/** The application of this node in one trial. It tries the values only if it was healthy before. */
final class Subject {

    private final LocalInstance self;
    private final TimeLimits limits;
    private @Nullable HealthSample last;
    private long sampledAtMillis;
    private boolean wasReady;
    private boolean isTrying;
    private long triesSinceMillis;
    private @Nullable String objection;
    /** Null if the conductor does not want to know. */
    private @Nullable Use use;

    /** @param declares whether it declares one of the properties; null if it does not know their names */
    Subject(LocalInstance self, @Nullable Boolean declares, TimeLimits limits) {
        this.self = self;
        this.limits = limits;
        this.use = declares == null ? null : declares ? Use.IDLE : Use.UNDECLARED;
    }

    boolean isTrying() {
        return isTrying;
    }

    boolean isReady() {
        return last != null && last.problem() == null;
    }

    void begin(long now) {
        if (!isTrying && isReady()) {
            isTrying = true;
            triesSinceMillis = now;
        }
    }

    /** Two bad samples in a row are an objection: one may have another cause. */
    void sampled(long now, HealthSample sample) {
        boolean isSecond = isTrying && last != null && last.problem() != null && last.beganAtMillis() >= triesSinceMillis;
        if (isSecond && sample.problem() != null && objection == null) {
            objection = sample.problem();
        }
        if (isTrying && sample.beganAtMillis() >= triesSinceMillis && sample.hasSeenWork() && use == Use.IDLE) {
            use = Use.AT_WORK;
        }
        last = sample;
        sampledAtMillis = now;
    }

    /** From now on, others use the values. */
    void watches() {
        wasReady = isReady();
    }

    /** Whether it has a problem since then, without the values. */
    Tally withoutValues() {
        return wasReady && !isReady() ? Tally.FAILING_WITHOUT_VALUES : Tally.NOBODY;
    }

    /** Before the trial: whether it could try the values. */
    Tally readiness() {
        if (last == null) {
            return Tally.open(1);
        }
        return withUse(isReady() ? Tally.of(self.build(), result(Vote.FINE, last.by())) : Tally.SKIPPED);
    }

    private Tally withUse(Tally tally) {
        return use == null ? tally : tally.using(self.build(), use);
    }

    Tally opinion(long now) {
        if (!isTrying) {
            return Tally.SKIPPED.and(withoutValues());
        } else if (objection != null) {
            return withUse(Tally.of(self.build(), result(Vote.OBJECTED, objection)));
        }
        HealthSample sample = last;
        boolean isFine = sample != null && sample.problem() == null && sample.beganAtMillis() >= triesSinceMillis
                && now - sampledAtMillis <= limits.sampleAgeMillis();
        return withUse(Tally.of(self.build(), result(isFine ? Vote.FINE : Vote.OPEN, sample == null ? "" : sample.by())));
    }

    private InstanceResult result(Vote vote, String text) {
        return new InstanceResult(self.node(), self.build().application(), vote, text);
    }
}
