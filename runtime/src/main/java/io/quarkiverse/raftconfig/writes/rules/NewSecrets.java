package io.quarkiverse.raftconfig.writes.rules;

import java.util.List;

import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;
import io.quarkiverse.raftconfig.writes.model.WriteSecrets;

/**
 * In production, a name becomes a stored secret only if its value is encrypted. A secret that is stored already can be replaced
 * and brought back without a key, because that may end an incident.
 */
public record NewSecrets(WriteValidator validator) {

    /** The names that {@code write} must not store in clear text. */
    public List<String> needingKey(Write write, WriteContext context) {
        if (!validator.limits().needsKey() || !write.kind().policy().hasNewValues()) {
            return List.of();
        }
        return write.concerned().stream().filter(change -> change.value() != null).map(Change::name)
                .filter(context.secrets(write)::isSecret)
                .filter(name -> Plans.withItsPlan(context.stored(), name).stream().noneMatch(validator.encryption()::isSecret))
                .distinct().toList();
    }

    /** {@link io.quarkiverse.raftconfig.writes.model.WriteRule#NEW_SECRETS}. */
    void check(Write write, WriteContext context) {
        // If other members have a key, a new one is the wrong advice. The encryption rejects that write.
        boolean hasNoKey = !validator.encryption().isOn() && !context.stored().hasEncryptedValues();
        List<String> names = hasNoKey ? needingKey(write, context) : List.of();
        if (!names.isEmpty()) {
            throw withoutKey("the secret " + PropertyName.shortened(names, name -> name));
        }
        requireRoomForMarks(write, context);
    }

    /** Without a mark, a name that only its write makes secret would be readable once its value has been removed. */
    private void requireRoomForMarks(Write write, WriteContext context) {
        if (!validator.encryption().isOn() || !write.kind().policy().hasNewValues() || write.goesBack()
                || context.stored().secretMarks().haveRoomFor(write.concerned().size())) {
            return;
        }
        WriteSecrets secrets = context.secrets(write);
        List<String> names = write.concerned().stream().filter(change -> change.value() != null).map(Change::name)
                .filter(secrets::isSecret).distinct().toList();
        WriteErrors.refuse(context.stored().secretMarks().withoutRoom(names).stream()
                .filter(name -> !secrets.isSecretName(name) && !secrets.isStillSecret(name))
                .limit(WriteValidator.IMPORT_VIOLATIONS_MAX)
                .map(name -> ReasonCode.NOT_POSSIBLE.of("would not stay secret, because the store can't remember more secret "
                        + "names of this application or profile. Add it to quarkus.raft-config.names.secret on all nodes")
                        .at(PropertyName.printable(name)))
                .toList());
    }

    /** For a node without a key, in a store that has encrypted secrets. */
    public static RuntimeException withoutKeyOfOthers() {
        return WriteErrors.refused("secrets.key", ReasonCode.KEY_UNAVAILABLE.of(
                "is not set on this node, but the secrets of this cluster are encrypted. Set "
                        + "quarkus.raft-config.secrets.key as on the other nodes, or write through one of them"));
    }

    /** @param secret what can't be stored, for the message */
    public static RejectedWrite withoutKey(String secret) {
        CodedReason reason = ReasonCode.SECRET_NEEDS_KEY.of(secret);
        return RejectedWrite.of(RejectedWrite.Reason.CONFLICT, reason.withMessage(reason.message()
                + ". To store secrets in clear text instead, set quarkus.raft-config.secrets.insecure=true"));
    }
}
