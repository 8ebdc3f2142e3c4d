package io.quarkiverse.raftconfig.rest;

import static io.quarkiverse.raftconfig.rest.WriteBacklog.LATE_WRITES_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.WriteBacklog.Admission;

class WriteBacklogTest {
    private static final long LATE_MILLIS = 250;

    private long nowMillis = -1_000_000;
    private final WriteBacklog backlog = new WriteBacklog(() -> nowMillis, LATE_MILLIS);

    @Test
    void admitsABurstThatIsAnsweredInTime() {
        List<Admission> burst = send("ann", 1000);
        nowMillis += LATE_MILLIS - 1;
        assertThat(send("ann", 1)).hasSize(1);

        burst.forEach(Admission::end);
        nowMillis += LATE_MILLIS;

        assertThat(burst).hasSize(1000);
        assertThat(send("ann", 1000)).hasSize(1000);
    }

    @Test
    void rejectsWritesWhileManyAreLate() {
        // given as many late writes as the limit
        List<Admission> late = send("ann", LATE_WRITES_MAX);
        nowMillis += LATE_MILLIS;

        // then the next ones are rejected, until one is answered
        assertThat(send("ann", 10)).isEmpty();
        late.getFirst().end();
        assertThat(send("ann", 10)).hasSize(10);
    }

    @Test
    void aFewLongWritesSuchAsTrialsAreNoOverload() {
        send("ann", LATE_WRITES_MAX - 1);
        nowMillis += 600_000;

        assertThat(send("ann", 1000)).hasSize(1000);
    }

    @Test
    void otherCallersGetAnEqualShareOfAnOverloadedNode() {
        send("ann", 1000);
        nowMillis += LATE_MILLIS;

        List<Admission> ofBen = send("ben", 1000);
        assertThat(ofBen).hasSize(LATE_WRITES_MAX / 2);

        // A caller without writes in progress has no share.
        ofBen.forEach(Admission::end);
        assertThat(send("cay", 1000)).hasSize(LATE_WRITES_MAX / 2);
    }

    @Test
    void theFirstWriteOfACallerIsAlwaysAdmitted() {
        for (int i = 0; i < 10 * LATE_WRITES_MAX; i++) {
            assertThat(send("user-" + i, 1)).hasSize(1);
            nowMillis += LATE_MILLIS;
        }
        assertThat(send("user-0", 1)).isEmpty();
    }

    /** Returns the writes that are admitted. */
    private List<Admission> send(String caller, int count) {
        return Stream.generate(() -> backlog.admits(Set.of(caller)) ? backlog.begin(Set.of(caller)) : null).limit(count)
                .filter(Objects::nonNull).toList();
    }
}
