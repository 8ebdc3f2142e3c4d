package io.quarkiverse.raftconfig.writes;

import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.Rollback;
import io.quarkiverse.raftconfig.properties.state.Transaction;

/** What a write is about if its caller does not list the changes. {@link TargetChanges} finds them. */
public sealed interface Target {
    /** @param prefix the beginning of the names; empty for all */
    record EarlierRevision(long revision, String prefix) implements Target {
        /** @param by has the author, comment, key and condition */
        Rollback asCommand(Transaction by) {
            return new Rollback(by.by(), by.comment(), by.idempotencyKey(), revision, prefix).expecting(by.expectedRevision());
        }
    }

    /** @param revision at which it was made */
    record OpenProposal(long revision) implements Target {
    }

    /** @param name of the property */
    record PlanOfProperty(String name) implements Target {
    }

    /** All that the store has of one application, except its history. */
    record WholeApplication(String name) implements Target {
    }

    record WholeBackup(Backup backup) implements Target {
    }
}
