package io.quarkiverse.raftconfig.fleet.previous;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.quarkiverse.raftconfig.fleet.checks.model.CheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.fleet.followers.ClusterRevision;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse.FailureCause;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.raft.codec.FieldCodec;
import io.quarkiverse.raftconfig.raft.codec.Variants;
import io.quarkiverse.raftconfig.rejection.CodedViolation;

/** The frame {@link FeedFrame.Answer}, with each {@link FeedResponse}. */
final class OldResponseCodec {
    /** From this version on, a description has only deployed values that were packaged with the application. */
    private static final int PACKAGED_ONLY = 8;
    /** Their codes are their places, from 1 on. */
    private static final List<FailureCause> KINDS = List.of(FailureCause.UNAVAILABLE, FailureCause.OUTCOME_UNKNOWN,
            FailureCause.STORE_FULL, FailureCause.TOO_MANY_REQUESTS, FailureCause.REFUSED);

    private static final Variants<FeedResponse, Integer> RESPONSES = new Variants<FeedResponse, Integer>()
            .add(1, FeedResponse.Written.class,
                    (out, it) -> out.field(it.clusterRevision(), OldResponseCodec::write).bytes(it.outcome())
                            .field(it.checkResults(), OldResponseCodec::write),
                    in -> new FeedResponse.Written(clusterRevision(in), in.bytes(), checkResults(in)))
            .add(2, FeedResponse.ReadAt.class,
                    (out, it) -> out.field(it.clusterRevision(), OldResponseCodec::write).field(it.checkResults(),
                            OldResponseCodec::write),
                    in -> new FeedResponse.ReadAt(clusterRevision(in), checkResults(in)))
            .add(3, FeedResponse.Awaited.class,
                    (out, it) -> out.i64(it.followers()).i64(it.behind()).i64(it.lost()).all(it.stale(), OldCheckCodec::write),
                    in -> new FeedResponse.Awaited(in.natural(), in.natural(), in.natural(),
                            in.hasMore() ? in.all(20, OldCheckCodec::staleReader) : List.of()))
            .add(4, FeedResponse.Failed.class, OldResponseCodec::write, OldResponseCodec::failed)
            .add(5, FeedResponse.Checked.class, OldResponseCodec::write, OldResponseCodec::checked)
            .add(6, FeedResponse.Present.class, (out, it) -> out.all(it.instances(), OldRestartCodec::write),
                    in -> new FeedResponse.Present(in.all(44, OldRestartCodec::instance)));

    private OldResponseCodec() {
    }

    static void write(ByteWriter out, FeedFrame.Answer answer) {
        out.i64(answer.id()).field(answer.response(), RESPONSES::write);
    }

    static FeedFrame.Answer answer(ByteReader in, int version) {
        return new FeedFrame.Answer(in.i64(), RESPONSES.read(in, version));
    }

    private static void write(ByteWriter out, ClusterRevision clusterRevision) {
        out.field(clusterRevision.cluster(), FieldCodec::writeClusterId).i64(clusterRevision.revision());
    }

    private static ClusterRevision clusterRevision(ByteReader in) {
        return new ClusterRevision(FieldCodec.readClusterId(in), in.natural());
    }

    private static void write(ByteWriter out, CombinedCheckResults results) {
        out.all(results.unchecked(), ByteWriter::string);
        if (results.byBuild() != null) {
            out.all(results.partlyChecked(), ByteWriter::string);
            OldApplicationCodec.writeMap(out, results.byBuild(), OldApplicationCodec::write, OldCheckCodec::write);
        }
    }

    private static CombinedCheckResults checkResults(ByteReader in) {
        List<String> unchecked = in.hasMore() ? in.all(4, ByteReader::string) : List.of();
        return !in.hasMore() ? new CombinedCheckResults(unchecked, List.of(), null)
                : new CombinedCheckResults(unchecked, in.all(4, ByteReader::string),
                        OldApplicationCodec.map(in, OldApplicationCodec::build, OldCheckCodec::checkResult));
    }

    private static void write(ByteWriter out, FeedResponse.Failed failed) {
        out.u8(KINDS.indexOf(failed.kind()) + 1).string(failed.reason()).all(failed.violations(),
                (to, it) -> to.field(it, OldReasonCodec::writeText).field(it, OldReasonCodec::writeCode));
    }

    private static FeedResponse.Failed failed(ByteReader in) {
        return new FeedResponse.Failed(kind(in.u8()), in.string(),
                in.hasMore() ? in.all(16, from -> OldReasonCodec.readCode(from, OldReasonCodec.readText(from))) : List.of());
    }

    /** A kind of a later version may mean that the request was carried out. */
    private static FailureCause kind(int code) {
        return code == 0 || code > KINDS.size() ? FailureCause.OUTCOME_UNKNOWN : KINDS.get(code - 1);
    }

    private static void write(ByteWriter out, FeedResponse.Checked checked) {
        CheckResult result = checked.checkResult();
        SchemaDescription description = checked.description();
        out.all(checked.problems(), OldReasonCodec::writeText).field(result, OldCheckCodec::write)
                .optional(description, OldCheckCodec::write).field(result, OldCheckCodec::writeRemaining);
        if (description != null) {
            out.all(Objects.requireNonNullElse(description.deployed(), List.of()), OldCheckCodec::write);
        }
        checked.problems().forEach(it -> OldReasonCodec.writeCode(out, it));
        if (description != null) {
            OldCheckCodec.writeValueTypes(out.flag(description.deployed() != null), description);
        }
        OldCheckCodec.writeReplaced(out, result);
        if (description != null) {
            out.all(Objects.requireNonNullElse(description.live(), List.of()), ByteWriter::string);
        }
    }

    private static FeedResponse.Checked checked(ByteReader in, int version) {
        List<CodedViolation> problems = new ArrayList<>(in.all(8, OldReasonCodec::readText));
        if (!in.hasMore()) {
            return new FeedResponse.Checked(problems);
        }
        CheckResult result = OldCheckCodec.checkResult(in);
        SchemaDescription description = in.optional(OldCheckCodec::description);
        if (description != null && version < PACKAGED_ONLY) {
            // A node of the previous release has passed it on from a follower that is too old. Its values must not be shown.
            return new FeedResponse.Checked(problems);
        }
        if (in.hasMore()) {
            result = OldCheckCodec.withRemaining(in, result);
        }
        List<SchemaDescription.Deployed> deployed = description == null ? null : in.all(13, OldCheckCodec::deployed);
        if (in.hasMore()) {
            problems.replaceAll(it -> OldReasonCodec.readCode(in, it));
        }
        if (description != null) {
            boolean hasDeployed = in.flag();
            description = OldCheckCodec.withValueTypes(in, description.with(hasDeployed ? deployed : null));
        }
        if (in.hasMore()) {
            result = OldCheckCodec.withReplaced(in, result);
        }
        if (description != null) {
            description = description.withLive(in.all(4, ByteReader::string));
        }
        return new FeedResponse.Checked(problems, result, description);
    }
}
