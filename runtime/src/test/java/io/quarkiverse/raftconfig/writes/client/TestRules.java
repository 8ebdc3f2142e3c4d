package io.quarkiverse.raftconfig.writes.client;

import java.util.List;
import java.util.Map;

import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.secrets.Keyring;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.writes.rules.ApplicationChecks;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/** Rules for writes that are not encrypted. */
final class TestRules {
    static final ApplicationChecks ANY_VALUE = (name, value) -> List.of();

    private TestRules() {
    }

    /** Of an application that does not start without the property {@code required}. */
    static ApplicationChecks requiring(String required) {
        return new ApplicationChecks() {
            @Override
            public List<CodedReason> problems(String name, String value) {
                return List.of();
            }

            @Override
            public boolean mayPreventNextStart(Change change) {
                return change.name().equals(required);
            }

            @Override
            public List<CodedViolation> problemsOfNextStart(List<Change> changes, HypotheticalState before) {
                return before.find(required) != null && before.after(changes).find(required) == null
                        ? List.of(ReasonCode.INVALID_VALUE.of("is required by Shop").at(required))
                        : List.of();
            }
        };
    }

    static WriteValidator of(WriteLimits limits, NameRules names) {
        return of(limits, names, ANY_VALUE);
    }

    static WriteValidator of(WriteLimits limits, NameRules names, ApplicationChecks values) {
        return new WriteValidator(limits, values, new SecretEncryption("", new Keyring(null, List.of()), names, Map::of));
    }
}
