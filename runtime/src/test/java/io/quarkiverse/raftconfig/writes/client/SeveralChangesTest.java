package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.Comparison;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.WriteResult;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.writes.call.CallingThread;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;

/** Several changes at once, and the past, by the two stores. */
class SeveralChangesTest {
    private static final CallingThread ANY = new AnyThread();

    private final ConfigClient client = new ConfigClient(new InMemoryNode(),
            TestRules.of(WriteLimits.DEFAULTS, NameRules.DEFAULTS), ANY, 10);
    private final ConfigStore store = new BlockingConfigStore(client, ANY);
    private final ReactiveConfigStore reactive = new UniConfigStore(client);

    @Test
    void allAreMadeUnderOneRevisionOrNone() {
        // given a property
        store.put("a", "1");

        // when several are changed, then that is one revision
        WriteResult result = store.apply(Changes.none().remove("a").put("b", "2").put("c", "3", Expectation.absent()));
        assertThat(result.revision()).isEqualTo(2);
        assertThat(result.property("b")).map(Property::value).contains("2");
        assertThat(result.property("a")).isEmpty();
        assertThat(store.list("")).extracting(Property::name).containsExactly("b", "c");

        // when one expectation does not hold, then nothing is changed
        Changes changes = Changes.none().put("b", "3").put("c", "4", Expectation.absent());
        assertThatExceptionOfType(RevisionMismatch.class).isThrownBy(() -> store.apply(changes));
        assertThat(reactive.list("b").await().indefinitely()).extracting(Property::value).containsExactly("2");
    }

    @Test
    void theWholeStoreMayBeExpectedToBeAtARevision() {
        store.put("a", "1");
        WriteOptions atOne = WriteOptions.DEFAULTS.withExpectation(Expectation.revision(1));
        assertThat(store.apply(Changes.none().put("b", "1"), atOne).revision()).isEqualTo(2);
        assertThatExceptionOfType(RevisionMismatch.class).isThrownBy(() -> store.apply(Changes.none().put("b", "1"), atOne));
        WriteOptions absent = WriteOptions.DEFAULTS.withExpectation(Expectation.absent());
        assertThatIllegalArgumentException().isThrownBy(() -> store.apply(Changes.none().put("b", "1"), absent));
    }

    @Test
    void whatIsComparedDecides() {
        Comparison take = Comparison.when("lock", Expectation.absent()).then(Changes.none().put("lock", "me"))
                .otherwise(Changes.none().put("waiting", "me"));
        assertThat(store.transact(take).succeeded()).isTrue();
        assertThat(store.get("waiting")).isEmpty();
        WriteResult second = reactive.transact(take).await().indefinitely();
        assertThat(second.succeeded()).isFalse();
        assertThat(second.results()).extracting(WriteResult.Result::name).containsExactly("waiting");
    }

    @Test
    void thePastIsThereAndCanComeBack() {
        // given a property that was replaced, and another one
        store.put("a", "1");
        store.put("a", "2");
        store.put("b", "1");

        // then its history and the difference tell so
        assertThat(store.history("a")).extracting(Revision::revision).containsExactly(2L, 1L);
        assertThat(reactive.history("a").await().indefinitely()).isEqualTo(store.history("a"));
        List<PropertyChange> changes = store.diff(1, 3, "");
        assertThat(changes).extracting(PropertyChange::name).containsExactly("a", "b");
        assertThat(reactive.diff(1, 3, "").await().indefinitely()).isEqualTo(changes);

        // when it is rolled back, then it is what it was, and the other stays
        assertThat(store.rollback(1, "a", WriteOptions.DEFAULTS)).isEqualTo(4);
        assertThat(store.get("a")).map(Property::value).contains("1");
        assertThat(store.get("b")).isPresent();
        assertThat(reactive.rollback(1, "a", WriteOptions.DEFAULTS).await().indefinitely()).isEqualTo(4);
    }

    @Test
    void aPropertyIsChangedOnce() {
        assertThatIllegalArgumentException().isThrownBy(() -> Changes.none().put("a", "1").remove("a"))
                .withMessageContaining("a is already changed");
        assertThat(Changes.none().put("a", "canary").toString()).doesNotContain("canary");
    }
}
