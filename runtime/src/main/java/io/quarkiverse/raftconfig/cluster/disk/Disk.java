package io.quarkiverse.raftconfig.cluster.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * One directory of a disk, with the guarantees of a file system and no more. Written data survives a power cut once the file
 * was forced; a created, renamed or deleted file, once the directory was synced. Until then any part of it may survive, in
 * any order, but a sector of 512 bytes completely or not at all.
 */
public interface Disk extends Closeable {
    /** The path of the directory, for messages to an operator. */
    String path();

    /** The names of all files, in no order. */
    List<String> list() throws IOException;

    /** Opens a file for reading and writing; it must exist. */
    DiskFile open(String name) throws IOException;

    /** Creates an empty file, or replaces an existing one by it, and opens it for reading and writing. */
    DiskFile create(String name) throws IOException;

    /** Renames atomically, and replaces a file that has the new name. */
    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    /** Makes the names of the files durable. */
    void sync() throws IOException;

    /** Releases the directory for others: nothing in it may be changed afterwards. */
    @Override
    void close() throws IOException;

    interface DiskFile extends Closeable {
        long size() throws IOException;

        /** Fills {@code target} from {@code position} on; ends early only at the end of the file. */
        void read(long position, ByteBuffer target) throws IOException;

        /** Writes all that remains in {@code source}. */
        void write(long position, ByteBuffer source) throws IOException;

        /** Makes the written data and the size durable. */
        void force() throws IOException;

        /**
         * An open file can still be written after it was deleted, but nobody could open it again. From any thread.
         *
         * @throws NoSuchFileException if its name is gone, or belongs to another file now
         */
        default void requirePresent() throws IOException {
            // Only a real directory is shared with other programs.
        }
    }
}
