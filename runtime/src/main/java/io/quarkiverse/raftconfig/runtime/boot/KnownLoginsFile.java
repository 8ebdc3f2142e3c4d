package io.quarkiverse.raftconfig.runtime.boot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;

import io.quarkiverse.raftconfig.cluster.disk.SmallFile;
import io.quarkiverse.raftconfig.fleet.checks.KnownLogins;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.codec.LoginsFileCodec;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.writes.client.CoalescingTask;

/** Keeps the {@link KnownLogins} in the data directory, so that they outlast a restart of the whole store. */
record KnownLoginsFile(KnownLogins logins, SmallFile file) {
    /** @param files runs one task at a time */
    static void keep(KnownLogins logins, Path directory, Executor files) {
        KnownLoginsFile kept = new KnownLoginsFile(logins, new SmallFile(directory.resolve("logins")));
        CoalescingTask writing = new CoalescingTask(kept::write, files);
        kept.read();
        logins.onChange(writing::request);
        // Other members may have connected meanwhile.
        if (!logins.all().byDeployment().isEmpty()) {
            writing.request();
        }
    }

    private void read() {
        try {
            Bytes bytes = file.read();
            FeedFrame.Logins stored = bytes == null ? null : LoginsFileCodec.decode(bytes);
            if (stored != null) {
                logins.add(stored);
            }
        } catch (IOException e) {
            RaftConfigLog.LOG.loginsNotKept(file.path().toString(), String.valueOf(e.getMessage()));
        }
    }

    private void write() {
        try {
            file.write(LoginsFileCodec.encode(logins.all()));
        } catch (IOException e) {
            RaftConfigLog.LOG.loginsNotKept(file.path().toString(), String.valueOf(e.getMessage()));
        }
    }
}
