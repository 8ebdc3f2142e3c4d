package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.cluster.disk.mapdb.MapDbRaftStore;
import io.quarkiverse.raftconfig.cluster.ports.NodeSettings;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.RestorePart;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.CommandCodec;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.raft.Membership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.raft.ReplicaId;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.sim.VirtualTime;
import io.quarkiverse.raftconfig.writes.client.AnyThread;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.TestWrites;
import io.quarkiverse.raftconfig.writes.kinds.RollbackWrite;
import io.quarkiverse.raftconfig.writes.rules.ApplicationChecks;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/** Every build opens {@link ReleasedData} whole. The temporary secret needs an application: see {@code ReleasedSecretTest}. */
@ParameterizedClass
@EnumSource(names = { "FIRST", "LEVEL_6", "LEVEL_7", "LEVEL_9" })
class ReleasedDataTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ReleasedData data;

    @TempDir
    Path directory;

    private final VirtualTime time = new VirtualTime();
    private final InMemoryNetwork network = new InMemoryNetwork(time, new SplittableRandom(1));
    private final SortedMap<NodeId, MemberFleet> nodes = new TreeMap<>();
    private final List<MapDbRaftStore> stores = new ArrayList<>();

    ReleasedDataTest(ReleasedData data) {
        this.data = data;
    }

    @BeforeEach
    void unpack() throws IOException {
        data.unpack(directory);
    }

    @AfterEach
    void closeStores() {
        stores.forEach(MapDbRaftStore::close);
    }

    @Test
    void aClusterGoesOnWithAllThatItHad() throws IOException {
        // given what was read from the cluster
        JsonNode then = JSON.readTree(directory.resolve("state.json").toFile());

        // when its replicas are started again
        SortedMap<NodeId, String> members = new TreeMap<>();
        then.at("/state/members").forEach(member -> members.put(new NodeId(member.get("id").textValue()),
                member.get("address").textValue()));
        members.forEach(network::moved);
        members.keySet().forEach(id -> start(id, members));
        assertThat(time.passUntil(() -> nodes.values().stream().allMatch(it -> it.node().status().caughtUp()), 60_000))
                .isTrue();

        // then each of them has everything
        for (RaftNode node : nodes.values().stream().map(MemberFleet::node).toList()) {
            assertHasAll(node.state(), then);
            assertThat(members(node.status().membership())).isEqualTo(then.at("/state/members"));
        }

        // and knows which requests were made already. A secret would have to be encrypted first
        for (JsonNode asked : then.get("asked")) {
            if (asked.get("method").textValue().equals("PUT") && asked.get("status").intValue() < 300
                    && !then.path("secrets").has(name(asked))) {
                assertThat(repeat(asked)).isInstanceOfSatisfying(Outcome.Applied.class, applied -> {
                    assertThat(applied.repeated()).isTrue();
                    assertThat(applied.revision()).isEqualTo(asked.get("revision").longValue());
                });
            } else if (asked.get("path").textValue().equals("/rollbacks")) {
                Outcome.RolledBack again = repeatRollback(asked);
                assertThat(again.repeated()).isTrue();
                assertThat(again.revision()).isEqualTo(asked.get("revision").longValue());
            }
        }
    }

    @Test
    void aBackupIsRestoredWhole() throws IOException {
        JsonNode then = JSON.readTree(directory.resolve("state.json").toFile());

        // given the backup, when it is restored into a new state
        Backup backup = Backup.read(Files.readAllBytes(directory.resolve("backup")));
        assertHasAll(backup.state(), then);
        ConfigState restored = new ConfigState();
        long index = 0;
        for (RestorePart part : backup.parts("restore")) {
            restored.apply(++index, CommandCodec.encode(part));
        }
        restored.publish();

        // then that has everything, too
        assertHasAll(restored.published(), then);
    }

    private void start(NodeId id, SortedMap<NodeId, String> members) {
        MapDbRaftStore store = MapDbRaftStore.open(directory.resolve(id.value()).resolve("data"), id, () -> id, Runnable::run);
        stores.add(store);
        SimLoop loop = new SimLoop(time);
        NodeSettings defaults = VirtualCluster.SETTINGS;
        NodeSettings settings = TestSettings.of(defaults.raft(), members, defaults.snapshotEntries(),
                defaults.snapshotBytes(), defaults.inFlightMax(), defaults.idempotencyKeysMax(),
                defaults.idempotencyAgeMillis());
        nodes.put(id, MemberFleet.start(settings,
                new RaftNode.Ports(loop, new VirtualExecutors(time, () -> 100).executors(), store, network.transport(loop),
                        new WorkTimeMetrics()),
                new SplittableRandom(id.hashCode())));
    }

    private Outcome repeat(JsonNode asked) {
        var again = new Transaction(asked.has("by") ? asked.get("by").textValue() + "/" : "", null,
                asked.at("/headers/Idempotency-Key").textValue(),
                List.of(new Change(name(asked), asked.get("body").textValue(), Expectation.none())));
        var outcome = nodes.values().iterator().next().node().propose(again, 5_000).toCompletableFuture();
        assertThat(time.passUntil(outcome::isDone, 10_000)).isTrue();
        return outcome.join();
    }

    /** As the HTTP API sends it now: one of these requests had no comment. */
    private Outcome.RolledBack repeatRollback(JsonNode asked) throws IOException {
        JsonNode body = JSON.readTree(asked.get("body").textValue());
        long toRevision = body.get("toRevision").longValue();
        var again = new Rollback("", body.path("comment").asText(RollbackWrite.defaultComment(toRevision)),
                asked.at("/headers/Idempotency-Key").textValue(), toRevision, body.get("prefix").textValue());
        var validator = new WriteValidator(WriteLimits.DEFAULTS, ApplicationChecks.NONE, encryption());
        var client = new ConfigClient(nodes.values().iterator().next(), validator, AnyThread.alone(), 0);
        var outcome = TestWrites.rollBack(client, again, Duration.ofSeconds(5)).subscribeAsCompletionStage();
        assertThat(time.passUntil(outcome::isDone, 10_000)).isTrue();
        return outcome.join();
    }

    private static SecretEncryption encryption() {
        return new SecretEncryption("", new Keyring(ReleasedData.KEY, List.of(ReleasedData.PREVIOUS_KEY)), NameRules.DEFAULTS,
                Map::of);
    }

    private static String name(JsonNode asked) {
        return asked.get("path").textValue().substring("/properties/".length());
    }

    private static void assertHasAll(PublishedState stored, JsonNode all) throws IOException {
        JsonNode then = all.get("state");
        // The HTTP API has added plans and proposals to properties and revisions. Those that are open are compared below.
        // ReleasedCausesTest compares the causes, which also name the source of an imported property.
        then.get("revisions").forEach(it -> ((ObjectNode) it).remove(List.of("plans", "proposal", "cause")));
        then.findParents("importedFrom").forEach(it -> ((ObjectNode) it).remove("importedFrom"));
        then.findParents("planned").forEach(it -> ((ObjectNode) it).remove("planned"));
        ClientVisibleState state = stored.visible();
        assertThat(properties(state.table().properties().values())).isEqualTo(then.get("properties"));
        assertThat(revisions(state.newestFirst().toList())).isEqualTo(then.get("revisions"));
        for (Map.Entry<String, JsonNode> past : then.get("then").properties()) {
            assertThat(properties(state.at(Long.parseLong(past.getKey())).properties().values())).isEqualTo(past.getValue());
        }
        assertThat(plans(state.plans())).containsExactlyElementsOf(then.path("plans"));
        assertThat(asRead(JSON.valueToTree(state.proposals().stream().map(Proposal::revision).toList())))
                .containsExactlyElementsOf(then.path("proposals"));
        assertThat(stored.formerClusters().ids()).map(TextNode::valueOf).map(JsonNode.class::cast)
                .containsExactlyElementsOf(then.path("replaced"));

        DecryptedState decrypted = encryption().decrypted(stored);
        for (Map.Entry<String, JsonNode> secret : all.path("secrets").properties()) {
            assertThat(decrypted.get(secret.getKey()).map(Property::value)).contains(secret.getValue().textValue());
        }
    }

    private static JsonNode plans(List<PlannedChange> plans) {
        ArrayNode all = JSON.createArrayNode();
        plans.forEach(it -> all.addObject().put("name", it.name()).put("kind", it.kind().name()).put("at", it.at().toString())
                .put("value", it.value()));
        return all;
    }

    /** As the HTTP API has shown them. */
    private static void maskSecrets(ArrayNode views) {
        for (JsonNode view : views) {
            if (EncryptedValue.isEncrypted(view.get("value").asText())) {
                ((ObjectNode) view).putNull("value").put("masked", true);
            }
        }
    }

    private static JsonNode properties(Collection<Property> properties) throws IOException {
        ArrayNode all = JSON.createArrayNode();
        for (Property property : properties) {
            all.addObject().put("name", property.name()).put("value", property.value())
                    .put("revision", property.revision()).put("createdRevision", property.createdRevision())
                    .put("version", property.version()).put("modifiedBy", property.modifiedBy())
                    .put("modifiedAt", property.modifiedAt().toString()).put("comment", property.comment());
        }
        maskSecrets(all);
        return asRead(all);
    }

    private static JsonNode revisions(Collection<Revision> revisions) throws IOException {
        ArrayNode all = JSON.createArrayNode();
        for (Revision revision : revisions) {
            ObjectNode one = all.addObject().put("revision", revision.revision()).put("by", revision.by())
                    .put("at", revision.at().toString()).put("comment", revision.comment());
            ArrayNode changes = one.putArray("changes");
            for (PropertyChange change : revision.changes()) {
                changes.addObject().put("name", change.name()).put("type", change.type().name())
                        .put("value", change.after() == null ? null : change.after().value())
                        .put("old", change.before() == null ? null : change.before().value());
            }
            maskSecrets(changes);
        }
        return asRead(all);
    }

    private static JsonNode members(Membership membership) throws IOException {
        ArrayNode all = JSON.createArrayNode();
        for (ReplicaId replica : membership.replicas()) {
            all.addObject().put("id", replica.node().value()).put("storageId", replica.storage().toString())
                    .put("address", membership.addresses().get(replica.node())).put("voter", membership.isVoter(replica));
        }
        return asRead(all);
    }

    /** A number that was read has another type than one that was put. */
    private static JsonNode asRead(ArrayNode made) throws IOException {
        return JSON.readTree(made.toString());
    }
}
