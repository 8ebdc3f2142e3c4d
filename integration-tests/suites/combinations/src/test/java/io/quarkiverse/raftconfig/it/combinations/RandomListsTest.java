package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.ListReader.LIST;
import static io.quarkiverse.raftconfig.it.combinations.ListReader.MAP;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;

/**
 * Random writes of a list and a map in both forms, through a member and a follower. After each, SmallRye Config returns what
 * the preview has announced. With odd seeds, a member of an earlier version also writes, and so stores both forms.
 */
class RandomListsTest {
    private static final int STEPS = 40;

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final ListReader orders = ListReader.start(installation);
    private final List<String> log = new ArrayList<>();
    /** By revision, what the application has read while no value was temporary. */
    private final NavigableMap<Long, Values> past = new TreeMap<>();
    /** The properties as somebody knows them who reads only the previews. Without profiles. */
    private NavigableMap<String, String> announced = new TreeMap<>();
    private SplittableRandom random = new SplittableRandom(0);
    private String profile = "";

    private record Values(List<String> list, Map<String, String> map) {
        static Values of(ListReader reader) {
            return new Values(reader.list(), reader.map());
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("lists.seeds", 12)).map(it -> it + Long.getLong("lists.first", 0));
    }

    @ParameterizedTest(name = "-Dlists.first={0} -Dlists.seeds=1")
    @MethodSource("seeds")
    void theApplicationGetsWhatWasAnnounced(long seed) {
        random = new SplittableRandom(seed);
        profile = seed % 3 == 0 ? "%orders." : "";
        boolean hasEarlierVersion = seed % 2 == 1;
        for (int step = 0; step < STEPS; step++) {
            past.put(installation.revision(), Values.of(orders));
            switch (random.nextInt(hasEarlierVersion ? 10 : 7)) {
                case 0, 1 -> write(patching(change()));
                case 2 -> importFile();
                case 3, 4 -> writeTemporarily();
                case 5 -> undo();
                case 6 -> rollBack();
                default -> writeAsEarlierVersion();
            }
            if (!hasEarlierVersion) {
                assertThat(inUse().keySet()).as("%s", log).hasSameSizeAs(stored());
            }
            if (step % 20 == 19) {
                restore();
            }
        }
    }

    private void importFile() {
        boolean isList = random.nextBoolean();
        String[] file = random.nextBoolean() ? whole(isList) : elements(isList);
        assertThat(write(() -> isList ? ListReader.importing(file) : ListReader.replacing(profile + MAP, file))).as("%s", log)
                .isTrue();
    }

    private void writeTemporarily() {
        Values before = Values.of(orders);
        NavigableMap<String, String> announcedBefore = new TreeMap<>(announced);
        for (int i = random.nextInt(1, 3); i > 0; i--) {
            String[] change = change();
            String until = random.nextInt(5, 9) + "s";
            write(() -> ListReader.patch(change).query("until", until));
        }
        if (random.nextInt(3) == 0) {
            // A lasting value takes the place of the temporary one, and of what would have followed it.
            String[] list = whole(true);
            assertThat(write(patching(list))).as("%s", log).isTrue();
            before = new Values(orders.list(), before.map());
            announcedBefore.keySet().removeIf(it -> it.startsWith(LIST));
            announcedBefore.put(LIST, String.join(",", before.list()));
        }
        installation.time().passMillis(10_000);
        log.add("the end");
        assertThat(Values.of(orders)).as("%s", log).isEqualTo(before);
        announced = announcedBefore;
    }

    private void undo() {
        long newest = installation.revision();
        long revision = random.nextBoolean() ? newest : earlierRevision();
        boolean canBeUndone = past.containsKey(revision - 1);
        if (canBeUndone && write(() -> ListReader.undo(revision)) && revision == newest) {
            assertThat(Values.of(orders)).as("%s", log).isEqualTo(past.get(revision - 1));
        }
    }

    private void rollBack() {
        long revision = earlierRevision();
        assertThat(write(() -> ListReader.rollback(revision, profile + "shop."))).as("%s", log).isTrue();
        assertThat(Values.of(orders)).as("%s", log).isEqualTo(past.get(revision));
    }

    private long earlierRevision() {
        return List.copyOf(past.keySet()).get(random.nextInt(past.size()));
    }

    private void restore() {
        Installation other = installation.emptyOne();
        other.restore(installation.send(installation.member(), Exchange.get("backup")).body().getBytes());
        assertThat(Values.of(ListReader.start(other))).as("%s", log).isEqualTo(Values.of(orders));
    }

    private void writeAsEarlierVersion() {
        boolean isList = random.nextBoolean();
        String[] change = random.nextBoolean() ? whole(isList) : elements(isList);
        log.add("as is " + List.of(change));
        orders.storeAsIs(change);
        announced = inUse();
        assertThat(Values.of(orders)).as("%s", log).isEqualTo(announcedValues());
    }

    /** Previews a write and makes it. Returns false if both are rejected. */
    private boolean write(Supplier<Exchange> request) {
        WiredNode node = random.nextInt(3) == 0 ? orders.node() : installation.member();
        Answer preview = installation.send(node, request.get().query("dryRun", true));
        Answer done = installation.send(node, request.get());
        log.add("\n" + request.get() + " at " + node.id() + ": " + (!done.isSuccess() ? done
                : preview.json().path("changes").valueStream().map(it -> it.get("name").asText() + "=" + it.get("value"))
                        .toList() + " as " + installation.revision()));
        assertThat(done.isSuccess()).as("%s: %s", log, preview).isEqualTo(preview.isSuccess());
        if (done.isSuccess()) {
            for (JsonNode change : preview.json().path("changes")) {
                announced.compute(change.get("name").asText().substring(profile.length()),
                        (_, _) -> change.get("value").textValue());
            }
        } else {
            assertThat(done.toString()).as("%s", log).containsAnyOf("element-of-one-value", "undo-outdated", "not-found");
        }
        assertThat(Values.of(orders)).as("%s", log).isEqualTo(announcedValues());
        return done.isSuccess();
    }

    private Values announcedValues() {
        List<String> list = new ArrayList<>();
        Map<String, String> map = new TreeMap<>();
        announced.forEach((name, value) -> {
            if (name.startsWith(LIST)) {
                list.addAll(List.of(value.split(",")));
            } else if (name.equals(MAP)) {
                Stream.of(value.split(";")).forEach(it -> map.put(it.substring(0, 1), it.substring(2)));
            } else {
                map.put(name.substring(MAP.length() + 1), value);
            }
        });
        return new Values(list, map);
    }

    private List<Property> stored() {
        return List.copyOf(installation.leader().node().state().visible().table().properties().values());
    }

    /** Of each list and map, the form that was written last. */
    private NavigableMap<String, String> inUse() {
        NavigableMap<String, String> used = new TreeMap<>();
        for (String whole : List.of(profile + LIST, profile + MAP)) {
            List<Property> all = stored().stream().filter(it -> it.name().startsWith(whole)).toList();
            long newest = all.stream().mapToLong(Property::revision).max().orElse(0);
            boolean isByElement = all.stream().anyMatch(it -> it.revision() == newest && !it.name().equals(whole));
            all.stream().filter(it -> it.name().equals(whole) != isByElement)
                    .forEach(it -> used.put(it.name().substring(profile.length()), it.value()));
        }
        return used;
    }

    private static Supplier<Exchange> patching(String[] change) {
        return () -> ListReader.patch(change);
    }

    private String[] change() {
        boolean isList = random.nextBoolean();
        String whole = profile + (isList ? LIST : MAP);
        return switch (random.nextInt(7)) {
            case 0, 1 -> whole(isList);
            case 2 -> new String[] { whole };
            case 3 -> new String[] { element(isList, random.nextInt(3)) };
            case 4 -> new String[] { element(isList, random.nextInt(3)) + "=" + value() };
            default -> Stream.concat(Stream.of(whole), Stream.of(elements(isList))).toArray(String[]::new);
        };
    }

    private String[] whole(boolean isList) {
        return new String[] { isList ? profile + LIST + "=" + value() + "," + value()
                : profile + MAP + "=a=" + value() + ";z=" + value() };
    }

    private String[] elements(boolean isList) {
        return IntStream.range(0, random.nextInt(1, 4)).mapToObj(it -> element(isList, it) + "=" + value())
                .toArray(String[]::new);
    }

    private String element(boolean isList, int index) {
        return profile + (isList ? LIST + "[" + index + "]" : MAP + "." + "abc".charAt(index));
    }

    /** Values repeat, because a write of the same value is no difference in the history. */
    private String value() {
        return "v" + random.nextInt(3);
    }
}
