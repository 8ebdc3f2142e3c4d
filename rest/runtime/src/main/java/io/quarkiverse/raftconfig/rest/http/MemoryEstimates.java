package io.quarkiverse.raftconfig.rest.http;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;

/**
 * How many bytes of heap the parts of a request take at its peak, with all their copies. The figures are rounded up from the
 * live heap of the ready-made store during single requests (docs/design/http-api.md).
 */
public final class MemoryEstimates {
    /** A key, a value, a list or a mapping in the tree of a file. */
    public static final int NODE = 200;
    /** An entry of a map, without its key and its value. */
    public static final int MAP_ENTRY = 50;
    /** The JSON of a flag that is stored as a switch or a percentage. */
    public static final int SIMPLE_FLAG = 2_000;
    private static final int BODY_COPIES = 5;
    private static final int TEXT_COPIES = 3;
    private static final int ESCAPE_BYTES_MAX = 6;
    private static final int SHOWN_PROPERTY = 700;
    private static final int WRITTEN_PROPERTY = 1_400;
    /** Each index in a name makes two more names: that of its list, and that of its element. */
    private static final int INDEX = 600;

    private MemoryEstimates() {
    }

    /** The body itself, its text, and the buffers of its parser. */
    public static long ofBody(long length) {
        return BODY_COPIES * length;
    }

    /** A property that is compared with the store, checked, written and listed in the response. */
    public static long ofWritten(String name, @Nullable String value) {
        return WRITTEN_PROPERTY + ofName(name) + ofText(value);
    }

    /** A property in a response. */
    public static long ofShown(String name, @Nullable String value) {
        return SHOWN_PROPERTY + ofName(name) + ofText(value);
    }

    /** Stored properties that a write changes or removes. */
    public static LongStream ofWritten(Stream<Property> properties) {
        return ofStored(properties.toList(), WRITTEN_PROPERTY);
    }

    public static LongStream ofWritten(Collection<PropertyChange> changes) {
        return ofWritten(beforeAndAfter(changes));
    }

    /** The stored properties that {@code changes} overwrite or remove. The response has their old values. */
    public static LongStream ofReplaced(List<Change> changes, ConfigTable stored) {
        return ofShown(changes.stream().flatMap(change -> stored.get(change.name()).stream()));
    }

    /** Stored properties in a response. */
    public static LongStream ofShown(Stream<Property> properties) {
        return ofStored(properties.toList(), SHOWN_PROPERTY);
    }

    public static LongStream ofShown(Collection<PropertyChange> changes) {
        return ofShown(beforeAndAfter(changes));
    }

    private static Stream<Property> beforeAndAfter(Collection<PropertyChange> changes) {
        return changes.stream().flatMap(it -> Stream.of(it.before(), it.after())).filter(Objects::nonNull);
    }

    /** First what their lengths show, and then their escapes and comments. So a request that has no room reads no value. */
    private static LongStream ofStored(List<Property> properties, int bytesOfEach) {
        long byLengths = properties.stream()
                .mapToLong(it -> bytesOfEach + ofName(it.name()) + (long) TEXT_COPIES * it.value().length()).sum();
        return LongStream.concat(LongStream.of(byLengths),
                properties.stream()
                        .mapToLong(it -> ofText(it.value()) - (long) TEXT_COPIES * it.value().length() + ofText(it.comment())));
    }

    /** @param length of the values, of which a page has at most {@link PropertyViews#PAGE_BYTES} */
    public static long ofPage(int properties, long length) {
        return (long) SHOWN_PROPERTY * properties + ESCAPE_BYTES_MAX * Math.min(length, PropertyViews.PAGE_BYTES);
    }

    /** The file and its buffer. */
    public static long ofBackup(Backup backup) {
        return 2 * backup.sizeBytes();
    }

    /** A node in the tree of an exported YAML file, with its key and the indentation of its line. */
    public static long ofExportedNode(int depth) {
        return 2 * NODE + 2L * TEXT_COPIES * depth;
    }

    private static long ofName(String name) {
        long bytes = (long) TEXT_COPIES * name.length();
        for (int at = name.indexOf('['); at >= 0; at = name.indexOf('[', at + 1)) {
            bytes += INDEX;
        }
        return bytes;
    }

    /** In JSON and in exports, a control character takes up to six bytes, and any other character up to three. */
    public static long ofText(@Nullable String text) {
        long bytes = 0;
        for (int i = 0; text != null && i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += Character.isISOControl(c) ? ESCAPE_BYTES_MAX : c > '~' ? 3 : c == '"' || c == '\\' ? 2 : 1;
        }
        return TEXT_COPIES * bytes;
    }
}
