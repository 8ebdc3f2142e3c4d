package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.api.applications.BuildView;
import io.quarkiverse.raftconfig.api.applications.FailedStartsView;
import io.quarkiverse.raftconfig.api.cluster.StatusView;
import io.quarkiverse.raftconfig.cli.terminal.Table;

/** Shows the members of a store, the running applications, and their problems. */
public final class StatusReport {
    private StatusReport() {
    }

    /**
     * One member.
     *
     * @param status null if it has not answered
     * @param problem why it has not
     */
    public record Member(String id, @Nullable StatusView status, @Nullable String problem) {
    }

    /**
     * @param storeOption the value of {@code --store}, for the commands that it suggests; null if it was not given
     * @param selected the same for {@code --app}
     */
    public static List<String> of(String store, @Nullable String storeOption, @Nullable String selected, StatusView node,
            List<Member> members, InstancesReport instances) {
        List<String> lines = new ArrayList<>();
        lines.add("Store " + store + ". " + summary(node));
        Table table = new Table("MEMBER", "ROLE", "REVISION", "EXTENSION");
        for (Member member : members) {
            StatusView status = member.status;
            if (status == null) {
                table.add(member.id, "unreachable", "", "");
            } else {
                table.add(member.id, role(status), String.valueOf(status.revision()), status.version());
            }
        }
        add(lines, table.lines(), members);
        ApplicationsView census = instances.running();
        List<ApplicationsView.Application> running = census.applications();
        Table applications = new Table("APPLICATION", "INSTANCES", "REVISION", "SIZE");
        running.forEach(it -> applications.add(it.name(), ValueFormat.ifKnown(it.instances()),
                it.instances() == 0 ? "" : String.valueOf(it.lowestRevision()),
                size(census, it.name())));
        // The store also lists an application that runs, but does not read the properties with its name.
        List<String> notRunning = census.notRunning().stream()
                .filter(name -> running.stream().noneMatch(it -> it.name().equals(name))).toList();
        notRunning.forEach(it -> applications.add(it, "none", "", size(census, it)));
        add(lines, applications.lines(), running.isEmpty() ? notRunning : running);
        add(lines, instances.table());
        for (FailedStartsView failed : census.failedStarts()) {
            lines.add("");
            lines.addAll(FailedStartsReport.of(failed, node.application(), storeOption));
        }
        List<String> unread = census.unread();
        add(lines, List.of("Stored values that no running build reads: " + String.join(", ", unread)), unread);
        add(lines, instances.unreadByOneBuild());
        OfferedCommands commands = new OfferedCommands(storeOption);
        add(lines,
                Stream.of(instances.problems(commands), problemsOfStore(node, members),
                        problemsOfApplications(node, census, commands, selected))
                        .flatMap(List::stream).map(it -> "! " + it).toList());
        return lines;
    }

    /** Raft calls a voter that does not lead a follower, but for users a follower is an instance that is not a member. */
    private static String role(StatusView member) {
        return member.role().equals("FOLLOWER") ? "voter" : member.role().toLowerCase(Locale.ROOT);
    }

    /** Empty if the application has no properties, or the store does not say. */
    private static String size(ApplicationsView census, String application) {
        return census.sizes().stream().filter(it -> it.application().equals(application))
                .map(StatusReport::size).findFirst().orElse("");
    }

    private static String size(ApplicationsView.Size size) {
        return kibibytes(size.bytes()) + (size.bytesMax() != null ? " of " + kibibytes(size.bytesMax()) : "");
    }

    /** Rounded up, and written as in the settings. */
    private static String kibibytes(long bytes) {
        return (bytes + 1023) / 1024 + "K";
    }

    /** A follower knows neither the leader nor the members. */
    public static boolean isFollower(StatusView node) {
        return node.role().equals("OBSERVER");
    }

    private static String summary(StatusView node) {
        String start = "Node " + node.nodeId() + " is at revision " + node.revision();
        if (isFollower(node)) {
            Long age = node.age() == null ? null : node.age().ageMillis();
            return start + ". It is a follower" + (age == null ? "." : ", and its values were confirmed " + age + " ms ago.");
        }
        return start + ". " + (node.leader() != null ? "The leader is " + node.leader() + "." : "No leader is known.");
    }

    private static void add(List<String> lines, List<String> paragraph) {
        add(lines, paragraph, paragraph);
    }

    private static void add(List<String> lines, List<String> paragraph, List<?> entries) {
        if (!entries.isEmpty()) {
            lines.add("");
            lines.addAll(paragraph);
        }
    }

    private static List<String> problemsOfStore(StatusView node, List<Member> members) {
        List<String> problems = new ArrayList<>();
        for (Member member : members.isEmpty() ? List.of(new Member(node.nodeId(), node, null)) : members) {
            StatusView status = member.status;
            if (status == null) {
                problems.add(member.id + ": " + member.problem);
            } else {
                Stream.of(status.degraded(), status.waitingFor(), status.wayOut()).filter(Objects::nonNull)
                        .forEach(it -> problems.add(member.id + ": " + it));
                status.missingSettings().forEach(it -> problems.add(member.id + " accepts no new value: " + it));
            }
        }
        int level = node.featureLevel();
        int supported = members.stream().mapToInt(it -> it.status == null ? 0 : it.status.newestFeatureLevel()).min().orElse(0);
        if (level > 0 && level < supported) {
            problems.add("The feature level is " + level + ", and all members support " + supported
                    + ". Raise it with PUT /feature-level when you no longer need to downgrade");
        }
        List<String> passwords = node.secrets().readablePasswords();
        if (!passwords.isEmpty()) {
            problems.add("These values contain a password that all readers can see: " + String.join(", ", passwords)
                    + ". To hide one, store it again with set --secret");
        }
        return problems;
    }

    private static List<String> problemsOfApplications(StatusView node, ApplicationsView running, OfferedCommands commands,
            @Nullable String selected) {
        List<String> problems = new ArrayList<>();
        running.missingMembers().forEach(it -> problems.add(it + ": its followers are not counted"));
        running.invalidTokens()
                .forEach(it -> problems.add(it.application() + ": no instance can start with the token "
                        + it.id()
                        + ", because it was made from another peer secret. Create a new token, and withdraw this one"));
        running.sizes().stream().filter(it -> it.nearlyFull())
                .forEach(it -> problems.add(it.application() + ": uses " + size(it)
                        + ". Remove properties, or raise quarkus.raft-config.limits.application-size"));
        if (running.unknown() > 0) {
            problems.add("Instances that are starting: " + running.unknown());
        }
        for (ApplicationsView.Application application : running.applications()) {
            String name = application.name() + ": ";
            if (application.sharedToken() > 0) {
                problems.add(name + "instances with the shared token, or without TLS: " + application.sharedToken()
                        + ". Give them a token for this application only. To create one, use raft-config token create");
            }
            boolean failsToStart = running.failedStarts().stream()
                    .anyMatch(it -> it.application().equals(application.name()));
            for (BuildView build : application.builds()) {
                build.failed().forEach(it -> problems.add(name + it.place() + " fails: " + it.reason()));
                build.overridden().forEach(it -> problems.add(name + "the stored value of " + it.name()
                        + " is overridden on " + ChangeUse.listed(it.nodes())
                        + ". Remove the variable or other source there"));
                new StartupValues(build).describe()
                        .forEach(it -> problems.add(name + it + ". Restart it without that setting"));
                build.warnings().forEach(it -> problems.add(name + it));
                List<String> pending = build.restartPending().names();
                if (!pending.isEmpty() && !failsToStart) {
                    String option = selected != null ? selected
                            : new RunningApplications(node.application(), running, true).option(application.name());
                    problems.add(
                            name + "needs a restart for " + String.join(", ", pending) + ". Run: " + commands.restart(option));
                }
            }
        }
        return problems;
    }
}
