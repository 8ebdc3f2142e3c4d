package io.quarkiverse.raftconfig.writes.kinds;

import java.util.ArrayList;
import java.util.List;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.Backup;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;

/** Restores a backup into an empty cluster. It has no single command: {@link BackupRestorer} sends it in parts. */
public final class RestoreWrite extends TransactionWrite {
    private final Backup backup;

    public RestoreWrite(Backup backup) {
        super(WritePolicy.RESTORE);
        this.backup = backup;
    }

    public Backup backup() {
        return backup;
    }

    @Override
    public boolean computesChangesFromState() {
        return false;
    }

    /** A damaged plan does not fail the restore: it can be cancelled afterwards. Rules apply only to records of properties. */
    @Override
    public Write withChanges(Write write, WriteContext context) {
        SecretEncryption encryption = context.encryption();
        ValueDecrypter values = new ValueDecrypter(encryption);
        List<Change> changes = new ArrayList<>();
        for (Property property : backup.state().properties().values()) {
            if (RecordKind.of(property.name()).isAboutProperty()
                    && (!Plans.KIND.has(property.name()) || !encryption.isDamaged(property))) {
                changes.add(new Change(property.name(), values.decrypt(property), Expectation.none()));
            }
        }
        values.throwIfUnreadable();
        return write.changing(changes);
    }

    /** Earlier versions have stored settings that are protected now, so a backup may have them. No application reads them. */
    @Override
    public boolean validates(String name, NameRules names) {
        return PropertyName.problem(name) != null || !names.isProtectedForLibrary(name);
    }

    /** The route logs a restore as an operation of an administrator. */
    @Override
    public boolean isAudited() {
        return false;
    }
}
