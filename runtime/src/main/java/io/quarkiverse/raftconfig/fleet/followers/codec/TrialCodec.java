package io.quarkiverse.raftconfig.fleet.followers.codec;

import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.byBuild;

import java.util.List;
import java.util.Map;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec;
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
import io.quarkiverse.raftconfig.raft.codec.FieldReader;
import io.quarkiverse.raftconfig.raft.codec.FieldWriter;

/** The frames of a trial: {@link FeedFrame.Try} and {@link FeedFrame.Tried}. */
final class TrialCodec {
    private static final List<Step> STEPS = List.of(Step.CALL, Step.ONE, Step.SOME, Step.ALL, Step.OVER);
    private static final List<Vote> VOTES = List.of(Vote.OBJECTED, Vote.LOST, Vote.OPEN, Vote.FINE);
    private static final List<Use> USES = List.of(Use.UNDECLARED, Use.IDLE, Use.AT_WORK);
    private static final List<Presence> PRESENCES = List.of(Presence.CONNECTED, Presence.ASKED, Presence.AWAY);

    private TrialCodec() {
    }

    static void write(FieldWriter out, FeedFrame.Try request) {
        out.number(1, request.trial()).constant(2, request.step(), STEPS).number(3, request.revision())
                .texts(4, request.leftOut()).records(5, request.one(), ApplicationCodec::write).bytes(6, request.changes())
                .record(7, request.about(), TrialCodec::write)
                .record(8, request.chosen(), (to, all) -> to.records(1, all.entrySet(), TrialCodec::writeChosen));
    }

    private static void writeChosen(FieldWriter out, Map.Entry<ApplicationBuild, Long> chosen) {
        out.record(1, chosen.getKey(), ApplicationCodec::write).number(2, chosen.getValue());
    }

    static FeedFrame.Try request(FieldReader in) {
        return new FeedFrame.Try(in.number(1), in.constant(2, STEPS), in.natural(3), in.texts(4),
                in.records(5, ApplicationCodec::build), in.optionalBytes(6), in.optionalRecord(7, TrialCodec::about),
                in.optionalRecord(8, all -> byBuild(all, 1, entry -> entry.number(2))));
    }

    private static void write(FieldWriter out, FeedFrame.About about) {
        out.texts(1, about.names()).text(2, about.by()).text(3, about.through()).number(4, about.leftMillis())
                .number(5, about.proposal()).text(6, about.result()).texts(7, words(about.accepted())).text(8, about.outcome());
    }

    private static FeedFrame.About about(FieldReader in) {
        return new FeedFrame.About(in.texts(1), in.text(2), in.text(3), in.natural(4), in.natural(5), in.text(6),
                ObjectionKind.named(in.texts(7)), in.text(8));
    }

    static void write(FieldWriter out, FeedFrame.Tried tried) {
        out.number(1, tried.trial()).constant(2, tried.step(), STEPS).record(3, tried.tally(), TrialCodec::write)
                .record(4, tried.branches(), (to, all) -> to.records(1, all, TrialCodec::write));
    }

    static FeedFrame.Tried answer(FieldReader in) {
        return new FeedFrame.Tried(in.number(1), in.constant(2, STEPS), in.record(3, TrialCodec::tally),
                in.optionalRecord(4, all -> all.records(1, TrialCodec::branch)));
    }

    private static void write(FieldWriter out, TrialTally tally) {
        out.number(1, tally.open()).number(2, tally.fine()).number(3, tally.objected()).number(4, tally.lost())
                .number(5, tally.skipped()).number(6, tally.failingWithoutValues())
                .records(7, tally.readyBuilds(), ApplicationCodec::write).records(8, tally.results(), TrialCodec::write)
                .records(9, tally.uses().entrySet(),
                        (to, it) -> to.record(1, it.getKey(), ApplicationCodec::write).constant(2, it.getValue(), USES))
                .record(10, tally.evidence(), TrialCodec::write);
    }

    private static TrialTally tally(FieldReader in) {
        return new TrialTally(in.natural(1), in.natural(2), in.natural(3), in.natural(4), in.natural(5), in.natural(6),
                in.records(7, ApplicationCodec::build), in.records(8, TrialCodec::result),
                byBuild(in, 9, entry -> entry.constant(2, USES)), in.record(10, TrialCodec::evidence));
    }

    private static void write(FieldWriter out, InstanceResult result) {
        out.text(1, result.instance()).text(2, result.application()).constant(3, result.vote(), VOTES).text(4, result.text());
    }

    private static InstanceResult result(FieldReader in) {
        return new InstanceResult(in.text(1), in.text(2), in.constant(3, VOTES), in.text(4));
    }

    private static void write(FieldWriter out, TrialBranch branch) {
        out.number(1, branch.process()).constant(2, branch.presence(), PRESENCES).number(3, branch.trying())
                .records(4, branch.readyBuilds(), ApplicationCodec::write).text(5, branch.node());
    }

    private static TrialBranch branch(FieldReader in) {
        return new TrialBranch(in.number(1), in.constant(2, PRESENCES), in.natural(3), in.records(4, ApplicationCodec::build),
                in.text(5));
    }

    private static void write(FieldWriter out, TrialEvidence evidence) {
        out.number(1, evidence.instances()).number(2, evidence.observing()).number(3, evidence.conclusive())
                .number(4, evidence.routes()).record(5, evidence.before(), TrialCodec::write)
                .record(6, evidence.during(), TrialCodec::write).texts(7, words(evidence.objections()))
                .texts(8, words(evidence.suspected()));
    }

    private static TrialEvidence evidence(FieldReader in) {
        return new TrialEvidence(in.natural(1), in.natural(2), in.natural(3), in.natural(4), in.record(5, TrialCodec::period),
                in.record(6, TrialCodec::period), ObjectionKind.named(in.texts(7)), ObjectionKind.named(in.texts(8)));
    }

    private static void write(FieldWriter out, TrialEvidence.Period period) {
        out.number(1, period.requests()).number(2, period.failed()).number(3, period.refused()).number(4, period.slow())
                .number(5, period.errors()).number(6, period.errorSeconds());
    }

    private static TrialEvidence.Period period(FieldReader in) {
        return new TrialEvidence.Period(in.natural(1), in.natural(2), in.natural(3), in.natural(4), in.natural(5),
                in.natural(6));
    }

    private static List<String> words(List<ObjectionKind> kinds) {
        return kinds.stream().map(ObjectionKind::word).toList();
    }
}
