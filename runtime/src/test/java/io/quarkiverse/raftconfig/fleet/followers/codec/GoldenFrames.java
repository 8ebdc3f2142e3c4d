package io.quarkiverse.raftconfig.fleet.followers.codec;

import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.ChangeEffect;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckRequest;
import io.quarkiverse.raftconfig.fleet.checks.model.CheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.CombinedCheckResults;
import io.quarkiverse.raftconfig.fleet.checks.model.FailedReader;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.checks.model.LoginNames;
import io.quarkiverse.raftconfig.fleet.checks.model.OutdatedInstances;
import io.quarkiverse.raftconfig.fleet.checks.model.OverriddenNames;
import io.quarkiverse.raftconfig.fleet.checks.model.ProcessOrigin;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyCheckResult;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyUsage;
import io.quarkiverse.raftconfig.fleet.checks.model.ReplacedValue;
import io.quarkiverse.raftconfig.fleet.checks.model.SchemaDescription;
import io.quarkiverse.raftconfig.fleet.checks.model.StaleReader;
import io.quarkiverse.raftconfig.fleet.checks.model.StandaloneValues;
import io.quarkiverse.raftconfig.fleet.checks.model.StartInputs;
import io.quarkiverse.raftconfig.fleet.checks.model.UsedNames;
import io.quarkiverse.raftconfig.fleet.followers.ClusterRevision;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.fleet.followers.FeedRequest;
import io.quarkiverse.raftconfig.fleet.followers.FeedResponse;
import io.quarkiverse.raftconfig.fleet.followers.ObjectionKind;
import io.quarkiverse.raftconfig.fleet.followers.ResumePoint;
import io.quarkiverse.raftconfig.fleet.followers.TrialBranch;
import io.quarkiverse.raftconfig.fleet.followers.TrialEvidence;
import io.quarkiverse.raftconfig.fleet.followers.TrialTally;
import io.quarkiverse.raftconfig.fleet.restarts.Departure;
import io.quarkiverse.raftconfig.fleet.restarts.ExitOrder;
import io.quarkiverse.raftconfig.fleet.restarts.Instance;
import io.quarkiverse.raftconfig.fleet.restarts.InstanceDetails;
import io.quarkiverse.raftconfig.fleet.restarts.ServiceStatus;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.state.CheckInputs;
import io.quarkiverse.raftconfig.raft.Bytes;
import io.quarkiverse.raftconfig.raft.ClusterId;
import io.quarkiverse.raftconfig.raft.Leadership;
import io.quarkiverse.raftconfig.raft.NodeId;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** Frames of each type, and with each field. */
public final class GoldenFrames {
    static final ClusterId CLUSTER = new ClusterId(1, 2);
    private static final String CLUSTER_HEX = "0000000000000001" + "0000000000000002";
    private static final ClusterRevision CLUSTER_REVISION = new ClusterRevision(CLUSTER, 7);
    private static final String PLACE_HEX = CLUSTER_HEX + "0000000000000007";
    private static final Bytes BYTES = Bytes.wrap(new byte[] { 10, 11 });
    /** Its code is one of a later version. */
    static final CodedViolation CODED = new CodedReason("c", Map.of("k", "v"), "no").at("a");
    private static final String CHECKED_WITH_CODE = "00 05 08 00000035 "
            + "0000000000000008 05 00000001 00000001 61 00000002 6e6f 00 00000000 00 00000000 "
            + "00000001 63 00000001 00000001 6b 00000001 76";
    private static final String FAILED_WITH_CODE = "00 02 08 00000032 "
            + "0000000000000008 04 05 00000002 6e6f "
            + "00000001 00000001 61 00000002 6e6f 00000001 63 00000001 00000001 6b 00000001 76";

    private GoldenFrames() {
    }

    public static List<FeedFrame> all() {
        return Stream.concat(released().keySet().stream(), newer().stream()).toList();
    }

    /** All frames, and the bytes that release eccc771b sends. */
    public static List<byte[]> packets() {
        return Stream.concat(all().stream().map(it -> new FrameFragmenter().packets(it).getFirst()),
                released().values().stream().map(it -> HexFormat.of().parseHex(it.replace(" ", "")))).toList();
    }

    /** The frames of types and with fields that release eccc771b does not know. Add new ones at the end. */
    public static List<FeedFrame> newer() {
        ApplicationBuild build = new ApplicationBuild("a", "bc");
        ProcessOrigin origin = new ProcessOrigin(2, 3, ProcessOrigin.Role.JOB);
        InstanceStart start = new InstanceStart(-1, build, "n", 7, 8, 2, InstanceStart.Outcome.FAILED);
        InstanceDetails details = new InstanceDetails(origin, 4, 6, List.of("y"), List.of("c"), List.of("b"), true,
                new ServiceStatus("2", ServiceStatus.State.DOWN, List.of("c")));
        BuildConstraints constraints = new BuildConstraints(new TreeMap<>(), new TreeSet<>(),
                UsedNames.of(Stream.of("x"), Stream.of()), OverriddenNames.of("n", List.of("x")), List.of("x"));
        return List.of(FeedFrame.BackupOffer.found("a", 7, 8),
                new FeedFrame.Logins(
                        new TreeMap<>(Map.of("a", new LoginNames.Known(2, new LoginNames(List.of("p"), List.of("x")))))),
                new FeedFrame.Ask(8, 9, new FeedRequest.Write(CLUSTER, BYTES, false, true)),
                new FeedFrame.Ask(8, 9, new FeedRequest.Read(BYTES, true)),
                new FeedFrame.Ask(8, 9,
                        new FeedRequest.Check(build, CheckRequest.of(CheckRequest.Topic.TYPES, 7, List.of()).rehearsed(true))),
                new FeedFrame.Ask(8, 9, new FeedRequest.Check(build, CheckRequest.of(CheckRequest.Topic.LOGIN, 7, List.of()))),
                new FeedFrame.Answer(8, new FeedResponse.Checked(List.of(),
                        CheckResult.NONE.withLogins(List.of("x"))
                                .relyingOn(new CheckInputs(0, List.of(), List.of("x"), List.of("y"))),
                        null, new StandaloneValues("p", 270, new TreeMap<>(Map.of("x", "x")), new TreeMap<>(Map.of("x", "X")),
                                new TreeMap<>(), new TreeMap<>(Map.of("y", "no"))))),
                new FeedFrame.Answer(8, new FeedResponse.Present(List.of(
                        Instance.absent("", build, false, Instance.Support.SILENT),
                        new Instance(5, "n", build, true, Instance.Support.PINNED, Instance.Health.NOT_READY, 7, List.of("x"),
                                Departure.Stage.DRAINED, 1, details)))),
                new FeedFrame.Starts(start, List.of(start.withOrigin(origin)
                        .withInputs(new StartInputs(3, List.of("x"), List.of("y"), List.of("z"))))),
                new FeedFrame.Builds(List.of(build), new TreeMap<>(Map.of(build, constraints))),
                new FeedFrame.Census(FeedFrame.Census.of(build, BuildInstances.of(1, 7).withNotReady(1)).builds(),
                        new TreeMap<>(Map.of(-2L, "t"))));
    }

    /** Each type in each version that release eccc771b sends, with the packet that its codec makes. Don't change them. */
    public static Map<FeedFrame, String> released() {
        Map<FeedFrame, String> golden = new LinkedHashMap<>();
        golden.put(new FeedFrame.Follow(-1, null), "00 01 01 00000009 ffffffffffffffff 00");
        golden.put(new FeedFrame.Follow(5, "a:1"), "00 01 01 00000010 0000000000000005 01 00000003 613a31");
        golden.put(new FeedFrame.Follow(5, "a:1", true), "00 02 01 00000011 0000000000000005 01 00000003 613a31 01");
        golden.put(new FeedFrame.Rejected(), "00 01 0e 00000000");
        golden.put(FeedFrame.Starts.EMPTY, "00 01 0f 00000005 00 00000000");
        InstanceStart start = new InstanceStart(-1, new ApplicationBuild("a", "1"), "n", 7, 8, 2, InstanceStart.Outcome.OPEN);
        String startHex = "ffffffffffffffff 00000001 61 00000001 31 00000001 6e "
                + "0000000000000007 0000000000000008 0000000000000002 ";
        golden.put(new FeedFrame.Starts(start, List.of(start.with(InstanceStart.Outcome.GOOD))),
                "00 01 0f 00000065 01 " + startHex + "00 00000001 " + startHex + "05");
        InstanceStart failedStart = start.with(InstanceStart.Outcome.FAILED)
                .withInputs(new StartInputs(3, List.of("x"), List.of("y")));
        golden.put(new FeedFrame.Starts(start, List.of(failedStart)),
                "00 02 0f 00000081 01 " + startHex + "00 00000001 " + startHex + "03 "
                        + "00 01 0000000000000003 00000001 00000001 78 00000001 00000001 79");
        golden.put(
                new FeedFrame.Starts(null,
                        List.of(failedStart.withInputs(new StartInputs(3, List.of(), List.of(), List.of("z"))))),
                "00 03 0f 0000004f 00 00000001 " + startHex + "03 01 0000000000000003 00000000 00000000 00000001 00000001 7a");
        golden.put(new FeedFrame.Resume(CLUSTER, null), "00 04 02 00000013 " + CLUSTER_HEX + " 00 01 00");
        golden.put(new FeedFrame.Resume(CLUSTER, new ResumePoint(7, -2, 3), true),
                "00 04 02 0000002b " + CLUSTER_HEX + " 01 0000000000000007 fffffffffffffffe 0000000000000003 01 01");
        golden.put(new FeedFrame.Alive(CLUSTER, 7, -2, 9, 250, List.of(5L, -1L), List.of(CLUSTER)), "00 02 05 00000059 "
                + PLACE_HEX + " fffffffffffffffe 0000000000000009 00000000000000fa "
                + "00000002 0000000000000005 ffffffffffffffff 00000001 " + CLUSTER_HEX + " 01");
        golden.put(new FeedFrame.Report(4, 7), "00 01 03 00000010 0000000000000004 0000000000000007");
        golden.put(new FeedFrame.Ask(8, 9, new FeedRequest.Write(CLUSTER, BYTES)),
                "00 01 04 00000027 0000000000000008 0000000000000009 01 " + CLUSTER_HEX + " 00000002 0a0b");
        golden.put(new FeedFrame.Ask(8, 9, new FeedRequest.Write(CLUSTER, BYTES, true)),
                "00 02 04 00000028 0000000000000008 0000000000000009 01 " + CLUSTER_HEX + " 00000002 0a0b 01");
        Bytes caused = Bytes.wrap(new byte[] { 68, 1, 1, 0, 0, 10, 11 });
        golden.put(new FeedFrame.Ask(8, 9, new FeedRequest.Write(CLUSTER, caused)),
                "00 03 04 00000031 0000000000000008 0000000000000009 01 " + CLUSTER_HEX
                        + " 00000002 0a0b 00 00000005 4401010000");
        golden.put(new FeedFrame.Ask(8, 9, new FeedRequest.Read(null)),
                "00 01 04 00000011 0000000000000008 0000000000000009 02");
        golden.put(new FeedFrame.Ask(8, 9, new FeedRequest.Read(BYTES)),
                "00 02 04 00000017 0000000000000008 0000000000000009 02 00000002 0a0b");
        golden.put(new FeedFrame.Ask(8, 9, new FeedRequest.Await(7)),
                "00 01 04 00000019 0000000000000008 0000000000000009 03 0000000000000007");
        golden.put(new FeedFrame.Alive(CLUSTER, 7, -2, 9, 250, List.of(), List.of()), "00 02 05 00000039 " + PLACE_HEX
                + " fffffffffffffffe 0000000000000009 00000000000000fa 00000000 00000000 01");
        golden.put(
                new FeedFrame.Alive(CLUSTER, 7, -2, 9, 250, List.of(), List.of(),
                        new Leadership(new NodeId("b"), 4, 3, 2), 0),
                "00 03 05 0000004c " + PLACE_HEX + " fffffffffffffffe 0000000000000009 00000000000000fa 00000000 00000000 01"
                        + " 01 01 62 0000000000000004 00000003 00000002");
        golden.put(new FeedFrame.Alive(CLUSTER, 7, -2, 9, 250, List.of(), List.of(), Leadership.UNKNOWN, 0),
                "00 03 05 0000004a " + PLACE_HEX + " fffffffffffffffe 0000000000000009 00000000000000fa 00000000 00000000 01"
                        + " 00 0000000000000000 00000000 00000000");
        FeedFrame.Alive timed = new FeedFrame.Alive(CLUSTER, 7, -2, 9, 250, List.of(), List.of(), null, 3_000);
        String timedHex = PLACE_HEX + " fffffffffffffffe 0000000000000009 00000000000000fa 00000000 00000000 01 00000bb8";
        golden.put(timed, "00 04 05 0000003e " + timedHex + " 00");
        golden.put(new FeedFrame.Alive(CLUSTER, 7, -2, 9, 250, List.of(), List.of(), Leadership.UNKNOWN, 3_000),
                "00 04 05 0000004f " + timedHex + " 01 00 0000000000000000 00000000 00000000");
        golden.put(new FeedFrame.Skip(BYTES, timed), "00 02 10 00000043 00000002 0a0b " + timedHex);
        golden.put(new FeedFrame.Refer(List.of("a:1")), "00 01 06 0000000b 00000001 00000003 613a31");
        golden.put(new FeedFrame.Part(true, BYTES), "00 01 07 00000007 01 00000002 0a0b");
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Written(CLUSTER_REVISION, BYTES, CombinedCheckResults.NOT_ASKED)),
                "00 01 08 00000027 0000000000000008 01 " + PLACE_HEX + " 00000002 0a0b");
        golden.put(new FeedFrame.Answer(8, new FeedResponse.ReadAt(CLUSTER_REVISION, CombinedCheckResults.NOT_ASKED)),
                "00 01 08 00000021 0000000000000008 02 " + PLACE_HEX);
        golden.put(new FeedFrame.Ask(8, 9, new FeedRequest.RollCall("a", 7, List.of(new ExitOrder(5, 1, ExitOrder.Kind.EXIT)))),
                "00 01 04 00000033 0000000000000008 0000000000000009 05 00000001 61 0000000000000007 "
                        + "00000001 0000000000000005 0000000000000001 02");
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Present(List.of(new Instance(5, "n", new ApplicationBuild("a", "s"),
                true, Instance.Support.PINNED, Instance.Health.NOT_READY, 7, List.of("x"), Departure.Stage.DRAINED, 1, null)))),
                "00 01 08 00000041 0000000000000008 06 00000001 0000000000000005 00000001 6e 00000001 61 00000001 73 "
                        + "01 02 01 0000000000000007 00000001 00000001 78 03 0000000000000001");
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Awaited(3, 2, 1)),
                "00 01 08 00000021 0000000000000008 03 0000000000000003 0000000000000002 0000000000000001");
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Failed(FeedResponse.FailureCause.REFUSED, "no")),
                "00 01 08 00000010 0000000000000008 04 05 00000002 6e6f");
        golden.put(new FeedFrame.Ask(8, 9, new FeedRequest.Check(new ApplicationBuild("a", "bc"), null)),
                "00 01 04 00000022 0000000000000008 0000000000000009 04 00000001 61 00000002 6263 00000002 0a0b");
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Checked(List.of(ReasonCode.UNSPECIFIED.of("no").at("a")))),
                "00 01 08 00000018 0000000000000008 05 00000001 00000001 61 00000002 6e6f");
        golden.put(
                new FeedFrame.Answer(8,
                        new FeedResponse.ReadAt(CLUSTER_REVISION, CombinedCheckResults.NOT_ASKED.alsoUnchecked(List.of("a")))),
                "00 02 08 0000002a 0000000000000008 02 " + PLACE_HEX + " 00000001 00000001 61");
        golden.put(
                new FeedFrame.Answer(8,
                        new FeedResponse.Written(CLUSTER_REVISION, BYTES,
                                CombinedCheckResults.NOT_ASKED.alsoUnchecked(List.of("a")))),
                "00 02 08 00000030 0000000000000008 01 " + PLACE_HEX + " 00000002 0a0b 00000001 00000001 61");
        golden.put(new FeedFrame.Pending(OutdatedInstances.of(List.of("a"))),
                "00 01 0c 00000019 0000000000000001 00000001 00000001 61 0000000000000001");
        golden.put(new FeedFrame.Builds(List.of(new ApplicationBuild("a", "bc"))),
                "00 01 09 0000000f 00000001 00000001 61 00000002 6263");
        golden.put(
                new FeedFrame.Try(8, FeedFrame.Step.ONE, 7, List.of("x"), List.of(new ApplicationBuild("a", "bc")), BYTES,
                        null),
                "00 01 0a 00000030 0000000000000008 01 0000000000000007 00000001 00000001 78 "
                        + "00000001 00000001 61 00000002 6263 01 00000002 0a0b");
        golden.put(new FeedFrame.Try(8, FeedFrame.Step.OVER, 0, List.of(), List.of(), null, null),
                "00 01 0a 0000001a 0000000000000008 04 0000000000000000 00000000 00000000 00");
        golden.put(
                new FeedFrame.Tried(8, FeedFrame.Step.ALL,
                        new TrialTally(1, 2, 3, 4, 5, 6, List.of(new ApplicationBuild("a", "bc")),
                                List.of(new TrialTally.InstanceResult("n", "a", TrialTally.Vote.LOST, "x")))),
                "00 01 0b 0000005c 0000000000000008 03 0000000000000001 0000000000000002 0000000000000003 0000000000000004 "
                        + "0000000000000005 0000000000000006 00000001 00000001 61 00000002 6263 00000001 00000001 6e 00000001 61 01 00000001 78");
        // In version 2 also what the trial is about, and what the builds have done with the values.
        golden.put(new FeedFrame.Try(8, FeedFrame.Step.OVER, 0, List.of(), List.of(), null,
                new FeedFrame.About(List.of("x"), "ann", "b", 9, 7, "no")),
                "00 02 0a 00000045 0000000000000008 04 0000000000000000 00000000 00000000 00 "
                        + "00000001 00000001 78 00000003 616e6e 00000001 62 0000000000000009 0000000000000007 00000002 6e6f");
        golden.put(
                new FeedFrame.Tried(8, FeedFrame.Step.CALL,
                        TrialTally.NOBODY.using(new ApplicationBuild("a", "bc"), TrialTally.Use.AT_WORK)),
                "00 02 0b 00000051 0000000000000008 00 " + "0000000000000000 ".repeat(6) + "00000000 00000000 "
                        + "00000001 00000001 61 00000002 6263 02");
        golden.putAll(goldenOfApplications());
        golden.putAll(goldenOfSingleInstances());
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Checked(List.of(CODED))), CHECKED_WITH_CODE);
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Failed(FeedResponse.FailureCause.REFUSED, "no", List.of(CODED))),
                FAILED_WITH_CODE);
        return golden;
    }

    private static Map<FeedFrame, String> goldenOfApplications() {
        ApplicationBuild build = new ApplicationBuild("a", "bc", List.of("a", "p"));
        FailedReader failed = new FailedReader("b", "no");
        PropertyUsage usage = new PropertyUsage(ChangeEffect.RESTART, List.of("k"), List.of("i"), "y",
                new PropertyUsage.Shadow("X", "e", 300));
        CheckResult checkResult = new CheckResult(true,
                new TreeMap<>(Map.of("x", new PropertyCheckResult(usage, true, null, "u", false, List.of(failed)))));
        CheckRequest checkRequest = new CheckRequest(CheckRequest.Topic.NEW_VALUES, 7,
                List.of(new Change("x", "1", Expectation.none())),
                List.of(new Change("y", null, Expectation.none())), new TreeSet<>(List.of("x")), true, 6);
        SchemaDescription description = new SchemaDescription(
                List.of(new SchemaDescription.Declared("x", "t", "a", true, ChangeEffect.LIVE, "b", false, true, List.of("c"),
                        List.of("v"), Map.of("k", "t"))),
                List.of(new SchemaDescription.Mapping("p", "m")), List.of(new SchemaDescription.Deployed("x", "1", "s", 250)),
                List.of("safe"));
        Map<FeedFrame, String> golden = new LinkedHashMap<>();
        golden.put(new FeedFrame.Ask(8, 9, new FeedRequest.Check(build, checkRequest)),
                "00 02 04 0000005a "
                        + "0000000000000008 0000000000000009 04 00000001 61 00000006 626320612c70 00000002 0a0b "
                        + "04 0000000000000007 00000001 00000001 78 01 00000001 31 00000001 00000001 79 00 "
                        + "00000001 00000001 78 01 0000000000000006 ");
        golden.put(
                new FeedFrame.Answer(8,
                        new FeedResponse.ReadAt(CLUSTER_REVISION,
                                new CombinedCheckResults(List.of(), List.of("a"),
                                        new TreeMap<>(Map.of(build, CheckResult.NONE))))),
                "00 03 08 00000046 "
                        + "0000000000000008 02 "
                        + PLACE_HEX
                        + "00000000 00000001 00000001 61 00000001 00000001 61 00000006 626320612c70 00 00000000 ");
        golden.put(new FeedFrame.Ask(8, 9,
                new FeedRequest.Check(build, checkRequest.withSecretValues(new TreeMap<>(Map.of("x", "s"))))),
                "00 03 04 00000068 "
                        + "0000000000000008 0000000000000009 04 00000001 61 00000006 626320612c70 00000002 0a0b "
                        + "04 0000000000000007 00000001 00000001 78 01 00000001 31 00000001 00000001 79 00 "
                        + "00000001 00000001 78 01 0000000000000006 00000001 00000001 78 00000001 73");
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Checked(List.of(), checkResult, null)),
                "00 02 08 00000058 0000000000000008 05 00000000 "
                        + "01 00000001 00000001 78 01 00000001 00000001 6b 00000001 00000001 69 01 00000001 79 "
                        + "01 00000001 58 00000001 65 0000012c 01 00 01 00000001 75 00 00000001 00000001 62 00000002 6e6f 00");
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Checked(List.of(), CheckResult.NONE, description)),
                "00 08 08 0000008a 0000000000000008 05 00000000 00 00000000 "
                        + "01 00000001 00000001 78 00000001 74 00000001 61 01 00 00000001 62 00 01 "
                        + "00000001 00000001 63 00000001 00000001 76 00000001 00000001 70 00000001 6d 00000000 "
                        + "00000001 00000001 78 01 00000001 31 00000001 73 000000fa 01 00000001 00000001 6b 00000001 74 "
                        + "00000000 00000001 00000004 73616665");
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Checked(List.of(), CheckResult.NONE,
                new SchemaDescription(List.of(), List.of(), null, List.of()))),
                "00 08 08 0000002c 0000000000000008 05 00000000 00 00000000 01 00000000 00000000 00000000 "
                        + "00000000 00 00000000 00000000");
        golden.put(FeedFrame.Census.of(build, BuildInstances.of(1, 7).using("t")),
                "00 04 0d 00000054 00000001 00000001 61 00000006 626320612c70 0000000000000001 0000000000000007 "
                        + "0000000000000000 00000000 00000000 00000000 00000000 00000000 00000000 "
                        + "00000001 00000001 74 0000000000000001");
        golden.put(FeedFrame.Census.of(build, BuildInstances.one("n", 7, List.of("x"), List.of(failed))),
                "00 01 0d 0000005c "
                        + "00000001 00000001 61 00000006 626320612c70 0000000000000001 0000000000000007 "
                        + "0000000000000001 00000001 00000001 78 0000000000000001 00000001 00000001 6e "
                        + "00000001 00000001 62 00000002 6e6f 0000000000000001 ");
        golden.put(FeedFrame.Census.of(build,
                BuildInstances.one("n", 7, List.of("x"), List.of(failed)).with(Map.of(failed, List.of("y")), Map.of("n", "3"))),
                "00 02 0d 00000082 "
                        + "00000001 00000001 61 00000006 626320612c70 0000000000000001 0000000000000007 "
                        + "0000000000000001 00000001 00000001 78 0000000000000001 00000001 00000001 6e "
                        + "00000001 00000001 62 00000002 6e6f 0000000000000001 "
                        + "00000001 00000001 62 00000002 6e6f 00000001 00000001 79 00000001 00000001 6e 00000001 33 ");
        return golden;
    }

    private static Map<FeedFrame, String> goldenOfSingleInstances() {
        ApplicationBuild build = new ApplicationBuild("a", "bc");
        PropertyCheckResult listed = new PropertyCheckResult(PropertyUsage.of(ChangeEffect.UNKNOWN).withRemaining(List.of("y")),
                false, null, null, false, List.of());
        CheckResult checkResult = new CheckResult(true, new TreeMap<>(Map.of("x", listed)));
        CheckResult replacing = new CheckResult(true,
                new TreeMap<>(Map.of("x", listed.replacing(new ReplacedValue("1", "s", true)))));
        Map<FeedFrame, String> golden = new LinkedHashMap<>();
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Checked(List.of(), replacing, null)),
                "00 06 08 00000052 0000000000000008 05 00000000 "
                        + "01 00000001 00000001 78 02 00000000 00000000 00 00 00 00 00 00 00000000 00 "
                        + "00000001 00000001 78 00000001 00000001 79 00000001 00000001 78 01 00000001 31 00000001 73 01");
        golden.put(
                new FeedFrame.Builds(List.of(build),
                        new TreeMap<>(Map.of(build,
                                new BuildConstraints(new TreeMap<>(Map.of("x", "b")), new TreeSet<>(List.of(-1)))))),
                "00 03 09 00000034 00000001 00000001 61 00000002 6263 "
                        + "00000001 00000001 61 00000002 6263 00000001 00000001 78 00000001 62 00000001 ffffffff");
        golden.put(new FeedFrame.Builds(List.of()).ofMember(build, List.of(build)),
                "00 05 09 00000023 00000000 00000000 00000001 61 00000002 6263 01 00000001 00000001 61 00000002 6263");
        golden.put(
                new FeedFrame.Try(8, FeedFrame.Step.ONE, 0, List.of(), List.of(), null,
                        new FeedFrame.About(List.of(), "", "", 0, 0, ""), new TreeMap<>(Map.of(build, 5L))),
                "00 03 0a 00000051 0000000000000008 01 0000000000000000 00000000 00000000 00 "
                        + "00000000 00000000 00000000 0000000000000000 0000000000000000 00000000 "
                        + "00000001 00000001 61 00000002 6263 0000000000000005");
        golden.put(
                new FeedFrame.Tried(8, FeedFrame.Step.CALL, TrialTally.NOBODY,
                        List.of(new TrialBranch(5, TrialBranch.Presence.ASKED, 2, List.of(build), "n"))),
                "00 03 0b 0000006e 0000000000000008 00 " + "0000000000000000 ".repeat(6) + "00000000 00000000 00000000 "
                        + "00000001 0000000000000005 01 0000000000000002 00000001 00000001 61 00000002 6263 00000001 6e");
        golden.put(
                new FeedFrame.Try(8, FeedFrame.Step.OVER, 0, List.of(), List.of(), null,
                        new FeedFrame.About(List.of(), "", "", 0, 0, "", List.of(ObjectionKind.ERRORS), "lost")),
                "00 04 0a 00000055 0000000000000008 04 0000000000000000 00000000 00000000 00 "
                        + "00000000 00000000 00000000 0000000000000000 0000000000000000 00000000 "
                        + "00000000 00 00000001 00000006 6572726f7273 00000004 6c6f7374");
        TrialEvidence evidence = new TrialEvidence(1, 2, 3, 4, new TrialEvidence.Period(5, 6, 7, 8, 9, 10),
                new TrialEvidence.Period(11, 12, 13, 14, 15, 16), List.of(ObjectionKind.ERRORS), List.of());
        golden.put(new FeedFrame.Tried(8, FeedFrame.Step.ONE, TrialTally.NOBODY.with(evidence), List.of()),
                "00 04 0b 000000dc 0000000000000008 01 " + "0000000000000000 ".repeat(6) + "00000000 00000000 00000000 "
                        + "00000000 01 0000000000000001 0000000000000002 0000000000000003 0000000000000004 "
                        + "0000000000000005 0000000000000006 0000000000000007 0000000000000008 0000000000000009 "
                        + "000000000000000a 000000000000000b 000000000000000c 000000000000000d 000000000000000e "
                        + "000000000000000f 0000000000000010 00000001 00000006 6572726f7273 00000000");
        BuildConstraints withNames = new BuildConstraints(new TreeMap<>(), new TreeSet<>(),
                UsedNames.of(Stream.of("x"), Stream.of("Y.")));
        golden.put(new FeedFrame.Builds(List.of(build), new TreeMap<>(Map.of(build, withNames))),
                "00 04 09 00000032 00000001 00000001 61 00000002 6263 "
                        + "00000001 00000001 61 00000002 6263 00000000 00000000 00000002 81e73f52 dffe2a63");
        BuildConstraints withOverrides = new BuildConstraints(new TreeMap<>(), new TreeSet<>(), withNames.used(),
                OverriddenNames.of("n", List.of("x")));
        golden.put(new FeedFrame.Builds(List.of(build), new TreeMap<>(Map.of(build, withOverrides)), build, null),
                "00 06 09 0000004f 00000001 00000001 61 00000002 6263 "
                        + "00000001 00000001 61 00000002 6263 00000000 00000000 00000002 81e73f52 dffe2a63 "
                        + "00000001 61 00000002 6263 00 00000001 00000001 6e 00000001 81e73f52");
        golden.put(
                new FeedFrame.Answer(8,
                        new FeedResponse.Awaited(3, 2, 1,
                                List.of(new StaleReader("n", "a", new FailedReader("b", "no"), List.of("x"))))),
                "00 02 08 00000043 0000000000000008 03 0000000000000003 0000000000000002 0000000000000001 "
                        + "00000001 00000001 6e 00000001 61 00000001 62 00000002 6e6f 00000001 00000001 78");
        golden.put(new FeedFrame.Answer(8, new FeedResponse.Checked(List.of(), checkResult, null)),
                "00 03 08 0000003d 0000000000000008 05 00000000 "
                        + "01 00000001 00000001 78 02 00000000 00000000 00 00 00 00 00 00 00000000 00 "
                        + "00000001 00000001 78 00000001 00000001 79");
        golden.put(FeedFrame.Census.of(build, BuildInstances.of(1, 7).withWarnings(List.of("w"))),
                "00 03 0d 00000044 00000001 00000001 61 00000002 6263 0000000000000001 0000000000000007 "
                        + "0000000000000000 00000000 00000000 00000000 00000000 00000000 00000001 00000001 77");
        return golden;
    }
}
