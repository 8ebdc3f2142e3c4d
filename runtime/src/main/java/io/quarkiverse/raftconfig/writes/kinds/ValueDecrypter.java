package io.quarkiverse.raftconfig.writes.kinds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.WriteErrors;

/** Decrypts the stored values that a write brings back, and collects those that this node can't decrypt. */
final class ValueDecrypter {
    private static final int VIOLATIONS_MAX = 20;

    private final SecretEncryption encryption;
    private final List<CodedViolation> unreadable = new ArrayList<>();
    private final Map<String, Property> byCiphertext = new HashMap<>();

    ValueDecrypter(SecretEncryption encryption) {
        this.encryption = encryption;
    }

    /** @param sources of the values. One that follows an end comes from its plan, and only the name of the plan decrypts it */
    ValueDecrypter(SecretEncryption encryption, Stream<Property> sources) {
        this(encryption);
        sources.filter(it -> EncryptedValue.isEncrypted(it.value()))
                .sorted(Comparator.comparing(it -> Plans.KIND.has(it.name())))
                .forEach(it -> byCiphertext.put(it.value(), it));
    }

    /** The value in clear text; null if this node can't decrypt it. */
    @Nullable
    String decrypt(Property stored) {
        Property clear = encryption.clear(byCiphertext.getOrDefault(stored.value(), stored));
        if (clear == null && unreadable.size() < VIOLATIONS_MAX) {
            unreadable.add(ReasonCode.KEY_UNAVAILABLE.of(
                    encryption.whyUnreadable(stored.value()))
                    .at(PropertyName.printable(RecordKind.propertyOf(stored.name()))));
        }
        return clear == null ? null : clear.value();
    }

    /** @throws RejectedWrite if a value could not be decrypted */
    void throwIfUnreadable() {
        WriteErrors.refuse(unreadable);
    }
}
