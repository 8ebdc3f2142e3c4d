package io.quarkiverse.raftconfig.fleet.previous;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.BuildConstraints;
import io.quarkiverse.raftconfig.fleet.checks.model.InstanceStart;
import io.quarkiverse.raftconfig.fleet.followers.FeedFrame;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;

/** The frames with which a node reports about the instances on it and below it. */
final class OldReportCodec {
    private OldReportCodec() {
    }

    static void write(ByteWriter out, FeedFrame.Builds announced) {
        out.field(announced.builds(), OldApplicationCodec::writeBuilds)
                .field(announced.buildConstraints(), OldBuildCodec::writeConstraints)
                .field(announced.own(), OldApplicationCodec::write)
                .optional(announced.everywhere(), OldApplicationCodec::writeBuilds)
                .field(announced.buildConstraints(), OldBuildCodec::writeOverrides);
    }

    static FeedFrame.Builds builds(ByteReader in) {
        List<ApplicationBuild> builds = OldApplicationCodec.builds(in);
        if (!in.hasMore()) {
            return new FeedFrame.Builds(builds);
        }
        SortedMap<ApplicationBuild, BuildConstraints> constraints = OldBuildCodec.constraints(in);
        if (!in.hasMore()) {
            return new FeedFrame.Builds(builds, constraints);
        }
        ApplicationBuild own = OldApplicationCodec.build(in);
        List<ApplicationBuild> everywhere = in.optional(OldApplicationCodec::builds);
        if (in.hasMore()) {
            OldBuildCodec.readOverrides(in, constraints);
        }
        return new FeedFrame.Builds(builds, constraints, own, everywhere);
    }

    static void write(ByteWriter out, FeedFrame.Starts starts) {
        out.optional(starts.own(), OldBuildCodec::write).all(starts.others(), OldBuildCodec::write);
        OldBuildCodec.writeInputs(out, Stream.concat(Stream.ofNullable(starts.own()), starts.others().stream()).toList());
    }

    static FeedFrame.Starts starts(ByteReader in) {
        boolean hasOwn = in.flag();
        List<InstanceStart> all = new ArrayList<>(hasOwn ? List.of(OldBuildCodec.instanceStart(in)) : List.of());
        all.addAll(in.all(45, OldBuildCodec::instanceStart));
        OldBuildCodec.readInputs(in, all);
        InstanceStart own = hasOwn ? all.removeFirst() : null;
        return new FeedFrame.Starts(own, all);
    }
}
