package io.quarkiverse.raftconfig.rest.files;

import java.util.function.LongConsumer;

import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * Counts what it takes to read one file, while it is read. The size of a file says little about that: aliases, nested names,
 * lists of profiles and the files within a ConfigMap can make a small file expand to any size. Each method throws a
 * {@link Problem} as soon as a limit is exceeded. Not thread-safe.
 */
public final class FileLimits {
    /** The minimum size that a name or value counts for, because it needs more memory than its text. */
    private static final int EACH_BYTES = 32;
    /** A text is read once for each part around it: the file, a list of ConfigMaps, one of them, and a file in that one. */
    private static final int PASSES = 4;
    /** Each document, and each file in a ConfigMap, gets a parser of its own. */
    private static final int DOCUMENTS_MAX = 10_000;

    private final long bytesMax;
    private final LongConsumer memory;
    private long nodes;
    private long visited;
    private long visitedCharacters;
    private int documents;

    /**
     * @param bytesMax the limit of an import; each character counts as one byte
     * @param memory gets the bytes of heap that the next step needs, and throws if there is no room for them
     */
    public FileLimits(long bytesMax, LongConsumer memory) {
        this.bytesMax = bytesMax;
        this.memory = memory;
    }

    /** For reading the same request once more. */
    FileLimits again() {
        return new FileLimits(bytesMax, memory);
    }

    /** Counts a node of a tree before it is created. A single letter in the file can become a node. */
    void countNode() {
        requireRoomFor(++nodes);
        claim(MemoryEstimates.NODE);
    }

    /** Counts a name or value each time it is read, whether it is kept or not. */
    void countVisit(int characters) {
        requireRoomFor(++visited);
        countText(characters);
    }

    /** Counts text that is built or searched. */
    void countText(int characters) {
        visitedCharacters += characters;
        requireRoomForCharacters(visitedCharacters / PASSES);
    }

    void countDocument() {
        if (++documents > DOCUMENTS_MAX) {
            throw Problem.tooLarge("The file has more than " + DOCUMENTS_MAX + " documents or files in it. Split it");
        }
    }

    void claim(long heapBytes) {
        memory.accept(heapBytes);
    }

    void requireRoomFor(long namesAndValues) {
        if (namesAndValues > bytesMax / EACH_BYTES) {
            throw Problem.tooLarge("The file has more than " + bytesMax / EACH_BYTES
                    + " names and values. Split it, or raise quarkus.raft-config.limits.import-size: it allows one per "
                    + EACH_BYTES + " bytes");
        }
    }

    void requireRoomForCharacters(long count) {
        if (count > bytesMax) {
            throw Problem.tooLarge("The names and values in the file have more than " + bytesMax
                    + " bytes. Split the file, or raise quarkus.raft-config.limits.import-size");
        }
    }
}
