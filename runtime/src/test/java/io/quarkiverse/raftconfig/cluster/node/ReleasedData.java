package io.quarkiverse.raftconfig.cluster.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** What released versions stored. Passwords and keys in it are made up. */
public enum ReleasedData {
    /**
     * Of version 0.1.0 (commit 8b28725): the data directories of three replicas, {@code n1/data} to {@code n3/data}, a
     * {@code backup}, exports, and in {@code state.json} everything that could be read from them then. Replica n1 has two
     * snapshots and a log behind them; n2 replaced one that had lost its disk; n3 was killed and has its whole log.
     */
    FIRST("0.1.0"),
    /**
     * The same of commit d63f83f1, at feature level 6, without exports. It also has encrypted secrets, plans for 2035, a
     * proposal, and writes of a follower.
     */
    LEVEL_6("d63f83f1"),
    /** The same of commit c9922f98, at feature level 7. It also has an import from a source, and own properties of billing. */
    LEVEL_7("c9922f98"),
    /** The same of commit 0d0ecc5e, at feature level 9, with the cause of each revision. */
    LEVEL_9("0d0ecc5e"),
    /**
     * The {@code data} and a {@code backup} of one node n1 of commit d63f83f1. Its {@code shop.password} was "the lasting one",
     * and is "the temporary one". That was to end after three seconds, but the commit could not decrypt its own plan.
     */
    TEMPORARY_SECRET("d63f83f1-temporary-secret");

    /** The {@code secrets.key} of all that have one. */
    public static final String KEY = "a key for data that is compared, no secret";
    static final String PREVIOUS_KEY = "an earlier key for data that is compared";

    private final String resource;

    ReleasedData(String name) {
        this.resource = "/released/data-" + name + ".zip";
    }

    public void unpack(Path directory) throws IOException {
        try (InputStream file = ReleasedData.class.getResourceAsStream(resource);
                ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                } else {
                    Files.copy(zip, path);
                }
            }
        }
    }
}
