package io.quarkiverse.raftconfig.fleet.previous;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedReader;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;

/** The bytes of the fields that many frames have. {@link OldCheckCodec} and {@link OldBuildCodec} have the larger ones. */
final class OldApplicationCodec {
    private OldApplicationCodec() {
    }

    static void write(ByteWriter out, ApplicationBuild build) {
        // With a space in its fingerprint, a follower could claim other profiles.
        String schema = build.schema().replace(' ', '_');
        out.string(build.application())
                .string(build.profiles().isEmpty() ? schema : schema + " " + String.join(",", build.profiles()));
    }

    static ApplicationBuild build(ByteReader in) {
        String application = in.string();
        String text = in.string();
        if (Math.max(application.length(), text.length()) > ApplicationBuild.TEXT_MAX) {
            throw new MalformedException("a build with a long name");
        }
        String[] parts = text.split(" ", 2);
        return new ApplicationBuild(application, parts[0], parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1)));
    }

    static void writeBuilds(ByteWriter out, List<ApplicationBuild> builds) {
        out.all(builds, OldApplicationCodec::write);
    }

    static List<ApplicationBuild> builds(ByteReader in) {
        return in.all(8, OldApplicationCodec::build);
    }

    static void write(ByteWriter out, FailedReader failed) {
        out.string(failed.place()).string(failed.reason());
    }

    static FailedReader failedReader(ByteReader in) {
        return new FailedReader(text(in), text(in));
    }

    static <K, V> void writeMap(ByteWriter out, SortedMap<K, V> map, BiConsumer<ByteWriter, K> key,
            BiConsumer<ByteWriter, V> value) {
        out.all(map.entrySet(), (to, entry) -> to.field(entry.getKey(), key).field(entry.getValue(), value));
    }

    /** Each entry must have at least 8 bytes. */
    static <K extends Comparable<K>, V> SortedMap<K, V> map(ByteReader in, Function<ByteReader, K> key,
            Function<ByteReader, V> value) {
        SortedMap<K, V> map = new TreeMap<>();
        for (int left = in.count(8); left > 0; left--) {
            map.put(key.apply(in), value.apply(in));
        }
        return map;
    }

    /** @param all by their codes */
    static <E> E constant(List<E> all, ByteReader in) {
        int code = in.u8();
        if (code >= all.size()) {
            throw new MalformedException("no such constant: " + code);
        }
        return all.get(code);
    }

    static void writeTexts(ByteWriter out, List<String> texts) {
        out.all(texts, ByteWriter::string);
    }

    static List<String> texts(ByteReader in) {
        return in.all(4, OldApplicationCodec::text);
    }

    static List<String> firstTexts(ByteReader in) {
        return ApplicationCodec.first(texts(in));
    }

    static String text(ByteReader in) {
        return ApplicationCodec.shortened(in.string());
    }
}
