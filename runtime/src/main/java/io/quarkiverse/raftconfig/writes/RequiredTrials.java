package io.quarkiverse.raftconfig.writes;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.reason.CodedReason;
import io.quarkiverse.raftconfig.reason.ReasonCode;

/**
 * {@link WriteRule#REQUIRED_TRIAL}: rejects new values of the properties in {@code names.trial} if the write has no trial. In
 * an emergency, people can undo a change, and administrators can give a reason instead.
 */
public record RequiredTrials(WriteValidator validator) {
    /** The same write, unless it must be tried first. If an administrator leaves out its trial, the comment says so. */
    Write checked(Write write, ClientVisibleState state) {
        TrialBeforeWrite trial = write.trial();
        if (trial != null && trial.leavesOut()) {
            write.rights().requireAdmin("a trial that leaves out applications");
        }
        if (!validator.names().haveTrials()) {
            return write;
        } else if (write.is(Write.Option.WITHOUT_TRIAL)) {
            // Even if the value is not new: a retry must be the same write.
            List<String> listed = write.changes().stream().map(Change::name).filter(validator::needsTrial).distinct().toList();
            return listed.isEmpty() ? write : AdminExemption.FROM_TRIAL.granted(write, listed);
        } else if (!write.is(Write.Option.DRY_RUN)) {
            WriteErrors.refuse(write.changes().stream().flatMap(it -> Stream.ofNullable(problem(it, write, state))
                    .map(problem -> problem.at(PropertyName.printable(it.name())))).distinct().toList());
        }
        return write;
    }

    /** Why {@code change} needs a trial that {@code write} does not have; null if it needs none. */
    public @Nullable CodedReason problem(Change change, Write write, ClientVisibleState state) {
        boolean isPlan = Plans.isPlan(change.name());
        if ((write.trial() != null && !isPlan) || write.is(Write.Option.WITHOUT_TRIAL) || !validator.needsTrial(change.name())
                || isKnown(change, state)) {
            return null;
        }
        ReasonCode code = write.schedule().isLater() || isPlan ? ReasonCode.TRIAL_REQUIRED_LATER : ReasonCode.TRIAL_REQUIRED;
        return code.of("quarkus.raft-config.names."
                + (validator.names().isTriedForApplication(change.name()) ? "application-trial" : "trial"));
    }

    /** Whether the property has this value, or had it before the last change. The values of secrets are not compared. */
    private boolean isKnown(Change change, ClientVisibleState state) {
        String value = change.value();
        if (value != null && validator.names().isSecret(change.name(), value)) {
            return false;
        } else if (Objects.equals(value, valueOf(state.find(change.name())))) {
            return true;
        }
        List<Revision> changes = state.historyOf(change.name());
        return !changes.isEmpty() && Objects.equals(value, valueOf(changes.get(0).changes().get(0).before()));
    }

    private static @Nullable String valueOf(@Nullable Property property) {
        return property == null ? null : property.value();
    }
}
