package io.quarkiverse.raftconfig.cli.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.api.applications.BuildView;
import io.quarkiverse.raftconfig.api.properties.EffectView;
import io.quarkiverse.raftconfig.api.properties.UsageView;
import io.quarkiverse.raftconfig.api.writes.DriftView;
import io.quarkiverse.raftconfig.api.writes.ImportNotes;
import io.quarkiverse.raftconfig.api.writes.OutcomeView;

/** Finds out from the response to a write whether the running instances use the change. */
public final class ChangeUse {
    private ChangeUse() {
    }

    /** The instances that are late, have rejected a value, or of which nothing is known. */
    static List<String> lateInstances(WriteResponse response) {
        OutcomeView.Adoption adoption = response.outcome().adoption();
        List<String> late = new ArrayList<>();
        Stream.ofNullable(adoption.notYetOn()).flatMap(List::stream).forEach(it -> late.add("The member " + it));
        OutcomeView.Followers followers = adoption.followers();
        if (followers != null && followers.behind() > 0) {
            late.add(followers.behind() + " of " + followers.count() + " followers");
        }
        if (followers != null && followers.lost() > 0) {
            late.add("Unknown for " + followers.lost() + " of " + followers.count()
                    + " followers, which have lost their connection to the store");
        }
        late.addAll(failures(response));
        return late;
    }

    /** The beans and other places that have failed with the new values. */
    public static List<String> failures(WriteResponse response) {
        return response.rejectedBy().stream()
                .map(it -> "On " + it.node() + ", " + it.place() + " fails: " + it.reason()).toList();
    }

    /**
     * Why an instance may not use the values that are stored already.
     *
     * @param applications null if the store has not answered
     * @param application null for all
     * @param restarted the applications that the command has just restarted
     */
    public static List<String> doubtsAboutStored(@Nullable ApplicationsView applications, @Nullable String application,
            Set<String> restarted) {
        if (applications == null) {
            return List.of("The store has not reported which instances use the stored values");
        }
        List<String> doubts = new ArrayList<>();
        for (ApplicationsView.Application running : applications.applications()) {
            String name = running.name();
            if (application == null || application.equals(name)) {
                for (BuildView build : running.builds()) {
                    build.restartPending().names().stream().filter(it -> !restarted.contains(name))
                            .forEach(it -> doubts.add(it + " in " + name + " needs a restart"));
                    build.overridden().forEach(it -> doubts
                            .add(it.name() + " in " + name + " is overridden on " + listed(it.nodes())));
                    new StartupValues(build).describe().forEach(it -> doubts.add("In " + name + ", " + it));
                    build.failed()
                            .forEach(it -> doubts.add("In " + name + ", " + it.place() + " fails: " + it.reason()));
                }
            }
        }
        return List.copyOf(doubts);
    }

    /**
     * Why an instance may not use the change; empty if all are known to use it.
     *
     * @param restarted the applications that the command has just restarted. An empty name stands for that of the members
     * @param aboutStored for a write without changes, such as the second run of a pipeline. Its response reports no use
     */
    public static List<String> doubts(WriteResponse response, Set<String> restarted, Supplier<List<String>> aboutStored) {
        if (response.proposal() != null) {
            return List.of("The change waits for its approval");
        }
        List<String> doubts = lateInstances(response);
        OutcomeView.Adoption adoption = response.outcome().adoption();
        if (adoption.appliedOn() == null && adoption.notYetOn() == null && adoption.followers() == null) {
            doubts.add("The store has not reported which instances use it");
        }
        response.outcome().checks().unchecked().forEach(it -> doubts.add("The application " + it + " has not answered"));
        List<Change> changes = response.changes();
        response.notes().keptSecrets().forEach(it -> doubts.add("The secret " + it + " keeps its stored value"));
        response.notes().missingSecrets().forEach(it -> doubts.add(it + " is a secret that the store lacks"));
        Set<String> changed = changes.stream().map(Change::name).collect(Collectors.toSet());
        Stream.concat(response.skipped().stream().map(ImportNotes.Skipped::name),
                response.drift().stream().map(DriftView::name))
                .filter(name -> !changed.contains(name)).forEach(name -> doubts.add(name + " was left out"));
        if (response.othersUnknown()) {
            doubts.add("It is not known whether the revision has also changed other applications");
        }
        if (changes.isEmpty()) {
            doubts.addAll(aboutStored.get());
        }
        for (Change change : changes) {
            if ((change.usage().effect().equals("unused") || change.usage().inactiveProfile()) && !change.isRemoval()
                    && !change.type().equals("REMOVE")) {
                doubts.add("No running application uses " + change.name());
            }
            List<String> overriding = overridingInstances(change);
            if (!overriding.isEmpty()) {
                doubts.add(change.name() + " is overridden on " + listed(overriding));
            }
            change.users().stream().filter(it -> !it.usage().inactiveProfile())
                    .flatMap(it -> doubtsAbout(change, it, restarted))
                    .distinct().forEach(doubts::add);
        }
        if (response.plansChange()) {
            doubts.add("The change is only planned");
        }
        return doubts;
    }

    /** Some of the instances that get another value from their environment. */
    static List<String> overridingInstances(Change change) {
        return change.effects().overriddenOn().stream().map(EffectView.Instance::node).distinct().toList();
    }

    /** The store names only three instances that override the same properties. */
    static String listed(List<String> overriding) {
        return String.join(", ", overriding) + (overriding.size() < 3 ? "" : " and perhaps more");
    }

    private static Stream<String> doubtsAbout(Change change, EffectView.User user, Set<String> restarted) {
        String subject = change.name() + (user.application().isEmpty() ? "" : " in " + user.application());
        UsageView usage = user.usage();
        if (usage.shadowedBy() != null) {
            return Stream.of(subject + " is overridden");
        } else if (!usage.ignoredBy().isEmpty()) {
            return Stream.of(subject + " is ignored by a bean that is created before the store is read");
        }
        return keepsOldValue(usage) && !restarted.contains(user.application()) ? Stream.of(subject + " needs a restart")
                : Stream.empty();
    }

    static boolean keepsOldValue(UsageView usage) {
        return !usage.keptBy().isEmpty() || usage.effect().equals("restart");
    }
}
