package io.quarkiverse.raftconfig.fleet.restarts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.restarts.RestartStep.State;

/** An operator's command, and the members that answer it. It repeats a request whose response is lost. */
final class SimulatedCaller {

    private static final RestartRules.Terms TERMS = new RestartRules.Terms(false, 90_000, SimulatedService.GOOD_START_MILLIS);

    private final SimulatedService service;
    private @Nullable String next;
    private long revision;
    private long answeredAt;
    private long calledAt;
    /** The processes that have answered the last roll call. */
    private Set<Long> answered = Set.of();
    /**
     * Whether the store has counted all instances at the beginning. It can't know a follower that is connected to no member.
     */
    private boolean hasCountedAll;
    /** Null while it runs, and if no member has answered until the deadline. */
    @Nullable
    RestartStep result;
    Runnable afterResult = () -> {
    };

    SimulatedCaller(SimulatedService service) {
        this.service = service;
    }

    void begin() {
        revision = service.store.revision();
        answeredAt = service.now;
        request();
    }

    private void request() {
        assertThat(service.now).as("the time").isLessThan(7_200_000);
        RestartGroup.Members members = service.confirmedMembers(service.anyOf(service.select(it -> it.isMember)));
        calledAt = service.now;
        if (members != null) {
            service.call(List.of(), calledAt,
                    answers -> decide(new RestartGroup(SimulatedService.NAME, revision, members, answers)));
        } else if (service.now - answeredAt < TERMS.deadlineMillis()) {
            service.after(500, this::request);
        }
    }

    private void decide(RestartGroup group) {
        RestartProgress progress = next == null ? RestartProgress.begin(service.store.cluster(), revision, service.now)
                : Objects.requireNonNull(RestartCodec.progress(next));
        answered = group.instances().stream().map(Instance::process).collect(Collectors.toSet());
        if (progress.before() == null) {
            hasCountedAll = group.instances().size() == service.select(SimulatedService.Slot::isOfService).size();
        }
        RestartStep step = RestartRules.step(group, service.store, progress, TERMS, service.now);
        if (step.failure() != null && step.failure().start() != null) {
            service.store.report(step.failure().start());
        }
        if (step.orders().isEmpty()) {
            respond(step, step.progress());
        } else {
            service.call(step.orders(), calledAt, answers -> respond(step, step.progress().seeing(answers, service.now)));
        }
    }

    private void respond(RestartStep step, RestartProgress progress) {
        if (service.random.nextInt(20) == 0) {
            service.after(service.random.nextInt(10_000), this::request);
        } else if (step.state() == State.RUNNING) {
            answeredAt = service.now;
            next = RestartCodec.text(progress);
            service.after(400, this::request);
        } else {
            result = step;
            requireTruth(step);
            afterResult.run();
        }
    }

    private void requireTruth(RestartStep step) {
        // No rule can foresee a write that comes after the roll call.
        if (step.state() == State.DONE && service.writtenAt < calledAt) {
            assertThat(service.select(it -> it.isOutdated() && (hasCountedAll || it.isMember || answered.contains(it.process))))
                    .as("the instances with old values").isEmpty();
        }
    }

    boolean wouldUndo() {
        return result != null && result.failure() != null && result.failure().blamesWrite();
    }
}
