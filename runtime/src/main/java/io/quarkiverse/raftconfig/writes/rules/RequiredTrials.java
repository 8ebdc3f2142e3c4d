package io.quarkiverse.raftconfig.writes.rules;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.writes.model.TrialBeforeWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;

/**
 * {@link WriteRule#REQUIRED_TRIAL}: rejects new values of the properties in {@code names.trial} if the write has no trial. In
 * an emergency, people can undo a change, and administrators can give a reason instead.
 */
public record RequiredTrials(WriteValidator validator) {
    void check(Write write, ClientVisibleState state) {
        TrialBeforeWrite trial = write.trial();
        if (trial != null && trial.leavesOut()) {
            write.rights().requireAdmin("a trial that leaves out applications");
        }
        List<String> exempted = exempted(write);
        if (!exempted.isEmpty()) {
            AdminExemption.FROM_TRIAL.check(write, exempted);
        } else if (validator.names().haveTrials() && !write.is(Write.Option.DRY_RUN)) {
            WriteErrors.refuse(write.changes().stream().flatMap(it -> Stream.ofNullable(problem(it, write, state))
                    .map(problem -> problem.at(PropertyName.printable(it.name())))).distinct().toList());
        }
    }

    /** {@link WriteRule#TRIAL_TERMS}. */
    void checkTerms(Write write, ClientVisibleState state) {
        TrialBeforeWrite trial = write.trial();
        String name = trial == null || !validator.names().haveTrials() ? null
                : write.changes().stream().filter(it -> needsTrial(it, write, state))
                        .map(it -> PropertyName.printable(it.name())).findFirst().orElse(null);
        if (trial == null || name == null) {
            return;
        }
        TrialTerms terms = validator.limits().trials();
        if (trial.duration().compareTo(terms.durationMin()) < 0) {
            throw WriteErrors.refused("trial",
                    ReasonCode.TRIAL_TOO_SHORT.of(terms.durationMin().plusMillis(999).toSeconds(), name));
        }
        for (ObjectionKind kind : trial.accepted()) {
            if (!terms.acceptable().contains(kind)) {
                throw WriteErrors.refused(kind.word(), ReasonCode.TRIAL_NOT_ACCEPTABLE.of(name, kind.word()));
            }
        }
    }

    private boolean needsTrial(Change change, Write write, ClientVisibleState state) {
        return validator.needsTrial(change.name()) && !isKnown(change, write, state);
    }

    /** The same write. If an administrator leaves out its trial, the comment says so. */
    public Write withExemption(Write write) {
        return exempted(write).isEmpty() ? write : AdminExemption.FROM_TRIAL.noted(write);
    }

    /** The names whose trial is left out. Unchanged values count too, so that a retry gets the same comment. */
    private List<String> exempted(Write write) {
        return !write.is(Write.Option.WITHOUT_TRIAL) || !validator.names().haveTrials() ? List.of()
                : write.changes().stream().map(Change::name).filter(validator::needsTrial).distinct().toList();
    }

    /** Why {@code change} needs a trial that {@code write} does not have; null if it needs none. */
    public @Nullable CodedReason problem(Change change, Write write, ClientVisibleState state) {
        boolean isPlan = Plans.KIND.has(change.name());
        if ((write.trial() != null && !isPlan) || write.is(Write.Option.WITHOUT_TRIAL) || !needsTrial(change, write, state)) {
            return null;
        }
        ReasonCode code = write.schedule().isLater() || isPlan ? ReasonCode.TRIAL_REQUIRED_LATER : ReasonCode.TRIAL_REQUIRED;
        return code.of("quarkus.raft-config.names."
                + (validator.names().isTriedForApplication(change.name()) ? "application-trial" : "trial"));
    }

    /**
     * Whether the property has this value, or had it before the last change. A value that somebody has taken back on purpose
     * does not count, because it may have done harm. The values of secrets are not compared.
     */
    private boolean isKnown(Change change, Write write, ClientVisibleState state) {
        String value = change.value();
        boolean isCompared = !SecretClassifier.isStoredSecret(change.name(), value, validator.names());
        if (isCompared && Objects.equals(value, valueOf(state.find(change.name())))) {
            return true;
        }
        Revision last = state.historyOf(change.name()).stream().findFirst().orElse(null);
        if (last != null && state.operationOf(last).takesBackOnPurpose()) {
            return false;
        }
        boolean undoesLastChange = write.intent().kind() == Cause.Kind.UNDO
                && (last == null || last.revision() <= write.intent().number(Cause.Detail.REVISION));
        return undoesLastChange
                || (isCompared && last != null && Objects.equals(value, valueOf(last.changes().getFirst().before())));
    }

    private static @Nullable String valueOf(@Nullable Property property) {
        return property == null ? null : property.value();
    }
}
