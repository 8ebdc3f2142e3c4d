package io.quarkiverse.raftconfig.runtime.answer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.Application;
import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Inquiry;
import io.quarkiverse.raftconfig.cluster.ask.model.Instances;
import io.quarkiverse.raftconfig.cluster.follow.Frame;
import io.quarkiverse.raftconfig.cluster.follow.Reply;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.cluster.trial.HealthSample;
import io.quarkiverse.raftconfig.cluster.trial.Judge.Phase;
import io.quarkiverse.raftconfig.runtime.schema.PropertyUses;
import io.quarkiverse.raftconfig.runtime.source.LiveParts;

/**
 * The application on this node, which other nodes ask before they write.
 *
 * @param uses knows which properties it reads
 * @param conditions as {@link #condition}
 * @param tried as {@link #tries}
 * @param monitor null if the application does not see new values
 */
public record LocalApplication(Build build, PropertyUses uses, InquiryAnswers answers,
        Supplier<CompletionStage<Instances>> conditions,
        Consumer<Frame.@Nullable Try> tried, LiveParts parts, @Nullable TrialHealthMonitor monitor) implements Application {
    @Override
    public CompletionStage<Reply.Checked> judge(Inquiry inquiry, long timeoutMillis) {
        return answers.answer(inquiry, timeoutMillis);
    }

    @Override
    public CompletionStage<Instances> condition() {
        return conditions.get();
    }

    @Override
    public boolean declares(List<String> propertyNames) {
        return propertyNames.stream().anyMatch(name -> !uses.isOfInactiveProfile(name) && uses.mayUse(name));
    }

    @Override
    public void tries(Frame.@Nullable Try values) {
        tried.accept(values);
    }

    @Override
    public CompletionStage<HealthSample> sampleHealth(long now, Phase phase) {
        return monitor == null ? Application.super.sampleHealth(now, phase) : monitor.sampleHealth(now, phase);
    }

    @Override
    public CompletableFuture<List<RejectedValues>> catchUpWith(long revision) {
        return parts.catchUpWith(revision);
    }

}
