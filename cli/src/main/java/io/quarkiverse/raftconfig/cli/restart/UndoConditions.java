package io.quarkiverse.raftconfig.cli.restart;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.properties.RevisionView;
import io.quarkiverse.raftconfig.api.writes.OutcomeView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.report.Change;
import io.quarkiverse.raftconfig.cli.report.OwnNames;
import io.quarkiverse.raftconfig.cli.report.RunningApplications;
import io.quarkiverse.raftconfig.cli.report.WrittenChanges;

/**
 * Whether a write is the only possible cause of a failed start, and whether its undo can do harm. What is not known counts
 * against the undo. Each reason completes the sentence "It was not undone, because".
 */
final class UndoConditions {

    /** The store lists no more waiting names than this. */
    private static final int NAMES_MAX = 100;

    private final WrittenChanges written;
    private final String application;
    private final RunningApplications before;
    private final Set<String> waitingNames;
    /** The changes as the history has them. Only these show that a removed or overwritten value was a secret. */
    private final List<Change> recorded;

    /** @param waitingNames the properties for which an instance has waited during the restart, without profiles */
    UndoConditions(StoreClient store, WrittenChanges written, String application, RunningApplications before,
            Set<String> waitingNames) {
        this.written = written;
        this.application = application;
        this.before = before;
        this.waitingNames = waitingNames;
        this.recorded = written.made().isEmpty() ? List.of() : readChanges(store, revision());
    }

    /** Empty if the revision can't be read. */
    private static List<Change> readChanges(StoreClient store, String revision) {
        try {
            return store.sendDespiteOutage(Request.get("revisions", revision)).as(RevisionView.class).changes().stream()
                    .map(Change::of).toList();
        } catch (CommandFailure failure) {
            return List.of();
        }
    }

    String revision() {
        return String.valueOf(written.response().revision());
    }

    Set<String> waitingNames() {
        return waitingNames;
    }

    /** If not, the revision may be that of somebody else, and its undo would not help. */
    boolean hasChangedValues() {
        boolean hasSameValues = !recorded.isEmpty() && recorded.stream()
                .allMatch(it -> it.old() != null && it.old().equals(it.value()));
        return !written.made().isEmpty() && !hasSameValues;
    }

    /** An undo needs the revision, and many later writes may have pushed it out of the history. */
    boolean isInHistory() {
        return !recorded.isEmpty();
    }

    boolean isOwnedBy(String owner) {
        return names().allMatch(it -> it.startsWith("%" + owner + "."));
    }

    /** Why another change may have stopped the start. */
    Optional<String> otherCause() {
        if (before.waiting().contains(application)) {
            return Optional.of("values were already waiting for a restart before it");
        } else if (!before.isComplete() || !before.runs(application) || waitingNames.size() >= NAMES_MAX) {
            return Optional.of("it is not known whether other values were waiting for a restart");
        }
        Set<String> own = names().map(OwnNames::withoutProfile).collect(Collectors.toSet());
        return waitingNames.stream().filter(it -> !own.contains(it)).findFirst().map(it -> it + " also waits for a restart");
    }

    /** Why the undo may do harm. */
    Optional<String> harm() {
        return secret().or(this::otherUsers);
    }

    /** The old secret may have been withdrawn. */
    private Optional<String> secret() {
        Optional<String> secret = Stream.concat(written.made().stream(), recorded.stream())
                .filter(it -> it.masked() || it.oldMasked() || it.revealed()).findFirst()
                .map(it -> OwnNames.withoutProfile(it.name()) + " is or was a secret");
        Set<String> known = recorded.stream().map(it -> it.name()).collect(Collectors.toSet());
        return secret.isPresent() || names().allMatch(known::contains) ? secret
                : Optional.of("it is not known whether it has changed a secret");
    }

    private Optional<String> otherUsers() {
        OutcomeView.Checks checks = written.response().outcome().checks();
        boolean hasSilentUser = Stream.concat(checks.unchecked().stream(), checks.partlyChecked().stream())
                .anyMatch(it -> !it.equals(application));
        if (hasSilentUser) {
            return Optional.of("other applications use or may use its values");
        }
        return written.made().stream().filter(this::mayHaveOtherUsers).findFirst()
                .map(it -> "other applications use or may use " + it.name());
    }

    private boolean mayHaveOtherUsers(Change change) {
        if (change.usedBy().stream().anyMatch(it -> !it.application().equals(application))) {
            return true;
        }
        // Once another application follows an embedded store, its names are as shared as those of any other store. But its
        // settings stay with the members, and a member that can't start endangers the store.
        boolean isOnlyApplication = before.option(application) == null;
        boolean isSettingOfMembers = before.isEmbeddedIn(application) && change.name().startsWith("quarkus.");
        return !isOnlyApplication && !isSettingOfMembers && !change.name().startsWith("%" + application + ".");
    }

    private Stream<String> names() {
        return written.made().stream().map(it -> it.name());
    }
}
