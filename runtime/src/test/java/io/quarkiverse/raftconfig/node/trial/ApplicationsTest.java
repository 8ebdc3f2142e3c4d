package io.quarkiverse.raftconfig.node.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.core.Bytes;
import io.quarkiverse.raftconfig.core.NodeId;
import io.quarkiverse.raftconfig.follow.Build;
import io.quarkiverse.raftconfig.follow.Question;
import io.quarkiverse.raftconfig.follow.Reply;
import io.quarkiverse.raftconfig.sim.SimLoop;
import io.quarkiverse.raftconfig.sim.VirtualTime;
import io.quarkiverse.raftconfig.state.Transaction;
import io.quarkiverse.raftconfig.state.Transaction.Change;

/** Which builds a member asks about a write, and which of their rejections count. */
class ApplicationsTest implements Followers {
    private final VirtualTime time = new VirtualTime();
    private final List<Bytes> sent = new ArrayList<>();
    private final OtherMembers others = (members, message, timeoutMillis) -> {
        sent.add(message);
        return CompletableFuture.completedFuture(List.of());
    };
    private final Applications applications = new Applications(others, others, () -> this, new SimLoop(time));
    /** The builds that follow, and the names that each one rejects, whatever it is asked. */
    private final SortedMap<Build, List<String>> rejected = new TreeMap<>();
    private final List<Build> asked = new ArrayList<>();

    @Test
    void theRejectionsOfOneApplicationDoNotTurnOffTheChecksOfAnother() {
        // given an application that has rejected ten writes, in two builds
        rejects("orders", "limit");
        rejected.put(new Build("orders", "2"), List.of("limit"));
        rejects("billing");
        assertRejected(10, "limit");

        // then its next rejection does not count
        assertThat(check("limit")).isEqualTo(new Checked(List.of(), List.of("orders")));

        // but that of another application does
        rejects("billing", "limit");
        assertThat(check("limit").violations()).extracting(Violation::message).anyMatch(it -> it.contains("billing"));

        // and after ten minutes its own count again
        rejects("billing");
        time.passMillis(600_001);
        assertRejected(10, "limit");
    }

    @Test
    void aWriteThatSeveralApplicationsRejectCountsForOne() {
        rejects("billing", "limit");
        rejects("orders", "limit");

        assertRejected(20, "limit");

        assertThat(check("limit")).isEqualTo(new Checked(List.of(), List.of("billing", "orders")));
    }

    @Test
    void anApplicationCanAlwaysRejectItsOwnNames() {
        // given many rejections of its own name, which use up nothing
        rejects("orders", "%orders.limit");
        assertRejected(200, "%orders.limit");
        rejects("orders", "limit");
        assertRejected(10, "limit");

        // then it still rejects its own name, also among others
        rejects("orders", "limit", "%orders.limit");
        assertRejected(1, "limit", "%orders.limit");
    }

    @Test
    void anOwnNameCountsOnlyIfTheWriteHasIt() {
        // given an application that blames its own name for each write
        rejects("orders", "%orders.limit");
        assertRejected(10, "limit");

        // then it can't block the names of others
        for (String name : List.of("limit", "%billing.limit", "%orders-eu.limit")) {
            assertThat(check(name)).isEqualTo(new Checked(List.of(), List.of("orders")));
        }
    }

    @Test
    void anApplicationThatChangesItsNameCanNotRejectEverything() {
        for (int i = 0; i < 100; i++) {
            rejected.clear();
            rejects("name-" + i, "limit");
            assertRejected(1, "limit");
        }

        rejected.clear();
        rejects("another", "limit");
        assertThat(check("limit")).isEqualTo(new Checked(List.of(), List.of("another")));
    }

    @Test
    void aLargeWriteIsSentToItsOwnerFirstAndNotToAll() {
        // given 400 builds, of which the last one owns a value of nearly 1 MiB
        for (int i = 100; i < 500; i++) {
            rejects("app-" + i);
        }

        // when it is checked
        Checked checked = check(List.of(new Change("%app-499.text", "x".repeat(1_040_000), Expectation.none())));

        // then 32 MiB are sent, and the others are reported
        assertThat(asked).hasSize(32).contains(new Build("app-499", "1"));
        assertThat(checked.unchecked()).hasSize(368).doesNotContain("app-499");

        // but a small write reaches all
        assertThat(check("limit")).isEqualTo(Checked.BY_NOBODY);
    }

    @Test
    void onlyTheFirstAnnouncementOfAMemberIsAnswered() {
        NodeId member = new NodeId("n2");
        applications.runs(new Shop());
        applications.connected(Set.of(member));
        sent.clear();

        for (int i = 0; i < 3; i++) {
            applications.announced(member, List.of(new Build("shop", "1"), Build.UNKNOWN));
        }

        assertThat(sent).hasSize(1);
    }

    @Test
    void nobodyOwnsTheNamesOfAnActiveProfile() {
        // given an application with the name of the member's profile
        applications.runs(new Shop());
        rejects("staging", "%staging.limit");

        // then its rejections are limited
        assertRejected(10, "%staging.limit");
        assertThat(check("%staging.limit")).isEqualTo(new Checked(List.of(), List.of("staging")));

        // but another build of the member's application owns its names
        rejected.clear();
        rejected.put(new Build("shop", "2"), List.of("%shop.limit"));
        assertRejected(20, "%shop.limit");
    }

    /** The application on the member, with the profile {@code staging}. */
    private static final class Shop implements Application {
        @Override
        public Build build() {
            return new Build("shop", "1");
        }

        @Override
        public CompletionStage<List<Violation>> problems(Transaction values) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public boolean hasProfile(String profile) {
            return List.of("shop", "staging").contains(profile);
        }
    }

    private void rejects(String application, String... names) {
        rejected.put(new Build(application, "1"), List.of(names));
    }

    private void assertRejected(int times, String... names) {
        for (int i = 1; i <= times; i++) {
            assertThat(check(names).violations()).as("write " + i).isNotEmpty();
        }
    }

    private Checked check(String... names) {
        return check(Arrays.stream(names).map(it -> new Change(it, "5", Expectation.none())).toList());
    }

    private Checked check(List<Change> changes) {
        return applications.check(() -> new Transaction("", null, null, changes), false, false, 5_000).toCompletableFuture()
                .join();
    }

    @Override
    public SortedSet<Build> builds() {
        return new TreeSet<>(rejected.keySet());
    }

    @Override
    public CompletionStage<Reply> ask(Question.Check question, long timeoutMillis) {
        asked.add(question.build());
        return CompletableFuture.completedFuture(new Reply.Checked(rejected.getOrDefault(question.build(), List.of()).stream()
                .map(it -> new Reply.Problem(it, "must be a number")).toList()));
    }
}
