package io.quarkiverse.raftconfig.it.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.host.FollowerWritePolicy;
import io.quarkiverse.raftconfig.properties.command.Command;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.CheckedFollowersWrites;
import io.quarkiverse.raftconfig.writes.client.AnyThread;
import io.quarkiverse.raftconfig.writes.client.BlockingConfigStore;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.InMemoryNode;
import io.quarkiverse.raftconfig.writes.rules.ApplicationChecks;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/** Writes on a member in memory. Each passes the rules, and is applied if they accept it. */
final class Writes {

    /** What a write may have besides its changes. */
    private static final int OVERHEAD_BYTES_MAX = 16 << 10;

    private Writes() {
    }

    private static ConfigClient clientOf(InMemoryNode member) {
        SecretEncryption encryption = new SecretEncryption("", new Keyring(null, List.of()), NamesAndValues.RULES, Map::of);
        return new ConfigClient(member, new WriteValidator(WriteLimits.DEFAULTS, ApplicationChecks.NONE, encryption),
                AnyThread.alone(), 0);
    }

    /** The input is a name and a value, with {@code =} between them. */
    static final class OfJavaApi implements Parser {
        @Override
        public void read(byte[] input) {
            String[] parts = new String(input, UTF_8).split("=", 2);
            InMemoryNode member = new InMemoryNode();
            ConfigStore store = new BlockingConfigStore(clientOf(member), AnyThread.alone());
            try {
                if (parts.length == 1) {
                    store.delete(parts[0]);
                } else {
                    store.put(parts[0], parts[1]);
                }
            } catch (RaftConfigException rejected) {
                return;
            }
            States.use(member.state());
        }

        @Override
        public List<byte[]> seeds(String text, int count) {
            return Seeds.of(text, count, "TEXT", "TEXT=1", "%orders.TEXT.password=TEXT", "flags.TEXT=20%",
                    "quarkus.log.category.\"TEXT\".level=INFO", "%orders.quarkus.datasource.jdbc.url=jdbc:h2://a:TEXT@b");
        }
    }

    /** The input is the command of a follower that may write all names. */
    static final class OfFollowers implements Parser {
        @Override
        public void read(byte[] input) {
            InMemoryNode member = new InMemoryNode();
            ConfigClient client = clientOf(member);
            var unused = member.propose(
                    new Transaction("", null, null, List.of(new Change("%orders.x", "1", Expectation.none()))), 0);
            unused = member.propose(new Transaction("", null, null, List.of(new Change("%orders.x", null, Expectation.none()))),
                    0);
            Command accepted;
            try {
                accepted = new CheckedFollowersWrites(List.of(""), client::writer, member::state)
                        .accepted("f", input, FollowerWritePolicy.Purpose.WRITE, true, FeedRequest.Write.NOT_CHECKED, 60_000)
                        .toCompletableFuture().join()
                        .command();
            } catch (CompletionException e) {
                if (e.getCause() instanceof RejectedWrite || e.getCause() instanceof RaftConfigException) {
                    return;
                }
                throw e;
            }
            member.propose(accepted, 0).toCompletableFuture().join();
            States.use(member.state());
            requireBounded(accepted instanceof SessionCommand session ? session.write() : accepted);
        }

        /** Every member keeps a command in its log, and its key and comment in memory. */
        private static void requireBounded(Command write) {
            List<Change> changes = write instanceof Transaction transaction ? transaction.allChanges() : List.of();
            Command rest = write instanceof Transaction transaction
                    ? transaction.with(List.of(), List.of()).comparing(List.of(), List.of())
                    : write;
            assertThat(CommandCodec.encode(rest).length).as("bytes besides the changes").isLessThan(OVERHEAD_BYTES_MAX);
            changes.forEach(it -> assertThat(it.name().length()).as("length of a name").isLessThan(OVERHEAD_BYTES_MAX));
        }

        @Override
        public List<byte[]> seeds(String text, int count) {
            Transaction plan = new Transaction("", null, "key",
                    List.of(new Change("%until+" + text.replace('.', '_') + "--orders.x", "1", Expectation.none())));
            return Stream.concat(Seeds.writes(text, count).stream(), Stream.of(plan)).map(CommandCodec::encode).toList();
        }
    }
}
