package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.RestartView;
import io.quarkiverse.raftconfig.cli.terminal.Table;

/** Shows the responses of {@code POST /restarts}. */
public final class RestartReport {

    private RestartReport() {
    }

    /** The waiting names and the instances. */
    public static List<String> preview(RestartView response) {
        List<String> names = response.names();
        Table table = new Table("INSTANCE", "KIND", "READY", "RESTART");
        response.instances().forEach(it -> table.add(it.node().isEmpty() ? "(unknown)" : it.node(),
                it.member() ? "member" : "follower", it.ready() ? "yes" : "no", restart(it)));
        response.away().stream()
                .filter(node -> response.instances().stream().noneMatch(it -> it.node().equals(node)))
                .forEach(node -> table.add(node, "", "no", "in progress"));
        List<String> lines = new ArrayList<>();
        if (!names.isEmpty()) {
            lines.addAll(
                    List.of(response.application() + " waits for a restart for " + String.join(", ", names) + ".", ""));
        }
        lines.addAll(table.lines());
        return lines;
    }

    private static String restart(RestartView.Instance instance) {
        String need = instance.needsRestart() ? "needed" : "not needed";
        return switch (instance.status()) {
            case "running", "" -> need;
            case "leaving" -> "in progress";
            case "unsupervised" -> instance.needsRestart() ? "by hand: it is not supervised" : need;
            case "job" -> instance.needsRestart() ? "by hand: it has not called Quarkus.waitForExit()" : need;
            case "pinned" -> "by hand: it has startup.values";
            case "silent" -> "not known: it has not answered";
            default -> need + " (" + instance.status() + ")";
        };
    }

    /** Such as "3 instances of kiosk". */
    public static String subject(RestartView response) {
        long count = response.instances().stream().filter(it -> it.needsRestart()).count();
        return (count == 0 ? "the instances" : ValueFormat.count(count, "instance")) + " of " + response.application();
    }

    public static List<String> returned(RestartView response) {
        return response.returned().stream().map(it -> "  " + it.node() + " is ready again, after "
                + Math.round(it.afterMillis() / 1000.0) + " s").toList();
    }

    public static String done(RestartView response) {
        int count = response.instances().size();
        return (count == 1 ? "The only instance uses" : "All " + count + " instances use") + " revision "
                + response.revision() + ".";
    }

    /** Names the instances whose other health checks and live beans the store can't see. Empty if there are none. */
    public static List<String> partlyKnown(RestartView response) {
        List<String> nodes = response.instances().stream().filter(it -> it.readinessOnly())
                .map(it -> it.node()).toList();
        return nodes.isEmpty() ? List.of()
                : List.of("! The liveness of these instances is not known, because of an earlier version: "
                        + String.join(", ", nodes) + ".");
    }

    /**
     * How to start a single member whose value stops its start. Empty unless the restart would take such a member.
     *
     * @param goodRevision with which the member runs; null if it is not known
     */
    public static List<String> wayBack(RestartView response, @Nullable Long goodRevision) {
        List<RestartView.Instance> members = response.instances().stream().filter(it -> it.member()).toList();
        if (members.size() != 1 || !members.getFirst().needsRestart()) {
            return List.of();
        }
        // The setting rejects revision 0, which has no values.
        String values = goodRevision == null || goodRevision == 0 ? "none" : goodRevision.toString();
        return List.of(
                "! " + members.getFirst().node()
                        + " is the only member. If a value stops its start, no store is left to undo it.",
                "  In that case, start it with QUARKUS_RAFT_CONFIG_STARTUP_VALUES="
                        + values + " (quarkus.raft-config.startup.values),",
                "  take the change back, and start it again without that variable.");
    }

    /**
     * Why a restart has not completed, and how to go on.
     *
     * @param restart the command that goes on with it
     */
    public static List<String> stopped(RestartView result, String restart) {
        String subject = "restart of " + result.application();
        String detail = result.detail();
        Stream<String> lines = switch (result.state()) {
            case "failed" -> Stream.of("The " + subject + " has stopped, because a start has failed.",
                    result.failedStart() != null && result.brokenInstance() == null ? "" : detail);
            case "timed-out" ->
                Stream.of("The " + subject + " has timed out.", detail, "When all instances are ready again, run: " + restart);
            case "needs-downtime" -> Stream.of(detail, "To restart it anyway: " + restart + " --accept downtime");
            case "unknown" -> Stream.of("The result of the " + subject + " is not known.", detail,
                    "To find out, and to go on: " + restart);
            default -> Stream.of("The " + subject + " has not completed.", detail);
        };
        return lines.filter(it -> !it.isEmpty()).toList();
    }

    /** The lines that end the report of a write. They offer to restart {@code applications}, and are empty for none. */
    public static List<String> offer(List<String> applications, OfferedCommands commands) {
        if (applications.size() > 1) {
            return List.of("", "To list the applications to restart: " + commands.restart(null) + " --dry-run");
        }
        return applications.stream()
                .flatMap(it -> Stream.of("", "To restart now: " + commands.restart(it.isEmpty() ? null : it)))
                .toList();
    }
}
