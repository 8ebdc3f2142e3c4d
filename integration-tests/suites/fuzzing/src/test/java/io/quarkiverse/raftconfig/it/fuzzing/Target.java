package io.quarkiverse.raftconfig.it.fuzzing;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import com.sun.management.ThreadMXBean;

import io.quarkiverse.raftconfig.cluster.wire.http2.MemberFrames;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.openfeature.FlagRules;

/** What the short run and the long run fuzz. The number is how many bytes a target may allocate for each byte of input. */
enum Target {
    NAMES(100, new NamesAndValues.Names()),
    VALUES(100, new NamesAndValues.Values()),
    JAVA_API(200, new Writes.OfJavaApi()),
    PROPERTIES(1_000, ImportedFiles.PROPERTIES),
    ENV(1_000, ImportedFiles.ENV),
    YAML(5_000, ImportedFiles.YAML),
    JSON(1_000, ImportedFiles.JSON),
    CONFIG_MAP(5_000, ImportedFiles.CONFIG_MAP),
    FLAGD_FILE(5_000, ImportedFiles.FLAGD),
    REQUEST_BODY(300, ImportedFiles.REQUEST_BODY),
    FLAG(1_000, new FlagRules(false)),
    FLAG_EVALUATION(1_000, new FlagRules(true)),
    BACKUP(1_000, new States.Backups()),
    DELTA(1_000, new States.Deltas()),
    COMMAND(1_000, new States.Commands()),
    MEMBER_FRAME(200, new MemberFrames()),
    FOLLOWER_FRAME(300, new FollowerFrames()),
    FOLLOWER_WRITE(300, new Writes.OfFollowers());

    private static final long FIXED_BYTES = 16 << 20;

    /** An evaluation may take a fixed number of steps, however small its rule is. Most of these bytes are garbage at once. */
    private static final long FIXED_BYTES_OF_EVALUATION = 1 << 30;

    /** Several times what the slowest target needs, because a busy machine also slows down a running thread. */
    private static final long FIXED_NANOS = 2_000_000_000;
    private static final long NANOS_PER_BYTE = 20_000;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Each rejected write would be logged. */
    private static final Logger LOG = Logger.getLogger(RaftConfigLog.CATEGORY);

    static {
        LOG.setLevel(Level.OFF);
    }

    private final long bytesPerByte;

    @SuppressWarnings("ImmutableEnumChecker")
    final Parser parser;

    Target(long bytesPerByte, Parser parser) {
        this.bytesPerByte = bytesPerByte;
        this.parser = parser;
    }

    /** @param names such as {@code yaml,config-map}, or {@code all} */
    static List<Target> named(String names) {
        return names.equals("all") ? List.of(values())
                : Stream.of(names.split(",", -1)).map(it -> valueOf(it.toUpperCase(Locale.ROOT).replace('-', '_'))).toList();
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    List<byte[]> seeds() {
        return parser.seeds("shop.hosts[0]", 2);
    }

    /** Throws what the parser throws, and fails if its memory or its processor time is out of proportion to the input. */
    void check(byte[] input) {
        // The first attempt may load classes.
        if (excess(input) != null) {
            String excess = excess(input);
            if (excess != null) {
                throw new AssertionError("an input of " + input.length + " bytes " + excess);
            }
        }
    }

    private @Nullable String excess(byte[] input) {
        long bytesBefore = THREADS.getCurrentThreadAllocatedBytes();
        long nanosBefore = THREADS.getCurrentThreadCpuTime();
        parser.read(input.clone());
        long nanos = THREADS.getCurrentThreadCpuTime() - nanosBefore;
        long bytes = THREADS.getCurrentThreadAllocatedBytes() - bytesBefore;
        if (bytes > (this == FLAG_EVALUATION ? FIXED_BYTES_OF_EVALUATION : FIXED_BYTES) + bytesPerByte * input.length) {
            return "allocates " + bytes + " bytes";
        }
        return nanos > FIXED_NANOS + NANOS_PER_BYTE * input.length ? "takes " + nanos / 1_000_000 + " ms" : null;
    }
}
