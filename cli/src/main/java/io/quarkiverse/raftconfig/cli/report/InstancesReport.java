package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.api.applications.InstancesView;
import io.quarkiverse.raftconfig.cli.terminal.Table;

/**
 * Shows the single instances for {@link StatusReport}: their versions, their health, and those that are cut off.
 *
 * @param running the response of {@code GET /applications}
 * @param answers for the applications that were asked and have answered
 * @param unanswered the names of the others that were asked
 */
public record InstancesReport(ApplicationsView running, List<InstancesView> answers, List<String> unanswered) {
    private static final int ROWS_MAX = 100;
    private static final String UNKNOWN = "unknown";
    private static final List<String> WORST_FIRST = List.of("down", UNKNOWN, "restarting", "ready");

    private record Row(String application, InstancesView.Instance instance) {
    }

    List<String> table() {
        List<Row> all = answers.stream()
                .flatMap(answer -> answer.instances().stream().map(it -> new Row(answer.application(), it)))
                .sorted(Comparator.comparingInt(it -> WORST_FIRST.indexOf(it.instance.health()))).toList();
        Table table = new Table("INSTANCE", "APPLICATION", "VERSION", "HEALTH");
        all.stream().limit(ROWS_MAX).forEach(it -> table.add(orUnknown(it.instance.node()), it.application,
                orUnknown(it.instance.version()), health(it.instance)));
        List<String> lines = new ArrayList<>(all.isEmpty() ? List.of() : table.lines());
        if (all.size() > ROWS_MAX) {
            lines.add("To see " + (all.size() - ROWS_MAX) + " more instances, add --json.");
        }
        if (!unanswered.isEmpty()) {
            lines.add("The health of the instances of " + String.join(", ", unanswered)
                    + " is not known. The store has not answered, or has an earlier version.");
        }
        int asked = answers.size() + unanswered.size();
        if (asked < running.applications().size()) {
            lines.add("To see the instances of " + (asked == 0 ? "an" : "another") + " application, add --app NAME.");
        }
        return lines;
    }

    private static String orUnknown(String text) {
        return text.isEmpty() ? UNKNOWN : text;
    }

    private static String health(InstancesView.Instance instance) {
        return instance.health() + switch (instance.reason()) {
            case "starting" -> ": it is starting";
            case "no-checks" -> ": it has no health checks";
            case "no-answer" -> ": no answer in time";
            case "earlier-version" -> ": it has an earlier version of the extension";
            default -> downChecks(List.of(instance));
        };
    }

    private static String downChecks(List<InstancesView.Instance> instances) {
        List<String> names = instances.stream().flatMap(it -> it.downChecks().stream()).distinct().toList();
        return names.isEmpty() ? "" : ": " + String.join(", ", names);
    }

    /** One line for each build that has dropped a name which another build of its application still reads. */
    List<String> unreadByOneBuild() {
        return running.applications().stream()
                .flatMap(application -> application.builds().stream().filter(it -> !it.unread().isEmpty())
                        .map(build -> "Stored values that " + release(application.name(), build.id())
                                + " does not read, but another build does: " + String.join(", ", build.unread())))
                .toList();
    }

    private String release(String application, String build) {
        String versions = instancesOf(application).orElse(List.of()).stream()
                .filter(it -> it.build().equals(build) && !it.version().isEmpty()).map(it -> " " + it.version())
                .distinct().sorted().collect(Collectors.joining(","));
        return application + versions + " (build " + build + ")";
    }

    /** Empty unless they were asked, and the store has answered. */
    private Optional<List<InstancesView.Instance>> instancesOf(String application) {
        return answers.stream().filter(it -> it.application().equals(application)).findFirst()
                .map(it -> it.instances());
    }

    List<String> problems(OfferedCommands commands) {
        List<String> problems = new ArrayList<>();
        for (ApplicationsView.Application application : running.applications()) {
            String name = application.name();
            instancesOf(name).map(InstancesReport::answered).orElseGet(() -> reported(application, commands))
                    .forEach(it -> problems.add(name + ": " + it));
        }
        running.cutOff().stream().map(InstancesReport::cutOff).forEach(problems::add);
        return problems;
    }

    private static List<String> answered(List<InstancesView.Instance> instances) {
        long down = count(instances, it -> it.health().equals("down"));
        long silent = count(instances, it -> it.reason().equals("no-answer"));
        String ofAll = " of " + instances.size() + " instances ";
        return Stream.of(down == 0 ? "" : down + ofAll + (down == 1 ? "is" : "are") + " down" + downChecks(instances),
                silent == 0 ? ""
                        : silent + ofAll + "may be down: " + (silent == 1 ? "it or its" : "they or their")
                                + " health checks did not answer in time")
                .filter(it -> !it.isEmpty()).toList();
    }

    private static long count(List<InstancesView.Instance> instances, Predicate<InstancesView.Instance> which) {
        return instances.stream().filter(which).count();
    }

    /** What the instances have reported by themselves. It is older than an answer. */
    private static List<String> reported(ApplicationsView.Application application, OfferedCommands commands) {
        long count = application.notReady();
        return count == 0 ? List.of()
                : List.of(count + " of " + application.instances() + " instances "
                        + (count == 1 ? "was not ready at its" : "were not ready at their") + " last probe. Run: "
                        + commands.status(application.name()));
    }

    private static String cutOff(ApplicationsView.CutOff entry) {
        long count = entry.instances();
        String what = (entry.atLeast() ? "at least " : "") + count
                + (count == 1 ? " instance gets" : " instances get") + " no changes, because ";
        String token = "the token " + entry.token();
        return (entry.application() != null ? entry.application() + ": " + what + token + " was withdrawn"
                : what + "the store does not have " + token)
                + ". Restart " + (count == 1 ? "it" : "them") + " with a new token";
    }
}
