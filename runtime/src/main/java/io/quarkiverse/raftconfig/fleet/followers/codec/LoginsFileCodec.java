package io.quarkiverse.raftconfig.fleet.followers.codec;

import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.fleet.checks.model.LoginNames;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.raft.codec.Variants;

/** The bytes of the file {@code logins}. It has a format of its own, so that frames can change. */
public final class LoginsFileCodec {
    private static final int VERSION = 127;
    private static final Variants<FeedFrame.Logins, Integer> FORMAT = new Variants<FeedFrame.Logins, Integer>().add(18,
            FeedFrame.Logins.class, LoginsFileCodec::writeLogins, LoginsFileCodec::readLogins);

    private LoginsFileCodec() {
    }

    public static Bytes encode(FeedFrame.Logins all) {
        ByteWriter out = new ByteWriter();
        FORMAT.writeMessage(out, VERSION, all);
        return Bytes.wrap(out.toArray());
    }

    /** Null if this version can't read the bytes. */
    public static FeedFrame.@Nullable Logins decode(Bytes bytes) {
        try {
            return FORMAT.readMessage(new ByteReader(bytes.toArray()), version -> version);
        } catch (MalformedException e) {
            return null;
        }
    }

    private static void writeLogins(ByteWriter out, FeedFrame.Logins all) {
        out.i32(all.byDeployment().size());
        all.byDeployment().forEach((deployment, known) -> out.string(deployment).i64(known.version())
                .all(known.names().profiles(), ByteWriter::string).all(known.names().globs(), ByteWriter::string));
    }

    private static FeedFrame.Logins readLogins(ByteReader in) {
        SortedMap<String, LoginNames.Known> all = new TreeMap<>();
        for (int left = in.count(20); left > 0; left--) {
            all.put(in.string(), new LoginNames.Known(in.natural(),
                    new LoginNames(in.all(4, ByteReader::string), in.all(4, ByteReader::string))));
        }
        return new FeedFrame.Logins(all);
    }
}
