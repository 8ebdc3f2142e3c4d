package io.quarkiverse.raftconfig.fleet.previous;

import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.builds;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.constant;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.map;
import static io.quarkiverse.raftconfig.fleet.previous.OldApplicationCodec.writeMap;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame.Step;
import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.followers.TrialBranch;
import io.quarkiverse.raftconfig.fleet.followers.TrialBranch.Presence;
import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.InstanceResult;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.Use;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally.Vote;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;

/** The frames of a trial: {@link FeedFrame.Try} and {@link FeedFrame.Tried}. */
final class OldTrialCodec {
    /** By their codes. */
    private static final List<Step> STEPS = List.of(Step.CALL, Step.ONE, Step.SOME, Step.ALL, Step.OVER);
    private static final List<Vote> VOTES = List.of(Vote.OBJECTED, Vote.LOST, Vote.OPEN, Vote.FINE);
    private static final List<Use> USES = List.of(Use.UNDECLARED, Use.IDLE, Use.AT_WORK);
    private static final List<Presence> PRESENCES = List.of(Presence.CONNECTED, Presence.ASKED, Presence.AWAY);

    private OldTrialCodec() {
    }

    static void write(ByteWriter out, FeedFrame.Try request) {
        out.i64(request.trial()).u8(STEPS.indexOf(request.step())).i64(request.revision())
                .all(request.leftOut(), ByteWriter::string).field(request.one(), OldApplicationCodec::writeBuilds)
                .optional(request.changes(), ByteWriter::bytes);
        FeedFrame.About about = request.about();
        if (about != null) {
            out.all(about.names(), ByteWriter::string).string(about.by()).string(about.through()).i64(about.leftMillis())
                    .i64(about.proposal()).string(about.result());
            SortedMap<ApplicationBuild, Long> chosen = request.chosen();
            writeMap(out, chosen == null ? Collections.emptySortedMap() : chosen, OldApplicationCodec::write, ByteWriter::i64);
            out.flag(chosen != null).field(about.accepted(), OldTrialCodec::writeKinds).string(about.outcome());
        }
    }

    static FeedFrame.Try request(ByteReader in) {
        FeedFrame.Try bare = new FeedFrame.Try(in.i64(), constant(STEPS, in), in.natural(), in.all(4, ByteReader::string),
                builds(in), in.optional(ByteReader::bytes), null);
        if (!in.hasMore()) {
            return bare;
        }
        FeedFrame.About about = new FeedFrame.About(in.all(4, ByteReader::string), in.string(), in.string(), in.natural(),
                in.natural(), in.string());
        SortedMap<ApplicationBuild, Long> chosen = in.hasMore() ? map(in, OldApplicationCodec::build, ByteReader::i64) : null;
        if (in.hasMore()) {
            chosen = in.flag() ? chosen : null;
            about = new FeedFrame.About(about.names(), about.by(), about.through(), about.leftMillis(), about.proposal(),
                    about.result(), kinds(in), in.string());
        }
        return new FeedFrame.Try(bare.trial(), bare.step(), bare.revision(), bare.leftOut(), bare.one(), bare.changes(), about,
                chosen);
    }

    static void write(ByteWriter out, FeedFrame.Tried tried) {
        out.i64(tried.trial()).u8(STEPS.indexOf(tried.step())).field(tried.tally(), OldTrialCodec::write)
                .all(Objects.requireNonNullElse(tried.branches(), List.of()), OldTrialCodec::write)
                .flag(tried.branches() != null)
                .field(tried.tally().evidence(), OldTrialCodec::write);
    }

    static FeedFrame.Tried answer(ByteReader in) {
        long trial = in.i64();
        Step step = constant(STEPS, in);
        TrialTally tally = tally(in);
        List<TrialBranch> branches = in.hasMore() ? in.all(25, OldTrialCodec::branch) : null;
        if (in.hasMore()) {
            branches = in.flag() ? branches : null;
            tally = tally.with(evidence(in));
        }
        return new FeedFrame.Tried(trial, step, tally, branches);
    }

    private static void write(ByteWriter out, TrialTally tally) {
        out.i64(tally.open()).i64(tally.fine()).i64(tally.objected()).i64(tally.lost()).i64(tally.skipped())
                .i64(tally.failingWithoutValues()).field(tally.readyBuilds(), OldApplicationCodec::writeBuilds)
                .all(tally.results(), OldTrialCodec::write);
        writeMap(out, tally.uses(), OldApplicationCodec::write, (to, use) -> to.u8(USES.indexOf(use)));
    }

    private static TrialTally tally(ByteReader in) {
        return new TrialTally(in.natural(), in.natural(), in.natural(), in.natural(), in.natural(), in.natural(), builds(in),
                in.all(13, OldTrialCodec::result),
                in.hasMore() ? map(in, OldApplicationCodec::build, from -> constant(USES, from)) : Collections.emptySortedMap(),
                TrialEvidence.NONE);
    }

    private static void write(ByteWriter out, InstanceResult result) {
        out.string(result.instance()).string(result.application()).u8(VOTES.indexOf(result.vote())).string(result.text());
    }

    private static InstanceResult result(ByteReader in) {
        return new InstanceResult(in.string(), in.string(), constant(VOTES, in), in.string());
    }

    private static void write(ByteWriter out, TrialBranch branch) {
        out.i64(branch.process()).u8(PRESENCES.indexOf(branch.presence())).i64(branch.trying())
                .field(branch.readyBuilds(), OldApplicationCodec::writeBuilds).string(branch.node());
    }

    private static TrialBranch branch(ByteReader in) {
        return new TrialBranch(in.i64(), constant(PRESENCES, in), in.natural(), builds(in), in.string());
    }

    private static void write(ByteWriter out, TrialEvidence evidence) {
        out.i64(evidence.instances()).i64(evidence.observing()).i64(evidence.conclusive()).i64(evidence.routes())
                .field(evidence.before(), OldTrialCodec::write).field(evidence.during(), OldTrialCodec::write)
                .field(evidence.objections(), OldTrialCodec::writeKinds).field(evidence.suspected(), OldTrialCodec::writeKinds);
    }

    private static TrialEvidence evidence(ByteReader in) {
        return new TrialEvidence(in.natural(), in.natural(), in.natural(), in.natural(), period(in), period(in), kinds(in),
                kinds(in));
    }

    private static void write(ByteWriter out, TrialEvidence.Period period) {
        out.i64(period.requests()).i64(period.failed()).i64(period.refused()).i64(period.slow()).i64(period.errors())
                .i64(period.errorSeconds());
    }

    private static TrialEvidence.Period period(ByteReader in) {
        return new TrialEvidence.Period(in.natural(), in.natural(), in.natural(), in.natural(), in.natural(), in.natural());
    }

    private static void writeKinds(ByteWriter out, List<ObjectionKind> kinds) {
        out.all(kinds, (to, it) -> to.string(it.word()));
    }

    private static List<ObjectionKind> kinds(ByteReader in) {
        return ObjectionKind.named(in.all(4, ByteReader::string));
    }
}
