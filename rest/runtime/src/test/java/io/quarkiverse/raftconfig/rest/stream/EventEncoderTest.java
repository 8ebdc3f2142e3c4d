package io.quarkiverse.raftconfig.rest.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.api.properties.RevisionView;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.HiddenValues;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.rest.access.PropertySelection;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.vertx.core.buffer.Buffer;

/** A watch needs little memory of its own, however large its events are. */
class EventEncoderTest {
    private final HiddenValues hidden = HiddenValues.in(new ConfigState().published(), NameRules.DEFAULTS);
    private final EventEncoder encoder = new EventEncoder(() -> hidden);

    @Test
    void allWatchesShareASmallChange() {
        Revision revision = revision(1);

        assertThat(encoder.change(revision, Cause.CHANGE, PropertySelection.of("")).next())
                .isSameAs(encoder.change(revision, Cause.CHANGE, PropertySelection.of("")).next());
    }

    @Test
    void aLargeChangeIsEncodedInParts() {
        Revision revision = revision(100);

        List<Buffer> parts = new ArrayList<>();
        encoder.change(revision, Cause.CHANGE, PropertySelection.of("")).forEachRemaining(parts::add);

        assertThat(parts).allMatch(it -> it.length() < 100_000);
        assertThat(parts.stream().map(Buffer::toString).collect(Collectors.joining())).isEqualTo(
                "id: 100\nevent: change\ndata: " + new String(
                        Json.bytes(new RevisionView(PropertyViews.head(revision, Cause.CHANGE),
                                PropertyViews.changes(revision, Cause.CHANGE, hidden), false, null, List.of())),
                        StandardCharsets.UTF_8) + "\n\n");
    }

    @Test
    void allWatchesShareTheLargeElementsOfAChange() {
        Revision revision = revision(10);
        List<Buffer> first = new ArrayList<>();
        List<Buffer> second = new ArrayList<>();

        encoder.change(revision, Cause.CHANGE, PropertySelection.of("")).forEachRemaining(first::add);
        encoder.change(revision, Cause.CHANGE, PropertySelection.of("")).forEachRemaining(second::add);

        // The first part also has the beginning of the event.
        assertThat(IntStream.range(1, 10)).allSatisfy(i -> assertThat(second.get(i)).isSameAs(first.get(i)));
    }

    private static Revision revision(int changes) {
        return new Revision(changes, "", Instant.EPOCH, null,
                IntStream.range(0, changes).mapToObj(i -> new PropertyChange("a" + i,
                        null, new Property("a" + i, "x".repeat(60_000), changes, 1, 1, "", Instant.EPOCH, null))).toList());
    }
}
