package io.quarkiverse.raftconfig.fleet.trials;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.TimeLimits;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence;
import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence.Period;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StateDecrypter;
import io.quarkiverse.raftconfig.properties.state.TrialOverlay;

/** One process after another, each with a node and an application. */
final class Instance {
    /** The longest delay of a message on a slow node. */
    static final long DELAY_MILLIS_MAX = 9_000;

    private static final long MEMBERS = 1_000_000;

    final World world;
    final String name;
    final ApplicationBuild build;
    /** Null for a member. */
    final @Nullable Instance source;
    private final SortedMap<Long, Instance> followers = new TreeMap<>();
    private long lastLink;
    boolean isReady = true;
    boolean isSlow;
    /** Whether it has requests before a trial. */
    boolean hasTraffic;
    boolean isUp;
    /** Counts the starts. */
    int process;
    /** Random, for each start. */
    private long number;
    long startedAtMillis;
    long pausedUntilMillis;
    private int applied;
    private long lastArrivalMillis;
    TrialParticipant participant;
    private TrialOverlay view;
    private StateDecrypter decrypter;
    @Nullable
    Experiment tries;

    Instance(World world, String name, ApplicationBuild build, @Nullable Instance source) {
        this.world = world;
        this.name = name;
        this.build = build;
        this.source = source;
        this.participant = new TrialParticipant(new LocalInstance(name, build, 0), names -> true, TimeLimits.PRODUCTION);
        this.view = new TrialOverlay();
        this.decrypter = new StateDecrypter(encrypted -> null);
    }

    void start() {
        isUp = true;
        process++;
        startedAtMillis = world.now();
        pausedUntilMillis = 0;
        number = world.random.nextLong();
        participant = new TrialParticipant(new LocalInstance(name, build, number), names -> true, TimeLimits.PRODUCTION);
        view = new TrialOverlay();
        decrypter = new StateDecrypter(encrypted -> null);
        tries = null;
        applied = world.states.size() - 1;
        connect();
        tick();
    }

    private void connect() {
        if (source != null && source.isUp) {
            source.followers.put(++source.lastLink, this);
        } else if (source != null) {
            run(200, this::connect);
        }
    }

    void crash() {
        if (isUp) {
            world.count("crashes");
            isUp = false;
            if (source != null) {
                source.followers.values().remove(this);
            }
            followers.values().forEach(it -> it.run(200, it::connect));
            followers.clear();
            world.after(1_000 + world.random.nextInt(10_000), this::start);
        }
    }

    void pause(long millis) {
        world.count("pauses");
        pausedUntilMillis = world.now() + millis;
    }

    /** Runs a task in this process: after a pause, or never if it has ended. */
    void run(long delayMillis, Runnable task) {
        int scheduledIn = process;
        world.after(delayMillis, () -> {
            if (!isUp || process != scheduledIn) {
                return;
            } else if (world.now() < pausedUntilMillis) {
                run(pausedUntilMillis - world.now(), task);
            } else {
                task.run();
                check();
            }
        });
    }

    private long delayMillis() {
        return isSlow && world.random.nextInt(10) == 0 ? world.random.nextInt((int) DELAY_MILLIS_MAX)
                : world.random.nextInt(30);
    }

    void committed() {
        int index = world.states.size() - 1;
        if (isUp) {
            run(delayMillis(), () -> applied = Math.max(applied, index));
        }
    }

    PublishedState state() {
        return world.states.get(applied);
    }

    private void tick() {
        participant.timePassed(world.now());
        follow();
        if (participant.isInTrial()) {
            sampleHealth();
        }
        run(1_000, this::tick);
    }

    private void sampleHealth() {
        long began = world.now();
        Experiment experiment = tries;
        boolean isBad = experiment != null && experiment.isBadFor(this);
        if (experiment != null && isBad && experiment.nature == Experiment.Nature.HANGS) {
            run(3_000, () -> participant.onSample(world.now(), new HealthSample(began, "does not answer", "test", false)));
        } else {
            participant.onSample(began,
                    new HealthSample(began, !isReady ? "is not ready" : isBad ? "fails requests" : null, "test",
                            experiment != null && !experiment.isIdle, observation()));
        }
    }

    private Observation observation() {
        Period before = new Period(hasTraffic ? 1 : 0, 0, 0, 0, 0, 0);
        return new Findings(0).with(TrialEvidence.counted(false, 0, before, Period.EMPTY));
    }

    /** In the order in which a node is asked: the leader last. */
    private SortedMap<Long, Instance> below(boolean isCoordinator) {
        SortedMap<Long, Instance> below = new TreeMap<>(followers);
        if (isCoordinator) {
            for (Instance member : world.members) {
                if (member != this && member.isUp) {
                    long rank = member == world.leader ? 2 : 1;
                    below.put(MEMBERS * rank + member.process * 10L + world.members.indexOf(member), member);
                }
            }
        }
        return below;
    }

    /** A sign from above, or from the coordinator on this node. */
    FeedFrame.Tried onTry(FeedFrame.Try frame, boolean isCoordinator) {
        SortedMap<Long, Instance> below = below(isCoordinator);
        SortedMap<Long, Long> processes = new TreeMap<>();
        followers.forEach((link, follower) -> processes.put(link, follower.number));
        TrialParticipant.Reaction reaction = participant.onTry(world.now(), frame, new ArrayList<>(below.keySet()), processes);
        if (frame.step() == FeedFrame.Step.CALL) {
            sampleHealth();
        }
        if (frame.step() != FeedFrame.Step.OVER || frame.revision() == 0) {
            follow();
        }
        reaction.send().forEach((link, sent) -> Objects.requireNonNull(below.get(link))
                .receive(sent, answer -> run(delayMillis(), () -> participant.answered(world.now(), link, answer))));
        return reaction.answer();
    }

    private void receive(FeedFrame.Try frame, Consumer<FeedFrame.Tried> answer) {
        // Only requests between members can overtake each other.
        long at = world.now() + delayMillis();
        lastArrivalMillis = source == null ? at : Math.max(at, lastArrivalMillis);
        run(lastArrivalMillis - world.now(), () -> answer.accept(onTry(frame, false)));
    }

    /** Lets the application use what it has to try now. */
    private void follow() {
        FeedFrame.Try now = participant.tries();
        if (now == null) {
            tries = null;
            view.end(decrypter.of(state()));
        } else if (tries == null) {
            Experiment experiment = world.experiments.get((int) now.trial());
            tries = experiment;
            view.begin(List.of(experiment.change), now.revision(), decrypter.of(state()));
            experiment.isUsedBy(this);
        }
    }

    private void check() {
        PublishedState stored = state();
        Property shown = view.of(decrypter.of(stored)).find(World.NAME);
        String value = shown == null ? null : shown.value();
        if (Objects.equals(value, World.valueIn(stored))) {
            return;
        }
        Experiment experiment = world.experiments.stream().filter(it -> Objects.equals(it.change.value(), value)).findFirst()
                .orElseThrow(
                        () -> world.violation("A process shows only stored and tried values", name, String.valueOf(value)));
        long tookMillis = world.now() - Math.max(experiment.endedAtMillis, pausedUntilMillis);
        // With slow messages, a node may learn too late that the trial has begun.
        if (startedAtMillis > experiment.firstUsedAtMillis && !world.counts.containsKey("slow nodes")) {
            throw world.violation("A process that starts shows only stored values", name);
        } else if (experiment.isOver() && tookMillis > DELAY_MILLIS_MAX + TimeLimits.PRODUCTION.trialSilenceMillis() + 2_000) {
            throw world.violation("Soon after a trial, a process shows only stored values", name, tookMillis);
        } else if (stored.revision() > experiment.revision && !Objects.equals(stored.find(World.NAME), experiment.before)) {
            throw world.violation("A stored write is visible at once", name);
        }
    }
}
