package io.quarkiverse.raftconfig.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.follow.Build;
import io.quarkiverse.raftconfig.follow.Frame;
import io.quarkiverse.raftconfig.name.Name;
import io.quarkiverse.raftconfig.name.NameRules;
import io.quarkiverse.raftconfig.node.call.CallingThread;
import io.quarkiverse.raftconfig.node.trial.Application;
import io.quarkiverse.raftconfig.ports.RejectedValues;
import io.quarkiverse.raftconfig.schema.DeclaredValues;
import io.quarkiverse.raftconfig.schema.PropertyUses;
import io.quarkiverse.raftconfig.source.LiveParts;
import io.quarkiverse.raftconfig.state.Transaction;
import io.quarkiverse.raftconfig.state.Transaction.Change;
import io.quarkiverse.raftconfig.trial.Judge.Phase;
import io.quarkiverse.raftconfig.trial.Look;
import io.quarkus.arc.Arc;

/**
 * The application on this node, which other nodes ask before they write.
 *
 * @param uses knows which properties it reads
 * @param profiles that are active
 * @param judgement null if the application does not see new values
 */
record ApplicationHere(Build build, PropertyUses uses, Set<String> profiles, NameRules names, ShownState state,
        LiveParts parts, @Nullable SelfJudgement judgement) implements Application {

    /** Fails while the application starts. Validators of the application may block. */
    @Override
    public CompletionStage<List<Violation>> problems(Transaction values) {
        return CompletableFuture.supplyAsync(() -> problems(values, Arc.container().instance(DeclaredValues.class).get()),
                Arc.container().instance(CallingThread.class).get().others());
    }

    @Override
    public boolean hasProfile(String profile) {
        return profiles.contains(profile);
    }

    @Override
    public boolean declares(List<String> its) {
        return its.stream().anyMatch(name -> !uses.isOfInactiveProfile(name) && uses.mayUse(name));
    }

    @Override
    public void tries(Frame.@Nullable Try values) {
        state.tries(values);
    }

    @Override
    public CompletionStage<Look> look(long now, Phase phase) {
        return judgement == null ? Application.super.look(now, phase) : judgement.look(now, phase);
    }

    @Override
    public CompletableFuture<List<RejectedValues>> catchUpWith(long revision) {
        return parts.catchUpWith(revision);
    }

    private List<Violation> problems(Transaction values, DeclaredValues declared) {
        List<Violation> violations = new ArrayList<>();
        Stream.concat(values.changes().stream(), values.otherwise().stream()).filter(this::reads)
                .forEach(it -> declared.problemsWhereDeclared(it.name(), String.valueOf(it.value()))
                        .forEach(problem -> violations.add(new Violation(it.name(), problem))));
        return violations;
    }

    /** A value of an active profile is read in place of the one for all. */
    boolean reads(Change change) {
        String name = change.name();
        if (names.isProtected(name)) {
            return false;
        }
        String profile = Name.of(name).profile();
        return profile != null ? profiles.contains(profile)
                : profiles.stream().noneMatch(it -> state.now().find(Name.withProfile(it, name)) != null);
    }
}
