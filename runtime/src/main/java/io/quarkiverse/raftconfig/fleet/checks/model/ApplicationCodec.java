package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.codec.FieldReader;
import io.quarkiverse.raftconfig.raft.codec.FieldWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/** The fields that many frames have. {@link CheckCodec} and {@link BuildCodec} have the larger ones. */
public final class ApplicationCodec {
    /** An application may be faulty, and its texts end up in responses. */
    static final int TEXT_LENGTH_MAX = 1_000;
    private static final int PLACES_MAX = 100;

    private static final List<ProcessOrigin.Role> ROLES = List.of(ProcessOrigin.Role.REPLICA, ProcessOrigin.Role.JOB,
            ProcessOrigin.Role.UNDECIDED);

    private ApplicationCodec() {
    }

    public static void write(FieldWriter out, ApplicationBuild build) {
        out.text(1, build.application()).text(2, build.schema()).texts(3, build.profiles());
    }

    public static ApplicationBuild build(FieldReader in) {
        return new ApplicationBuild(name(in, 1), name(in, 2), in.texts(3));
    }

    /** Members keep these in memory. */
    static String name(FieldReader in, int field) {
        String name = in.text(field);
        if (name.length() > ApplicationBuild.TEXT_MAX) {
            throw new MalformedException("a build or a node with a long name");
        }
        return name;
    }

    /** For {@link FieldWriter#records}: an entry whose key is a build, and whose value is a record. */
    public static <V> BiConsumer<FieldWriter, Map.Entry<ApplicationBuild, V>> withBuild(BiConsumer<FieldWriter, V> value) {
        return (out, it) -> out.record(1, it.getKey(), ApplicationCodec::write).record(2, it.getValue(), value);
    }

    /** @param value reads field 2 */
    public static <V> SortedMap<ApplicationBuild, V> byBuild(FieldReader in, int field, Function<FieldReader, V> value) {
        return in.map(field, entry -> entry.record(1, ApplicationCodec::build), value);
    }

    public static void write(FieldWriter out, ProcessOrigin origin) {
        out.number(1, origin.slot()).number(2, origin.release()).constant(3, origin.role(), ROLES);
    }

    public static ProcessOrigin origin(FieldReader in) {
        return new ProcessOrigin(in.number(1), in.number(2), in.constant(3, ROLES));
    }

    static void write(FieldWriter out, FailedReader failed) {
        out.text(1, failed.place()).text(2, failed.reason());
    }

    static FailedReader failedReader(FieldReader in) {
        return new FailedReader(text(in, 1), text(in, 2));
    }

    static void writeTextEntry(FieldWriter out, Map.Entry<String, String> entry) {
        out.text(1, entry.getKey()).text(2, entry.getValue());
    }

    static SortedMap<String, String> textMap(FieldReader in, int field) {
        return in.map(field, entry -> entry.text(1), entry -> entry.text(2));
    }

    /** As {@link #textMap}, with {@link #shortened} texts. */
    static SortedMap<String, String> shortTextMap(FieldReader in, int field) {
        return in.map(field, entry -> text(entry, 1), entry -> text(entry, 2));
    }

    /** Reads a {@link #shortened} text. */
    public static String text(FieldReader in, int field) {
        return shortened(in.text(field));
    }

    static @Nullable String optionalText(FieldReader in, int field) {
        String text = in.optionalText(field);
        return text == null ? null : shortened(text);
    }

    public static List<String> texts(FieldReader in, int field) {
        List<String> texts = in.texts(field);
        return texts.isEmpty() ? texts : texts.stream().map(ApplicationCodec::shortened).toList();
    }

    /** The first {@link #PLACES_MAX}. */
    public static List<String> first(List<String> texts) {
        return texts.stream().limit(PLACES_MAX).toList();
    }

    /** The first {@link #TEXT_LENGTH_MAX} characters. */
    public static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= TEXT_LENGTH_MAX ? text
                : text.substring(0, text.offsetByCodePoints(0, TEXT_LENGTH_MAX));
    }
}
