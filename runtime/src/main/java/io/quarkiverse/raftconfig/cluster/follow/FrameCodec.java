package io.quarkiverse.raftconfig.cluster.follow;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationCodec;
import io.quarkiverse.raftconfig.cluster.ask.model.Build;
import io.quarkiverse.raftconfig.cluster.ask.model.Description;
import io.quarkiverse.raftconfig.cluster.ask.model.Verdict;
import io.quarkiverse.raftconfig.cluster.ask.model.Verdicts;
import io.quarkiverse.raftconfig.cluster.follow.Frame.Step;
import io.quarkiverse.raftconfig.cluster.follow.Tally.InstanceResult;
import io.quarkiverse.raftconfig.cluster.follow.Tally.Use;
import io.quarkiverse.raftconfig.cluster.follow.Tally.Vote;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldCodec;
import io.quarkiverse.raftconfig.raft.codec.MalformedException;
import io.quarkiverse.raftconfig.raft.codec.Variants;

/** The bytes of a {@link Frame}. A type of a later version is read as null. */
public final class FrameCodec {
    /** The version of frames with appended fields. Without a value for them, version 1 is written. */
    private static final int EXTENDED = 2;
    /** The version of frames to which fields were appended a second time. */
    private static final int EXTENDED_AGAIN = 3;
    /** Of an answer with the deployed values of an application. */
    private static final int WITH_DEPLOYED = 4;
    /** A node of an earlier version announces so many builds besides its own, and leaves out the others without a sign. */
    private static final int FORMER_BUILDS_MAX = 31;
    private static final long TIMEOUT_MILLIS_MAX = 86_400_000;

    /** By their codes. */
    private static final List<Step> STEPS = List.of(Step.CALL, Step.ONE, Step.SOME, Step.ALL, Step.OVER);
    private static final List<Vote> VOTES = List.of(Vote.OBJECTED, Vote.LOST, Vote.OPEN, Vote.FINE);
    private static final List<Use> USES = List.of(Use.UNDECLARED, Use.IDLE, Use.AT_WORK);
    /** Their codes are their places, from 1 on. */
    private static final List<Reply.QuestionFailure> KINDS = List.of(Reply.QuestionFailure.UNAVAILABLE,
            Reply.QuestionFailure.OUTCOME_UNKNOWN, Reply.QuestionFailure.STORE_FULL, Reply.QuestionFailure.TOO_MANY_REQUESTS,
            Reply.QuestionFailure.REFUSED);

    private static final Variants<Question, Integer> QUESTIONS = new Variants<Question, Integer>()
            .add(1, Question.Write.class, (out, it) -> {
                out.field(it.cluster(), FieldCodec::writeClusterId).bytes(it.command());
                if (it.isCopy()) {
                    out.flag(true);
                }
            }, (in, version) -> new Question.Write(FieldCodec.readClusterId(in), in.bytes(), version >= EXTENDED && in.flag()))
            .add(2, Question.Read.class, (out, it) -> {
                if (it.command() != null) {
                    out.bytes(it.command());
                }
            }, (in, version) -> new Question.Read(version < EXTENDED ? null : in.bytes()))
            .add(3, Question.Await.class, (out, it) -> out.i64(it.revision()), in -> new Question.Await(in.natural()))
            .add(4, Question.Check.class, (out, it) -> {
                out.field(it.build(), ApplicationCodec::write).bytes(it.values());
                if (it.inquiry() != null) {
                    ApplicationCodec.write(out, it.inquiry());
                }
            }, (in, version) -> new Question.Check(ApplicationCodec.build(in), in.bytes(),
                    version < EXTENDED ? null : ApplicationCodec.inquiry(in)));

    private static final Variants<Reply, Integer> REPLIES = new Variants<Reply, Integer>()
            .add(1, Reply.Written.class,
                    (out, it) -> out.field(it.place(), FrameCodec::write).bytes(it.outcome()).field(it.verdicts(),
                            FrameCodec::write),
                    (in, version) -> new Reply.Written(place(in), in.bytes(), verdicts(in, version)))
            .add(2, Reply.ReadAt.class,
                    (out, it) -> out.field(it.place(), FrameCodec::write).field(it.verdicts(), FrameCodec::write),
                    (in, version) -> new Reply.ReadAt(place(in), verdicts(in, version)))
            .add(3, Reply.Awaited.class, FrameCodec::write,
                    (in, version) -> new Reply.Awaited(in.natural(), in.natural(), in.natural(),
                            version < EXTENDED ? List.of() : in.all(20, ApplicationCodec::stuckPlace)))
            .add(4, Reply.Failed.class, (out, it) -> out.u8(KINDS.indexOf(it.kind()) + 1).string(it.reason()),
                    in -> new Reply.Failed(kind(in.u8()), in.string()))
            .add(5, Reply.Checked.class, FrameCodec::write, FrameCodec::checked);

    private static final Variants<Frame, Integer> FRAMES = new Variants<Frame, Integer>()
            .add(1, Frame.Follow.class, (out, it) -> {
                out.i64(it.follower()).optional(it.address(), ByteWriter::string);
                if (it.servesHolders()) {
                    out.flag(true);
                }
            }, (in, version) -> new Frame.Follow(in.i64(), in.optional(ByteReader::string), version >= EXTENDED && in.flag()))
            .add(2, Frame.Resume.class, (out, it) -> out.field(it.cluster(), FieldCodec::writeClusterId).optional(it.known(),
                    (to, known) -> to.i64(known.revision()).i64(known.hash()).i64(known.newestKey())),
                    in -> new Frame.Resume(FieldCodec.readClusterId(in),
                            in.optional(from -> new ResumePoint(from.natural(), from.i64(), from.natural()))))
            .add(3, Frame.Report.class, (out, it) -> out.i64(it.followers()).i64(it.lowestRevision()),
                    in -> new Frame.Report(in.natural(), in.natural()))
            .add(4, Frame.Ask.class,
                    (out, it) -> out.i64(it.id()).i64(it.timeoutMillis()).field(it.question(), QUESTIONS::write),
                    (in, version) -> new Frame.Ask(in.i64(), timeout(in), QUESTIONS.read(in, version)))
            .add(5, Frame.Alive.class,
                    (out, it) -> out.field(it.cluster(), FieldCodec::writeClusterId).i64(it.revision()).i64(it.hash())
                            .i64(it.lastApplied()).i64(it.ageMillis()).all(it.path(), ByteWriter::i64)
                            .all(it.formerClusters(), FieldCodec::writeClusterId),
                    in -> new Frame.Alive(FieldCodec.readClusterId(in), in.natural(), in.i64(), in.natural(), in.natural(),
                            in.all(8, ByteReader::i64), in.all(16, FieldCodec::readClusterId)))
            .add(6, Frame.Refer.class, (out, it) -> out.all(it.addresses(), ByteWriter::string),
                    in -> new Frame.Refer(in.all(4, ByteReader::string)))
            .add(7, Frame.Part.class, (out, it) -> out.flag(it.last()).bytes(it.bytes()),
                    in -> new Frame.Part(in.flag(), in.bytes()))
            .add(8, Frame.Answer.class, (out, it) -> out.i64(it.id()).field(it.reply(), REPLIES::write),
                    (in, version) -> new Frame.Answer(in.i64(), REPLIES.read(in, version)))
            .add(9, Frame.Builds.class, FrameCodec::write, FrameCodec::builds)
            .add(10, Frame.Try.class, (out, it) -> {
                out.i64(it.trial()).u8(STEPS.indexOf(it.step())).i64(it.revision())
                        .all(it.leftOut(), ByteWriter::string).all(it.one(), ApplicationCodec::write)
                        .optional(it.changes(), ByteWriter::bytes);
                if (it.about() != null) {
                    write(out, it.about());
                }
            }, (in, version) -> new Frame.Try(in.i64(), ApplicationCodec.constant(STEPS, in), in.natural(),
                    in.all(4, ByteReader::string),
                    in.all(8, ApplicationCodec::build), in.optional(ByteReader::bytes), version < EXTENDED ? null : about(in)))
            .add(11, Frame.Tried.class, (out, it) -> {
                out.i64(it.trial()).u8(STEPS.indexOf(it.step())).field(it.tally(), FrameCodec::write);
                if (isExtended(it)) {
                    out.all(it.tally().uses().entrySet(), (to, use) -> to.field(use.getKey(), ApplicationCodec::write)
                            .u8(USES.indexOf(use.getValue())));
                }
            }, (in, version) -> new Frame.Tried(in.i64(), ApplicationCodec.constant(STEPS, in), tally(in, version)))
            .add(12, Frame.Pending.class, (out, it) -> ApplicationCodec.write(out, it.outdated()),
                    in -> new Frame.Pending(ApplicationCodec.outdated(in)))
            .add(13, Frame.Census.class, (out, it) -> ApplicationCodec.writeCensus(out, it.builds()),
                    (in, version) -> new Frame.Census(ApplicationCodec.census(in, version)))
            .add(14, Frame.Rejected.class, (out, it) -> {
            }, in -> new Frame.Rejected());

    private FrameCodec() {
    }

    /** For {@code ports.PeerRequest.OfFollowers}. */
    public static Bytes encode(Frame frame) {
        ByteWriter out = new ByteWriter();
        write(out, frame);
        return Bytes.wrap(out.toArray());
    }

    /** Null if this build can't read the frame. */
    public static @Nullable Frame decode(Bytes frame) {
        try {
            return read(new ByteReader(frame.toArray()));
        } catch (MalformedException e) {
            return null;
        }
    }

    static void write(ByteWriter out, Frame frame) {
        FRAMES.writeMessage(out, version(frame), frame);
    }

    /** @throws MalformedException if the bytes are anything else than one frame */
    static @Nullable Frame read(ByteReader in) {
        Frame frame = FRAMES.readMessage(in, version -> version);
        in.end();
        return frame;
    }

    private static int version(Frame frame) {
        if (frame instanceof Frame.Answer answer) {
            return version(answer.reply());
        } else if (frame instanceof Frame.Census census) {
            return ApplicationCodec.version(census.builds());
        } else if (frame instanceof Frame.Builds announced && !announced.caveats().isEmpty()) {
            return EXTENDED_AGAIN;
        }
        return isExtended(frame) ? EXTENDED : 1;
    }

    private static boolean isExtended(Frame frame) {
        if (frame instanceof Frame.Ask ask && ask.question() instanceof Question.Check check) {
            return check.inquiry() != null;
        } else if (frame instanceof Frame.Follow follow) {
            return follow.servesHolders();
        } else if (frame instanceof Frame.Try request) {
            return request.about() != null;
        } else if (frame instanceof Frame.Tried tried) {
            return !tried.tally().uses().isEmpty();
        } else if (frame instanceof Frame.Builds announced) {
            return announced.builds().size() >= FORMER_BUILDS_MAX;
        }
        return frame instanceof Frame.Ask ask && (ask.question() instanceof Question.Write write ? write.isCopy()
                : ask.question() instanceof Question.Read read && read.command() != null);
    }

    private static int version(Reply reply) {
        if (reply instanceof Reply.Written written) {
            return version(written.verdicts());
        } else if (reply instanceof Reply.ReadAt read) {
            return version(read.verdicts());
        } else if (reply instanceof Reply.Awaited awaited) {
            return awaited.stuck().isEmpty() ? 1 : EXTENDED;
        } else if (reply instanceof Reply.Checked checked && deployedIn(checked) != null) {
            return WITH_DEPLOYED;
        } else if (reply instanceof Reply.Checked checked && !checked.verdict().remaining().isEmpty()) {
            return EXTENDED_AGAIN;
        }
        return reply instanceof Reply.Checked checked
                && (!checked.verdict().equals(Verdict.NONE) || checked.description() != null) ? EXTENDED : 1;
    }

    private static int version(Verdicts verdicts) {
        return verdicts.byBuild() != null ? EXTENDED_AGAIN : verdicts.unchecked().isEmpty() ? 1 : EXTENDED;
    }

    private static void write(ByteWriter out, Verdicts verdicts) {
        if (version(verdicts) >= EXTENDED) {
            out.all(verdicts.unchecked(), ByteWriter::string);
        }
        if (verdicts.byBuild() != null) {
            out.all(verdicts.partlyChecked(), ByteWriter::string);
            ApplicationCodec.writeMap(out, verdicts.byBuild(), ApplicationCodec::write, ApplicationCodec::write);
        }
    }

    private static Verdicts verdicts(ByteReader in, int version) {
        List<String> unchecked = version < EXTENDED ? List.of() : in.all(4, ByteReader::string);
        return version < EXTENDED_AGAIN ? new Verdicts(unchecked, List.of(), null)
                : new Verdicts(unchecked, in.all(4, ByteReader::string),
                        ApplicationCodec.map(in, ApplicationCodec::build, ApplicationCodec::verdict));
    }

    private static void write(ByteWriter out, Reply.Checked checked) {
        out.all(checked.problems(), (to, problem) -> to.string(problem.name()).string(problem.reason()));
        int version = version(checked);
        if (version >= EXTENDED) {
            out.field(checked.verdict(), ApplicationCodec::write).optional(checked.description(), ApplicationCodec::write);
        }
        if (version >= EXTENDED_AGAIN) {
            ApplicationCodec.writeRemaining(out, checked.verdict());
        }
        List<Description.Deployed> deployed = deployedIn(checked);
        if (deployed != null) {
            out.all(deployed, ApplicationCodec::write);
        }
    }

    private static @Nullable List<Description.Deployed> deployedIn(Reply.Checked checked) {
        return checked.description() == null ? null : checked.description().deployed();
    }

    private static Reply.Checked checked(ByteReader in, int version) {
        List<Reply.Problem> problems = in.all(8, from -> new Reply.Problem(from.string(), from.string()));
        if (version < EXTENDED) {
            return new Reply.Checked(problems);
        }
        Verdict verdict = ApplicationCodec.verdict(in);
        Description description = in.optional(ApplicationCodec::description);
        return new Reply.Checked(problems, version < EXTENDED_AGAIN ? verdict : ApplicationCodec.withRemaining(in, verdict),
                version < WITH_DEPLOYED || description == null ? description
                        : description.with(in.all(13, ApplicationCodec::deployed)));
    }

    private static void write(ByteWriter out, Reply.Awaited awaited) {
        out.i64(awaited.followers()).i64(awaited.behind()).i64(awaited.lost());
        if (!awaited.stuck().isEmpty()) {
            out.all(awaited.stuck(), ApplicationCodec::write);
        }
    }

    private static void write(ByteWriter out, Frame.Builds announced) {
        out.all(announced.builds(), ApplicationCodec::write);
        if (!announced.caveats().isEmpty()) {
            ApplicationCodec.writeMap(out, announced.caveats(), ApplicationCodec::write, ApplicationCodec::write);
        }
    }

    private static Frame.Builds builds(ByteReader in, int version) {
        List<Build> builds = new ArrayList<>(in.all(8, ApplicationCodec::build));
        if (version < EXTENDED && builds.size() >= FORMER_BUILDS_MAX) {
            builds.add(Build.UNKNOWN);
        }
        return version < EXTENDED_AGAIN ? new Frame.Builds(builds)
                : new Frame.Builds(builds, ApplicationCodec.map(in, ApplicationCodec::build, ApplicationCodec::caveats));
    }

    private static void write(ByteWriter out, Place place) {
        out.field(place.cluster(), FieldCodec::writeClusterId).i64(place.revision());
    }

    private static Place place(ByteReader in) {
        return new Place(FieldCodec.readClusterId(in), in.natural());
    }

    private static void write(ByteWriter out, Tally tally) {
        out.i64(tally.open()).i64(tally.fine()).i64(tally.objected()).i64(tally.lost()).i64(tally.skipped())
                .i64(tally.failingWithoutValues()).all(tally.readyBuilds(), ApplicationCodec::write)
                .all(tally.results(), (to, it) -> to
                        .string(it.instance()).string(it.application()).u8(VOTES.indexOf(it.vote())).string(it.text()));
    }

    private static Tally tally(ByteReader in, int version) {
        return new Tally(in.natural(), in.natural(), in.natural(), in.natural(), in.natural(), in.natural(),
                in.all(8, ApplicationCodec::build),
                in.all(13,
                        from -> new InstanceResult(from.string(), from.string(), ApplicationCodec.constant(VOTES, from),
                                from.string())),
                version < EXTENDED ? Collections.emptySortedMap() : uses(in));
    }

    private static SortedMap<Build, Use> uses(ByteReader in) {
        return ApplicationCodec.map(in, ApplicationCodec::build, from -> ApplicationCodec.constant(USES, from));
    }

    private static void write(ByteWriter out, Frame.About about) {
        out.all(about.names(), ByteWriter::string).string(about.by()).string(about.through()).i64(about.leftMillis())
                .i64(about.proposal()).string(about.result());
    }

    private static Frame.About about(ByteReader in) {
        return new Frame.About(in.all(4, ByteReader::string), in.string(), in.string(), in.natural(), in.natural(),
                in.string());
    }

    /** A kind of a later version may mean that the request was carried out. */
    private static Reply.QuestionFailure kind(int code) {
        return code == 0 || code > KINDS.size() ? Reply.QuestionFailure.OUTCOME_UNKNOWN : KINDS.get(code - 1);
    }

    private static long timeout(ByteReader in) {
        return Math.min(in.natural(), TIMEOUT_MILLIS_MAX);
    }
}
