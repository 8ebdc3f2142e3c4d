package io.quarkiverse.raftconfig.cli;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.api.applications.InstancesView;
import io.quarkiverse.raftconfig.api.cluster.StatusView;
import io.quarkiverse.raftconfig.api.problems.ProblemView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Received;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.Response;
import io.quarkiverse.raftconfig.cli.report.InstancesReport;
import io.quarkiverse.raftconfig.cli.report.StatusReport;
import picocli.CommandLine.Command;

@Command(header = { "raft-config status",
        "raft-config status --store production --app orders" }, description = "Show the members of the store, the running applications, and the health of their instances.", footer = "%nThe exit code is 3 if the store has no leader.")
final class StatusCommand implements Callable<Integer> {
    private final CommandContext context;

    StatusCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Received<StatusView> status = context.store().status();
        StatusView node = status.value();
        List<Answer> members = members(status);
        Received<ApplicationsView> running = running(node);
        Map<String, Json> instances = InstanceQuestions.ask(context.store(), running.value().applications());
        Json all = Json.EMPTY.with("node", status.json()).with("members", members.stream().map(Answer::json).toList())
                .with("running", running.json())
                .with("instances", instances.entrySet().stream()
                        .map(it -> it.getValue().isMissing() ? Json.EMPTY.with("application", it.getKey()) : it.getValue())
                        .toList());
        context.show(all, () -> StatusReport.of(context.store().title(), context.storeName, context.application, node,
                members.stream().map(Answer::member).toList(), report(running.value(), instances)));
        return (node.leader() != null || StatusReport.isFollower(node) ? ExitCode.DONE : ExitCode.NOT_REACHABLE).number();
    }

    private static InstancesReport report(ApplicationsView running, Map<String, Json> instances) {
        return new InstancesReport(running,
                instances.values().stream().filter(it -> !it.isMissing()).map(it -> it.as(InstancesView.class)).toList(),
                instances.entrySet().stream().filter(it -> it.getValue().isMissing()).map(Map.Entry::getKey).toList());
    }

    /** What is known of one member, for people and for {@code --json}. */
    private record Answer(StatusReport.Member member, Json json) {
        static Answer of(String id, Received<StatusView> status) {
            return new Answer(new StatusReport.Member(id, status.value(), null), status.json());
        }
    }

    private List<Answer> members(Received<StatusView> node) {
        StatusView.Membership membership = node.value().membership();
        return Stream.of(membership.voters(), membership.oldVoters(), membership.learners()).flatMap(List::stream)
                .map(StatusView.Replica::id)
                .distinct().sorted().map(id -> id.equals(node.value().nodeId()) ? Answer.of(id, node) : member(id)).toList();
    }

    private Answer member(String id) {
        try {
            return Answer.of(id,
                    context.store().send(Request.get("nodes", id, "status").withoutTimeout()).received(StatusView.class));
        } catch (CommandFailure failure) {
            String problem = failure.problem().isMissing() ? failure.getMessage()
                    : Response.messageOf(failure.problem().as(ProblemView.class));
            return new Answer(new StatusReport.Member(id, null, problem),
                    Json.EMPTY.with("nodeId", id).with("problem", problem));
        }
    }

    /** A follower does not know the applications. */
    private Received<ApplicationsView> running(StatusView node) {
        if (StatusReport.isFollower(node)) {
            return new Received<>(Json.MISSING, ApplicationsView.class);
        }
        return context.store().send(Request.get("applications").withoutTimeout()).received(ApplicationsView.class)
                .keeping(ApplicationsView::applications, it -> isSelected(it.name()))
                .keeping(ApplicationsView::failedStarts, it -> isSelected(it.application()))
                .keeping(ApplicationsView::invalidTokens, it -> isSelected(it.application()))
                .keeping(ApplicationsView::sizes, it -> isSelected(it.application()))
                .keeping(ApplicationsView::cutOff, it -> isSelected(it.application()))
                .keeping(ApplicationsView::unread, it -> it.startsWith(context.stored("")))
                .keeping(ApplicationsView::notRunning, this::isSelected);
    }

    private boolean isSelected(@Nullable String application) {
        return context.application == null || context.application.equals(application);
    }
}
