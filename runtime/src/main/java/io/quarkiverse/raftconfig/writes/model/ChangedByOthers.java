package io.quarkiverse.raftconfig.writes.model;

import java.util.List;

import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;

/** An import would overwrite what others have changed. Nothing was changed. */
public final class ChangedByOthers extends RejectedWrite {
    private static final long serialVersionUID = 1L;

    private final transient List<ImportDrift> drift;

    public ChangedByOthers(List<ImportDrift> drift) {
        super(Reason.CONFLICT, List.of(ReasonCode.DRIFT
                .of(PropertyName.shortened(drift.stream().map(ImportDrift::name).distinct().toList(), name -> name)).at("")));
        this.drift = List.copyOf(drift);
    }

    public List<ImportDrift> drift() {
        return drift;
    }
}
