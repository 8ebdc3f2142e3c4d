package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Installation.DEPLOYED_VALUE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.combinations.Combination.Name;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/** What members do with a setting of Quarkus that only another build or another application follows. */
class MembersWithoutSettingTest {
    private static final String NAME = Name.OF_REST_CLIENT.written;
    private static final long SPREAD_MILLIS = 1_000;

    private final Installation installation = new Installation(Safeguard.DIRECT);

    @Test
    void aBackupIsRestoredWithALibrarySettingThatIsProtectedNow() {
        // given a backup of members that have accepted the name, as earlier versions did
        String protocol = "kafka-streams.security.protocol";
        Exchange write = new Exchange("PUT", "properties/" + protocol).body("text/plain", "SSL");
        Installation earlier = new Installation(Safeguard.DIRECT);
        earlier.restartWithoutLive(List.of("!" + protocol));
        earlier.json(earlier.leader(), write);

        // when members that protect it restore the backup
        Installation later = earlier.emptyOne();
        later.restore(earlier.send(earlier.leader(), Exchange.get("backup")).body().getBytes());

        // then they have the value, and nobody can write it
        assertThat(later.leader().stored()).containsEntry(protocol, "SSL");
        assertThat(later.send(later.leader(), write).status()).isEqualTo(422);
    }

    @Test
    void theyRejectItWhateverAFollowerDeclares() {
        installation.restartWithoutLive(null);
        WiredNode orders = installation.startOrders();

        for (WiredNode through : List.of(installation.member(), orders)) {
            Answer answer = put(through, "5");

            assertThat(answer.status()).isEqualTo(422);
            assertThat(answer.toString()).contains("can only be stored for one application");
        }
    }

    @Test
    void theyAcceptItIfTheOperatorPermitsItAndTheFollowerChecksIt() {
        installation.restartWithoutLive(List.of("!" + NAME));
        WiredNode orders = installation.startOrders();

        assertThat(put(installation.member(), "plenty").toString()).contains("application orders");
        assertThat(put(installation.member(), "5").isSuccess()).isTrue();

        installation.time().passMillis(SPREAD_MILLIS);
        assertThat(orders.config().getValue(NAME, String.class)).isEqualTo("5");
    }

    @Test
    void theyKeepAStoredValueForFollowersExportsAndBackupsButDoNotUseIt() {
        put(installation.member(), "5");
        installation.restartWithoutLive(null);
        WiredNode member = installation.member();

        // when their own export replaces all properties
        Answer export = installation.send(member, Exchange.get("export").query("format", "properties"));
        installation.json(member, new Exchange("POST", "import").query("mode", "replace").header("If-Match", "*")
                .body("text/plain", export.body().getBytes()));

        // then only the application that follows it sees the value
        assertThat(member.config().getValue(NAME, String.class)).isEqualTo(DEPLOYED_VALUE);
        assertThat(installation.startOrders().config().getValue(NAME, String.class)).isEqualTo("5");

        // and their backup can be restored where the setting is, and is rejected as a whole elsewhere
        byte[] backup = installation.send(member, Exchange.get("backup")).body().getBytes();
        Installation with = installation.emptyOne();
        with.restore(backup);
        assertThat(with.leader().config().getValue(NAME, String.class)).isEqualTo("5");
        Installation without = installation.emptyOne();
        without.restartWithoutLive(null);
        Answer refusal = without.send(without.leader(),
                new Exchange("POST", "restore").body("application/octet-stream", backup));
        assertThat(refusal.status()).isEqualTo(422);
        assertThat(refusal.toString()).contains(NAME);
    }

    private Answer put(WiredNode through, String value) {
        return installation.send(through, new Exchange("PUT", "properties/" + NAME).body("text/plain", value));
    }
}
