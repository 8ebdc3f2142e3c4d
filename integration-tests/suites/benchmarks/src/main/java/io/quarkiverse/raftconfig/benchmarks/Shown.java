package io.quarkiverse.raftconfig.benchmarks;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * A state that a follower has shown.
 *
 * @param hash of the properties
 * @param atMicros by the clock that all processes of this machine share
 */
record Shown(int follower, long revision, long hash, long atMicros) {

    static long nowMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }

    void write(DataOutputStream out) throws IOException {
        out.writeInt(follower);
        out.writeLong(revision);
        out.writeLong(hash);
        out.writeLong(atMicros);
    }

    /** All in a file. The last one is left out if its process was killed while it wrote it. */
    static List<Shown> read(Path file) throws IOException {
        List<Shown> all = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            while (true) {
                all.add(new Shown(in.readInt(), in.readLong(), in.readLong(), in.readLong()));
            }
        } catch (EOFException end) {
            return all;
        }
    }
}
