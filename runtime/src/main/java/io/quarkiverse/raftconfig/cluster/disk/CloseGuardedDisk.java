package io.quarkiverse.raftconfig.cluster.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

import org.jspecify.annotations.Nullable;

/**
 * A disk that rejects all changes after {@link #close}. Closing waits for operations on other threads, such as the write of a
 * snapshot. So another process can then use the directory, and never shares a file with a thread that is still running.
 * <p>
 * A read-only one discards all changes. A store can be opened on it with all checks of a start, and nothing is repaired,
 * truncated or deleted. A discarded change can't be read again, which opening a store never needs.
 */
public final class CloseGuardedDisk implements Disk {
    private final Disk disk;
    private final boolean readOnly;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private boolean closed;

    public CloseGuardedDisk(Disk disk, boolean readOnly) {
        this.disk = disk;
        this.readOnly = readOnly;
    }

    private interface Change<T> {
        T make() throws IOException;
    }

    private interface Act {
        void make() throws IOException;
    }

    /** Returns null if the change was discarded. */
    private <T> @Nullable T change(Change<T> change) throws IOException {
        // Shared: a commit does not wait for what the file thread writes.
        Lock shared = lock.readLock();
        shared.lock();
        try {
            if (closed) {
                throw new IOException("the store in " + path() + " is closed");
            }
            return readOnly ? null : change.make();
        } finally {
            shared.unlock();
        }
    }

    private void act(Act act) throws IOException {
        change(() -> {
            act.make();
            return true;
        });
    }

    @Override
    public String path() {
        return disk.path();
    }

    @Override
    public List<String> list() throws IOException {
        return disk.list();
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return new HeldFile(disk.open(name));
    }

    @Override
    public DiskFile create(String name) throws IOException {
        return new HeldFile(change(() -> disk.create(name)));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        act(() -> disk.rename(from, to));
    }

    @Override
    public void delete(String name) throws IOException {
        act(() -> disk.delete(name));
    }

    @Override
    public void sync() throws IOException {
        act(disk::sync);
    }

    @Override
    public void close() throws IOException {
        Lock alone = lock.writeLock();
        alone.lock();
        try {
            closed = true;
            disk.close();
        } finally {
            alone.unlock();
        }
    }

    private final class HeldFile implements DiskFile {
        /** Null if the creation was discarded. */
        private final @Nullable DiskFile created;

        HeldFile(@Nullable DiskFile created) {
            this.created = created;
        }

        private DiskFile file() {
            return Objects.requireNonNull(created);
        }

        @Override
        public long size() throws IOException {
            return file().size();
        }

        @Override
        public void read(long position, ByteBuffer target) throws IOException {
            file().read(position, target);
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            act(() -> file().write(position, source));
        }

        @Override
        public void force() throws IOException {
            act(() -> file().force());
        }

        @Override
        public void requirePresent() throws IOException {
            file().requirePresent();
        }

        @Override
        public void close() throws IOException {
            if (created != null) {
                created.close();
            }
        }
    }
}
