package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;

/**
 * The names that instances may use, without profiles: those that they declare, have read, or refer to. It has only checksums,
 * because a name that is read at run time may contain data of users. So it can include a name by chance, but never misses one.
 * Immutable.
 */
public final class UsedNames {
    /** More names than this count as {@link #ANY}. */
    private static final int CHECKSUMS_MAX = 2_048;
    /** Marks the end of a prefix. No name has this character. */
    private static final String PREFIX_END = "\0";

    /** Of an instance that still starts, or uses too many names. */
    public static final UsedNames ANY = new UsedNames(new int[] { checksumOfPrefix("") });

    /** Stands among the names if code lists the names of its configuration, and so may find any. Part of the format. */
    public static final String LISTING = "\0\0";

    /** Sorted. Each follower has such a list at its source, so they are not boxed. */
    private final int[] checksums;

    private UsedNames(int[] checksums) {
        this.checksums = checksums;
    }

    /** @param prefixes each stands for all names that begin with it, in upper or lower case */
    public static UsedNames of(Stream<String> names, Stream<String> prefixes) {
        return ofChecksums(
                IntStream.concat(names.mapToInt(UsedNames::checksum), prefixes.mapToInt(UsedNames::checksumOfPrefix)));
    }

    /** Stands among the names for a map that is injected, and so can be stored as one value. Part of the format. */
    public static String asMap(String plain) {
        return plain + "\0map";
    }

    public static UsedNames ofChecksums(IntStream checksums) {
        int[] sorted = checksums.distinct().limit(CHECKSUMS_MAX + 1L).sorted().toArray();
        return sorted.length > CHECKSUMS_MAX || Arrays.binarySearch(sorted, ANY.checksums[0]) >= 0 ? ANY
                : new UsedNames(sorted);
    }

    /** Those that any of {@code all} includes, however many they are. Not for an announcement. */
    public static UsedNames ofAll(Stream<UsedNames> all) {
        return new UsedNames(all.flatMapToInt(it -> Arrays.stream(it.checksums)).sorted().distinct().toArray());
    }

    private static int checksumOfPrefix(String prefix) {
        return checksum(prefix.toLowerCase(Locale.ROOT) + PREFIX_END);
    }

    /** Part of the format. */
    private static int checksum(String text) {
        CRC32 crc = new CRC32();
        crc.update(new ByteWriter().string(text).toArray());
        return (int) crc.getValue();
    }

    /** @param name with or without a profile */
    public boolean mayInclude(String name) {
        String plain = ParsedName.of(name).withoutProfile();
        return hasName(plain)
                || IntStream.rangeClosed(0, plain.length()).anyMatch(end -> has(checksumOfPrefix(plain.substring(0, end))));
    }

    /** As {@link #mayInclude}, for a name without a profile, but no prefix counts. */
    public boolean hasName(String plain) {
        return has(checksum(plain));
    }

    private boolean has(int checksum) {
        return Arrays.binarySearch(checksums, checksum) >= 0;
    }

    /** Those that the instances of either may use. */
    UsedNames and(UsedNames other) {
        return Arrays.stream(other.checksums).allMatch(this::has) ? this
                : ofChecksums(IntStream.concat(Arrays.stream(checksums), Arrays.stream(other.checksums)));
    }

    public List<Integer> checksums() {
        return Arrays.stream(checksums).boxed().toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof UsedNames names && Arrays.equals(checksums, names.checksums);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(checksums);
    }

    @Override
    public String toString() {
        return equals(ANY) ? "any name" : checksums.length + " names";
    }
}
