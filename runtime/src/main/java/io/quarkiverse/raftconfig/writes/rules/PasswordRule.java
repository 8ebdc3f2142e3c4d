package io.quarkiverse.raftconfig.writes.rules;

import java.util.function.Predicate;

import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.model.WriteRule;

/**
 * {@link WriteRule#PASSWORDS}. The store can't decide for the caller: a readable value would publish the password, and a secret
 * would be missing for the clients that read the property over HTTP.
 */
public final class PasswordRule {
    private PasswordRule() {
    }

    static void check(Write write, WriteContext context) {
        if (write.intent().operation().kind() == Cause.Kind.UNDO) {
            return;
        }
        WriteErrors.refuse(write.concerned().stream()
                .filter(it -> isViolatedBy(it, write, context.visible(), name -> context.secrets(write).isSecret(name)))
                .map(Change::name).distinct().limit(WriteValidator.IMPORT_VIOLATIONS_MAX)
                .map(name -> ReasonCode.PASSWORD_IN_VALUE.of().at(PropertyName.printable(name))).toList());
    }

    /** @param isSecret whether the value of a name is stored as a secret anyway */
    public static boolean isViolatedBy(Change change, Write write, ClientVisibleState state, Predicate<String> isSecret) {
        String value = change.value();
        return value != null && !write.is(Write.Option.NOT_SECRET) && !write.is(Write.Option.READABLE_PASSWORDS)
                && EmbeddedPasswords.areIn(value) && !isSecret.test(change.name())
                && !WriteValidator.isStoredOrPlanned(change.name(), value, state);
    }
}
