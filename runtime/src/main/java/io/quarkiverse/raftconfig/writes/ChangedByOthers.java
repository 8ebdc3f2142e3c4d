package io.quarkiverse.raftconfig.writes;

import java.util.List;

import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.reason.CodedExceptions;
import io.quarkiverse.raftconfig.reason.ReasonCode;

/** An import would overwrite what others have changed. Nothing was changed. */
public final class ChangedByOthers extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<ImportDrift> drift;

    private ChangedByOthers(String message, List<ImportDrift> drift) {
        super(message, null, true, false);
        this.drift = List.copyOf(drift);
    }

    static ChangedByOthers of(List<ImportDrift> drift) {
        List<String> names = drift.stream().map(ImportDrift::name).distinct().toList();
        return CodedExceptions.create(ReasonCode.DRIFT.of(PropertyName.shortened(names, name -> name)),
                message -> new ChangedByOthers(message, drift));
    }

    public List<ImportDrift> drift() {
        return drift;
    }
}
