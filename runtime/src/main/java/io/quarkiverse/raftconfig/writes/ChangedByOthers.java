package io.quarkiverse.raftconfig.writes;

import java.util.List;

import io.quarkiverse.raftconfig.properties.name.PropertyName;

/** An import would overwrite what others have changed. Nothing was changed. */
public final class ChangedByOthers extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<ImportDrift> drift;

    ChangedByOthers(List<ImportDrift> drift) {
        super("The import would overwrite changes that are not from its source: "
                + PropertyName.shortened(drift, ImportDrift::name)
                + ". Nothing was imported. Copy these changes to the file, or add drift=keep or drift=overwrite to the request",
                null, false, false);
        this.drift = List.copyOf(drift);
    }

    public List<ImportDrift> drift() {
        return drift;
    }
}
