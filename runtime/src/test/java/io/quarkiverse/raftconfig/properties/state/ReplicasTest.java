package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.HistoryLimits;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.command.Transaction.Stamp;

/** Replicas that apply the same log are the same, however they came by it (§5.3, State Machine Safety). */
class ReplicasTest {
    private static final int COMMANDS = 400;

    @Test
    void aReplicaRestoredMidwayIsTheSameToTheByte() throws IOException {
        for (long seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<byte[]> log = log(random);
            ConfigState steady = new ConfigState();
            ConfigState restored = new ConfigState();
            for (int i = 0; i < log.size(); i++) {
                Outcome one = step(steady, i + 1, log.get(i));
                Outcome other = step(restored, i + 1, log.get(i));
                assertThat(other).as("seed %d, entry %d", seed, i + 1).isEqualTo(one);
                if (random.nextInt(20) == 0) {
                    restored = ConfigState.read(new ByteArrayInputStream(image(restored)));
                }
                if (random.nextInt(4) == 0) {
                    steady.publish();
                }
            }
            assertThat(image(restored)).as("seed %d", seed).isEqualTo(image(steady));
            restored.publish();
            steady.publish();
            assertThat(restored.published().properties()).isEqualTo(steady.published().properties());
            assertThat(restored.published().sizeBytes()).isEqualTo(steady.published().sizeBytes());
        }
    }

    @Test
    void anImageStaysAsItWasWhileApplyingGoesOn() throws IOException {
        List<byte[]> log = log(new SplittableRandom(7));
        ConfigState state = new ConfigState();
        for (int i = 0; i < COMMANDS / 2; i++) {
            step(state, i + 1, log.get(i));
        }
        byte[] then = image(state);
        ConfigState.Image kept = state.image();
        for (int i = COMMANDS / 2; i < COMMANDS; i++) {
            step(state, i + 1, log.get(i));
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        kept.writeTo(bytes);
        assertThat(bytes.toByteArray()).isEqualTo(then).isNotEqualTo(image(state));
    }

    @Test
    void theTableIsWhatAPlainMapWouldHold() {
        for (long seed = 0; seed < 50; seed++) {
            List<byte[]> log = log(new SplittableRandom(seed));
            ConfigState state = new ConfigState();
            Map<String, String> model = new TreeMap<>();
            Map<Long, Map<String, String>> past = new TreeMap<>(Map.of(0L, Map.of()));
            long size = 0;
            for (int i = 0; i < log.size(); i++) {
                Outcome outcome = step(state, i + 1, log.get(i));
                if (log.get(i).length > 0 && outcome instanceof Outcome.Applied applied && !applied.repeated()) {
                    Transaction transaction = (Transaction) withoutSession(log.get(i));
                    for (Change change : transaction.changes(applied.succeeded())) {
                        if (change.value() == null) {
                            model.remove(change.name());
                        } else {
                            model.put(change.name(), change.value());
                        }
                    }
                    past.put(applied.revision(), new TreeMap<>(model));
                } else if (outcome instanceof Outcome.RolledBack back && !back.repeated()) {
                    Rollback rollback = (Rollback) withoutSession(log.get(i));
                    model.keySet().removeIf(name -> name.startsWith(rollback.prefix()));
                    past.getOrDefault(rollback.toRevision(), Map.of()).forEach((name, value) -> {
                        if (name.startsWith(rollback.prefix())) {
                            model.put(name, value);
                        }
                    });
                    past.put(back.revision(), new TreeMap<>(model));
                }
            }
            state.publish();
            Map<String, String> actual = new LinkedHashMap<>();
            for (Property property : state.published().properties().values()) {
                actual.put(property.name(), property.value());
                size += PublishedState.sizeBytes(property);
            }
            assertThat(actual).as("seed %d", seed).isEqualTo(model);
            assertThat(state.published().sizeBytes()).isEqualTo(size);
        }
    }

    /**
     * Commands over few names, few keys and few sessions, so that they meet; empty bytes stand for an entry without a command.
     */
    private static List<byte[]> log(SplittableRandom random) {
        List<byte[]> log = new ArrayList<>();
        long clock = 1_000;
        for (int i = 0; i < COMMANDS; i++) {
            clock = Math.max(0, clock + random.nextInt(2_000) - 500);
            if (random.nextInt(10) == 0) {
                log.add(new byte[0]);
            } else if (i > 0 && random.nextInt(5) == 0) {
                log.add(log.get(random.nextInt(i)));
            } else {
                StampedCommand command = random.nextInt(15) == 0 ? rollback(random, clock, i) : transaction(random, clock);
                boolean inSession = command.idempotencyKey() == null && random.nextBoolean();
                log.add(CommandCodec.encode(inSession ? sessionCommand(random, i, command) : command));
            }
        }
        return log;
    }

    private static SessionCommand sessionCommand(SplittableRandom random, int entries, StampedCommand command) {
        return new SessionCommand(random.nextInt(7), entries / 10 + random.nextInt(3),
                Math.max(0, entries - random.nextInt(60)),
                command);
    }

    private static Command withoutSession(byte[] bytes) {
        Command command = CommandCodec.decode(bytes);
        return command instanceof SessionCommand sessionCommand ? sessionCommand.write() : command;
    }

    private static Rollback rollback(SplittableRandom random, long clock, int entries) {
        String key = random.nextBoolean() ? null : "key" + random.nextInt(20);
        return new Rollback("ann", "back", key, random.nextLong(1 + entries), random.nextBoolean() ? "" : "name.1")
                .stamped(stamp(random, clock));
    }

    private static Stamp stamp(SplittableRandom random, long clock) {
        return new Stamp(clock, 5, 10_000, new HistoryLimits(1 + random.nextInt(200), 50_000, 10_000));
    }

    private static Transaction transaction(SplittableRandom random, long clock) {
        String key = random.nextBoolean() ? null : "key" + random.nextInt(20);
        Transaction transaction = new Transaction(stamp(random, clock), random.nextBoolean() ? "ann" : "bob",
                random.nextBoolean() ? null : "why", key, changes(random));
        if (random.nextInt(4) > 0) {
            return transaction;
        }
        List<Compare> compares = List.of(new Compare(name(random), expectation(random)),
                new Compare(name(random), Expectation.value(value(random))));
        return transaction.comparing(compares.subList(0, 1 + random.nextInt(2)), changes(random));
    }

    private static List<Change> changes(SplittableRandom random) {
        Map<String, Change> changes = new LinkedHashMap<>();
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            String name = name(random);
            changes.put(name, new Change(name, random.nextInt(3) == 0 ? null : value(random), expectation(random)));
        }
        return List.copyOf(changes.values());
    }

    private static String name(SplittableRandom random) {
        return "name." + random.nextInt(12);
    }

    private static String value(SplittableRandom random) {
        return "välue" + random.nextInt(5);
    }

    private static Expectation expectation(SplittableRandom random) {
        return switch (random.nextInt(16)) {
            case 0, 1 -> Expectation.absent();
            case 2, 3 -> Expectation.present();
            case 4, 5 -> Expectation.revision(1 + random.nextInt(100));
            case 6 -> Expectation.version(1 + random.nextInt(3));
            case 7 -> Expectation.value(value(random));
            default -> Expectation.none();
        };
    }

    private static Outcome step(ConfigState state, long index, byte[] command) {
        if (command.length == 0) {
            state.skip(index);
            return new Outcome.KeyReused();
        }
        return state.apply(index, command);
    }

    private static byte[] image(ConfigState state) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        state.image().writeTo(bytes);
        return bytes.toByteArray();
    }
}
