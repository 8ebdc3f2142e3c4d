package io.quarkiverse.raftconfig.fleet.followers.codec;

import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.byBuild;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.text;
import static io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec.withBuild;

import java.util.List;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationCodec;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildCodec;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame.BackupOffer.Stage;
import io.quarkiverse.raftconfig.raft.codec.FieldReader;
import io.quarkiverse.raftconfig.raft.codec.FieldWriter;

/** The frames with which a node reports about itself, and about the instances below it. */
final class ReportCodec {
    private static final List<Stage> STAGES = List.of(Stage.UNREAD, Stage.NONE, Stage.MISSING, Stage.FOUND, Stage.SETTLED);

    private ReportCodec() {
    }

    static void write(FieldWriter out, FeedFrame.Report report) {
        out.number(1, report.followers()).number(2, report.lowestRevision());
    }

    static FeedFrame.Report report(FieldReader in) {
        return new FeedFrame.Report(in.natural(1), in.natural(2));
    }

    static void write(FieldWriter out, FeedFrame.Builds announced) {
        out.records(1, announced.builds(), ApplicationCodec::write)
                .records(2, announced.buildConstraints().entrySet(),
                        ApplicationCodec.<BuildConstraints> withBuild(BuildCodec::write))
                .record(3, announced.own(), ApplicationCodec::write)
                .record(4, announced.everywhere(), (to, all) -> to.records(1, all, ApplicationCodec::write));
    }

    static FeedFrame.Builds builds(FieldReader in) {
        return new FeedFrame.Builds(in.records(1, ApplicationCodec::build),
                byBuild(in, 2, entry -> entry.record(2, BuildCodec::constraints)), in.record(3, ApplicationCodec::build),
                in.optionalRecord(4, all -> all.records(1, ApplicationCodec::build)));
    }

    static void write(FieldWriter out, FeedFrame.Pending pending) {
        out.record(1, pending.outdated(), BuildCodec::write);
    }

    static FeedFrame.Pending pending(FieldReader in) {
        return new FeedFrame.Pending(in.record(1, BuildCodec::outdated));
    }

    static void write(FieldWriter out, FeedFrame.Census census) {
        out.records(1, census.builds().entrySet(), ApplicationCodec.<BuildInstances> withBuild(BuildCodec::write))
                .records(2, census.cutOff().entrySet(), (to, it) -> to.number(1, it.getKey()).text(2, it.getValue()));
    }

    static FeedFrame.Census census(FieldReader in) {
        return new FeedFrame.Census(byBuild(in, 1, entry -> entry.record(2, BuildCodec::instances)),
                in.map(2, entry -> entry.number(1), entry -> text(entry, 2)));
    }

    static void write(FieldWriter out, FeedFrame.Starts starts) {
        out.record(1, starts.own(), BuildCodec::write).records(2, starts.others(), BuildCodec::write);
    }

    static FeedFrame.Starts starts(FieldReader in) {
        return new FeedFrame.Starts(in.optionalRecord(1, BuildCodec::instanceStart), in.records(2, BuildCodec::instanceStart));
    }

    static void write(FieldWriter out, FeedFrame.BackupOffer offer) {
        out.constant(1, offer.stage(), STAGES).text(2, offer.cluster()).number(3, offer.revision())
                .number(4, offer.takenAtMillis());
    }

    static FeedFrame.BackupOffer backupOffer(FieldReader in) {
        return new FeedFrame.BackupOffer(in.constant(1, STAGES), in.text(2), in.natural(3), in.number(4));
    }

    static void write(FieldWriter out, FeedFrame.Logins logins) {
        out.records(1, logins.byDeployment().entrySet(),
                (to, it) -> to.text(1, it.getKey()).record(2, it.getValue(), BuildCodec::write));
    }

    static FeedFrame.Logins logins(FieldReader in) {
        return new FeedFrame.Logins(in.map(1, entry -> entry.text(1), entry -> entry.record(2, BuildCodec::knownLogin)));
    }
}
