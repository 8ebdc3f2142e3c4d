package io.quarkiverse.raftconfig.fleet.restarts.host;

import static io.quarkiverse.raftconfig.properties.state.TestStore.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.state.TestStore;

/** A restart takes minutes, so a busy store may drop its revision from the history meanwhile. */
class MemberKnowledgeTest {
    private static final ApplicationBuild BUILD = new ApplicationBuild("shop", "1", List.of("prod"));

    private final TestStore store = new TestStore();

    @Test
    void writesThatTheHistoryHasDroppedAreLeftOut() {
        store.keepRevisions(2);
        store.write(put("zone", "Paris"));
        assertThat(knowledge().writtenIn(1, BUILD)).containsExactly("zone");

        List.of("a", "b", "c").forEach(name -> store.write(put(name, "1")));

        assertThat(knowledge().writtenIn(1, BUILD)).isEmpty();
        assertThat(knowledge().writtenAfter(1, BUILD)).containsOnly("b", "c");
        assertThat(knowledge().differingFrom(1, BUILD)).containsOnly("b", "c");
    }

    @SuppressWarnings("NullAway") // These questions need no reports of starts.
    private MemberKnowledge knowledge() {
        return new MemberKnowledge("cluster", store.visible(), null);
    }
}
