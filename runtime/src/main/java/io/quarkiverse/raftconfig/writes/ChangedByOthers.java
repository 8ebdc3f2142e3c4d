package io.quarkiverse.raftconfig.writes;

import java.util.List;

import io.quarkiverse.raftconfig.properties.name.PropertyName;

/** An import would overwrite what others have changed. Nothing was changed. */
public final class ChangedByOthers extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<Drift> drift;

    ChangedByOthers(List<Drift> drift) {
        super("The import would overwrite changes that are not from its source: " + PropertyName.shortened(drift, Drift::name)
                + ". Nothing was imported. Copy these changes to the file, or add drift=keep or drift=overwrite to the request",
                null, false, false);
        this.drift = List.copyOf(drift);
    }

    public List<Drift> drift() {
        return drift;
    }
}
