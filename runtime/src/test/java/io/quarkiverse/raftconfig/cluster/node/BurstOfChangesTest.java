package io.quarkiverse.raftconfig.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.properties.state.PublishedState;

/** A follower gets many changes at once, in virtual time. */
class BurstOfChangesTest {
    private static final int CHANGES = 50;

    @Test
    void changesThatArriveTogetherShareANotificationThatHasEachRevision() {
        // given a follower with a listener that reads the history, as a watch does
        StoreWithServices store = new StoreWithServices(1, 1, 0);
        long first = store.followers.getFirst().state().revision() + 1;
        List<List<Long>> notifications = new ArrayList<>();
        store.followers.getFirst().addListener(new NodeListener() {
            @Override
            public void stateChanged(PublishedState before, PublishedState after) {
                notifications.add(after.history().after(before.revision()).stream().map(Revision::revision).toList());
            }
        });

        // when
        IntStream.range(0, CHANGES).mapToObj(i -> store.cluster.put(store.cluster.leader(), "name-" + i, "1")).toList()
                .forEach(store.cluster::get);
        store.time.passMillis(100);

        // then
        assertThat(notifications.stream().flatMap(List::stream))
                .containsExactlyElementsOf(LongStream.range(first, first + CHANGES).boxed().toList());
        assertThat(notifications).hasSizeLessThan(CHANGES / 2);
    }
}
