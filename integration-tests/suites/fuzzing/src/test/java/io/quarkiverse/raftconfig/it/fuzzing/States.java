package io.quarkiverse.raftconfig.it.fuzzing;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.command.OutcomeCodec;
import io.quarkiverse.raftconfig.properties.command.PlannedTime;
import io.quarkiverse.raftconfig.properties.command.RestorePart;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.DeltaDecoder;
import io.quarkiverse.raftconfig.properties.state.DeltaEncoder;
import io.quarkiverse.raftconfig.properties.state.NextPlanStep;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.properties.state.StoredWebhook;
import io.quarkiverse.raftconfig.properties.state.TokenScope;

/** The bytes from which a node gets a state. */
final class States {

    private static final Transaction.Stamp STAMP = new Transaction.Stamp(1_000, 100, 600_000).showing(2_000).namingCallers()
            .with(Transaction.Secrecy.MARKED);

    private States() {
    }

    /** Asks a state what the routes, the leader and the followers ask. */
    static void use(PublishedState state) {
        ClientVisibleState visible = state.visible();
        Stream.<Runnable> of(visible::table, visible::profiles, visible::plans, visible::droppedPlans, visible::tokens,
                visible::webhooks, state::encryptedNames).forEach(Runnable::run);
        visible.proposals().forEach(visible::differenceOf);
        visible.newestFirst().limit(3).forEach(it -> visible.planEvents(it.revision()));
        visible.permanentAt(state.revision());
        NextPlanStep.next(state, new PlannedTime.Clocks(Instant.EPOCH, 0), Set.of());
        NextPlanStep.obsolete(state, Set.of());
        Backup.of(state, "", "", 0).toBytes();
    }

    /** The state before and after each write. The first write stores a token and a webhook. */
    private static List<PublishedState> states(String text, int count) {
        String id = "0123456789abcdef";
        Transaction first = new Transaction("", null, null, List.of(
                StoredToken.granting(id.repeat(4), new TokenScope("orders", List.of("prod"), "i", true)),
                new Change(StoredWebhook.descriptionName(id, null), "json origin", Expectation.none()),
                new Change(StoredWebhook.secretName(id, null), "key url", Expectation.none()),
                new Change(StoredWebhook.progressName(id, null), "cluster 1", Expectation.none())));
        ConfigState state = new ConfigState();
        List<PublishedState> states = new ArrayList<>(List.of(state.published()));
        for (StampedCommand write : Stream.concat(Stream.of(first), Seeds.writes(text, count).stream()).toList()) {
            state.apply(states.size(), CommandCodec.encode(write.stamped(STAMP)));
            state.publish();
            states.add(state.published());
        }
        return states;
    }

    /** The last four bytes of the input become its checksum. */
    static final class Backups implements Parser {
        @Override
        public void read(byte[] input) {
            if (input.length >= Integer.BYTES) {
                CRC32C checksum = new CRC32C();
                checksum.update(input, 0, input.length - Integer.BYTES);
                ByteBuffer.wrap(input).putInt(input.length - Integer.BYTES, (int) checksum.getValue());
            }
            Backup backup;
            try {
                backup = Backup.read(input);
            } catch (MalformedStateException rejected) {
                return;
            }
            ConfigState restored = new ConfigState();
            for (RestorePart part : backup.parts("restore")) {
                restored.apply(restored.published().lastApplied() + 1, CommandCodec.encode(part));
                restored.publish();
            }
            use(restored.published());
        }

        @Override
        public List<byte[]> seeds(String text, int count) {
            List<PublishedState> states = states(text, count);
            return Stream.of(1, 2, 5, 8).map(it -> Backup.of(states.get(it), "c", "n", 3_000).toBytes()).toList();
        }
    }

    /** What a follower gets from its source. */
    static final class Deltas implements Parser {
        private final PublishedState before = states("a", 1).get(1);

        @Override
        public void read(byte[] input) {
            DeltaDecoder decoder = new DeltaDecoder();
            try {
                decoder.add(input);
                decoder.apply(before).visible().table();
            } catch (MalformedStateException rejected) {
                // The follower leaves this source.
            }
        }

        @Override
        public List<byte[]> seeds(String text, int count) {
            PublishedState state = states(text, count).get(2);
            List<byte[]> seeds = new ArrayList<>();
            for (int kind = 0; kind < 4; kind++) {
                DeltaEncoder encoder = new DeltaEncoder(kind % 2 == 1);
                if (kind >= 2) {
                    encoder.resume(state, before.revision(), before.newestKey());
                }
                encoder.begin(state);
                seeds.add(encoder.next(1 << 24));
            }
            return seeds;
        }
    }

    /** The entries of the log, and the outcomes with which a leader answers. */
    static final class Commands implements Parser {
        @Override
        public void read(byte[] input) {
            try {
                OutcomeCodec.decode(input);
            } catch (MalformedStateException rejected) {
                // It may be a command.
            }
            if (CommandCodec.isReadable(input)) {
                OutcomeCodec.encode(new ConfigState().apply(1, input));
            }
        }

        @Override
        public List<byte[]> seeds(String text, int count) {
            List<byte[]> seeds = new ArrayList<>();
            for (StampedCommand write : Seeds.writes(text, count)) {
                byte[] command = CommandCodec.encode(write.stamped(STAMP));
                seeds.addAll(List.of(command, OutcomeCodec.encode(new ConfigState().apply(1, command))));
            }
            seeds.add(CommandCodec.encode(Backup.of(states("a", 1).get(2), "c", "n", 0).parts(text).getFirst()));
            return seeds;
        }
    }
}
