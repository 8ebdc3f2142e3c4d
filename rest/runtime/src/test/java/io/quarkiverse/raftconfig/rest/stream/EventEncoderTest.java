package io.quarkiverse.raftconfig.rest.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.rest.access.PropertySelection;

/** All watches of a prefix share the encoded events. */
class EventEncoderTest {
    @Test
    void allWatchesShareTheEncodedChangeWhateverItsSize() {
        EventEncoder texts = new EventEncoder(NameRules.DEFAULTS);
        for (int length : new int[] { 1, 6 << 20, 1, 6 << 20 }) {
            Revision revision = revision(length);
            assertThat(texts.change(revision, PropertySelection.of("")))
                    .isSameAs(texts.change(revision, PropertySelection.of("")));
        }
    }

    private static Revision revision(int valueLength) {
        Property property = new Property("a", "x".repeat(valueLength), valueLength, 1, 1, "", Instant.EPOCH, null);
        return new Revision(valueLength, "", Instant.EPOCH, null, List.of(new PropertyChange("a", null, property)));
    }
}
