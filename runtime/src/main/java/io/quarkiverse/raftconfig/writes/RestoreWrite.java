package io.quarkiverse.raftconfig.writes;

import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.InternalNames;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/** Restores a backup into an empty cluster. It has no single command: {@link BackupRestorer} sends it in parts. */
public final class RestoreWrite extends WriteKind {
    private final Backup backup;

    public RestoreWrite(Backup backup) {
        super(WritePolicy.RESTORE);
        this.backup = backup;
    }

    Backup backup() {
        return backup;
    }

    @Override
    boolean computesChangesFromState() {
        return false;
    }

    /** A damaged plan is no reason to reject a backup: it can be cancelled afterwards. No rule concerns tokens or webhooks. */
    @Override
    Write withChanges(Write write, WriteContext context) {
        SecretEncryption encryption = context.encryption();
        ValueDecrypter values = new ValueDecrypter(encryption);
        List<Change> changes = new ArrayList<>();
        for (Property property : backup.state().properties().values()) {
            if (!InternalNames.isTokenOrWebhook(property.name())
                    && (!Plans.isPlan(property.name()) || !encryption.isDamaged(property))) {
                changes.add(new Change(property.name(), values.decrypt(property), Expectation.none()));
            }
        }
        values.throwIfUnreadable();
        return write.changing(changes);
    }

    /** Only each value by itself: the limits of the store count for the whole. */
    @Override
    void checkSizes(Write write, WriteValidator validator) {
        write.concerned().forEach(validator::checkSizes);
    }
}
