package io.quarkiverse.raftconfig.raft.codec;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.raft.Entry;
import io.quarkiverse.raftconfig.raft.FoundingMessage;
import io.quarkiverse.raftconfig.raft.FoundingMessage.Verdict;
import io.quarkiverse.raftconfig.raft.Message;
import io.quarkiverse.raftconfig.raft.Position;
import io.quarkiverse.raftconfig.raft.ReplicaId;

/**
 * The messages between nodes. Sender and receiver are not part of the bytes: the handshake of the connection has named both. A
 * message of a new type is returned as null: it counts as lost, which Raft permits. (An <em>entry</em> of an unknown type is
 * malformed, see {@link EntryCodec}.)
 */
public final class MessageCodec {
    /** Version, type, index and term. */
    private static final int ENTRY_BYTES_MIN = 18;
    private static final int NODE_ID_BYTES_MIN = 2;

    /** Their codes are their places, from 1 on. */
    private static final List<Verdict> VERDICTS = List.of(Verdict.PROMISED, Verdict.NOT_BLANK, Verdict.PROMISED_TO_ANOTHER,
            Verdict.OTHER_MEMBERS);

    private static final Variants<Message, Ends> MESSAGES = new Variants<Message, Ends>()
            .add(1, Message.PreVote.class, (out, it) -> write(out, it, it.lastLog()),
                    (in, ends) -> new Message.PreVote(ends.from, ends.to, in.natural(), FieldCodec.readPosition(in)))
            .add(2, Message.PreVoteResponse.class, (out, it) -> out.i64(it.term()).i64(it.requestedTerm()).flag(it.granted()),
                    (in, ends) -> new Message.PreVoteResponse(ends.from, ends.to, in.natural(), in.natural(), in.flag()))
            .add(3, Message.RequestVote.class, it -> !it.transfer(), (out, it) -> write(out, it, it.lastLog()),
                    (in, ends) -> new Message.RequestVote(ends.from, ends.to, in.natural(), FieldCodec.readPosition(in), false))
            .add(4, Message.RequestVoteResponse.class, (out, it) -> out.i64(it.term()).flag(it.granted()),
                    (in, ends) -> new Message.RequestVoteResponse(ends.from, ends.to, in.natural(), in.flag()))
            .add(5, Message.AppendEntries.class, (out, it) -> {
                write(out, it, it.prevLog());
                out.i64(it.leaderCommit()).i64(it.heldByAll()).all(it.entries(), EntryCodec::write);
            }, MessageCodec::readAppendEntries)
            .add(6, Message.AppendEntriesResponse.class, (out, it) -> out.i64(it.term()).flag(it.success()).i64(it.matchIndex())
                    .field(it.hint(), FieldCodec::writePosition),
                    (in, ends) -> new Message.AppendEntriesResponse(ends.from, ends.to, in.natural(), in.flag(), in.natural(),
                            FieldCodec.readPosition(in)))
            .add(7, Message.Heartbeat.class, (out, it) -> out.i64(it.term()).i64(it.round()).i64(it.leaderCommit()),
                    (in, ends) -> new Message.Heartbeat(ends.from, ends.to, in.natural(), in.natural(), in.natural()))
            .add(8, Message.HeartbeatResponse.class, (out, it) -> out.i64(it.term()).i64(it.round()),
                    (in, ends) -> new Message.HeartbeatResponse(ends.from, ends.to, in.natural(), in.natural()))
            .add(9, Message.CommitAdvanced.class, (out, it) -> out.i64(it.term()).i64(it.commitIndex()),
                    (in, ends) -> new Message.CommitAdvanced(ends.from, ends.to, in.natural(), in.natural()))
            .add(10, Message.TimeoutNow.class, (out, it) -> out.i64(it.term()),
                    (in, ends) -> new Message.TimeoutNow(ends.from, ends.to, in.natural()))
            .add(11, Message.RequestVote.class, Message.RequestVote::transfer, (out, it) -> write(out, it, it.lastLog()),
                    (in, ends) -> new Message.RequestVote(ends.from, ends.to, in.natural(), FieldCodec.readPosition(in), true))
            .add(12, Message.EntryUnreadable.class, (out, it) -> out.i64(it.term()).i64(it.index()),
                    (in, ends) -> new Message.EntryUnreadable(ends.from, ends.to, in.natural(), in.natural()));

    private static final Variants<FoundingMessage, Integer> FOUNDING = new Variants<FoundingMessage, Integer>()
            .add(33, FoundingMessage.Ask.class, (out, it) -> begin(out, it).all(it.members(), FieldCodec::writeNodeId),
                    in -> new FoundingMessage.Ask(FieldCodec.readReplicaId(in), in.natural(),
                            FieldCodec.readAscending(in, "node ids", NODE_ID_BYTES_MIN, FieldCodec::readNodeId)))
            .add(34, FoundingMessage.AskAnswer.class,
                    (out, it) -> begin(out, it).u8(VERDICTS.indexOf(it.verdict()) + 1), (in, version) -> readAskAnswer(in))
            .add(35, FoundingMessage.Confirm.class, MessageCodec::begin,
                    in -> new FoundingMessage.Confirm(FieldCodec.readReplicaId(in), in.natural()))
            .add(36, FoundingMessage.ConfirmAnswer.class, (out, it) -> begin(out, it).flag(it.confirmed()),
                    in -> new FoundingMessage.ConfirmAnswer(FieldCodec.readReplicaId(in), in.natural(), in.flag()))
            .add(37, FoundingMessage.Release.class, MessageCodec::begin,
                    in -> new FoundingMessage.Release(FieldCodec.readReplicaId(in), in.natural()));

    private record Ends(ReplicaId from, ReplicaId to) {
    }

    private MessageCodec() {
    }

    public static void write(ByteWriter out, Message message) {
        MESSAGES.writeMessage(out, message);
    }

    public static void write(ByteWriter out, FoundingMessage message) {
        FOUNDING.writeMessage(out, message);
    }

    public static @Nullable Message read(ByteReader in, ReplicaId from, ReplicaId to) {
        return MESSAGES.readMessage(in, version -> new Ends(from, to));
    }

    public static @Nullable FoundingMessage readFounding(ByteReader in) {
        return FOUNDING.readMessage(in, version -> version);
    }

    private static void write(ByteWriter out, Message message, Position position) {
        FieldCodec.writePosition(out.i64(message.term()), position);
    }

    private static ByteWriter begin(ByteWriter out, FoundingMessage message) {
        return out.field(message.founder(), FieldCodec::writeReplicaId).i64(message.attempt());
    }

    /** Rejects a gap or a falling term, which could corrupt the log. */
    private static Message.AppendEntries readAppendEntries(ByteReader in, Ends ends) {
        long term = in.natural();
        Position prevLog = FieldCodec.readPosition(in);
        long leaderCommit = in.natural();
        long heldByAll = in.natural();
        int count = in.count(ENTRY_BYTES_MIN);
        List<Entry> entries = new ArrayList<>(count);
        Position last = prevLog;
        for (int i = 0; i < count; i++) {
            Entry entry = EntryCodec.read(in);
            if (entry.index() != last.index() + 1 || entry.term() < last.term()) {
                throw new MalformedException("entry " + entry.position() + " behind " + last);
            }
            entries.add(entry);
            last = entry.position();
        }
        return new Message.AppendEntries(ends.from, ends.to, term, prevLog, entries, leaderCommit, heldByAll);
    }

    /** Null for an answer of a later version, which counts as lost. */
    private static FoundingMessage.@Nullable AskAnswer readAskAnswer(ByteReader in) {
        ReplicaId founder = FieldCodec.readReplicaId(in);
        long attempt = in.natural();
        int code = in.u8();
        return code == 0 || code > VERDICTS.size() ? null
                : new FoundingMessage.AskAnswer(founder, attempt, VERDICTS.get(code - 1));
    }
}
