package io.quarkiverse.raftconfig.runtime.boot;

import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.smallrye.config.common.utils.StringUtil;

/**
 * The stored secrets that the application may have read, in clear text.
 *
 * @param firstRevision of the values that the application has read first
 */
record ReadableSecrets(EmbeddedNode node, ApplicationStateProvider state, long firstRevision) {

    /** A failure is logged soon after its read, but a change may come in between. */
    private static final int RECENT_REVISIONS = 100;

    /** The name of the secret with the longest value that {@code isShown}; null if there is none. */
    @Nullable
    String find(Predicate<String> isShown) {
        StateWithTrial now = state.get();
        SecretClassifier secrets = new SecretClassifier(node.nameRules(), node.node().state());
        return Stream.concat(now.properties().values().stream(), replacedRecently(now))
                .filter(it -> parts(it.value()).anyMatch(isShown))
                .filter(it -> secrets.isSecret(it.name(), it.value()))
                .max(Comparator.comparingInt(it -> it.value().length())).map(Property::name).orElse(null);
    }

    /** A converter of a list gets single elements. */
    private static Stream<String> parts(String value) {
        return Stream.concat(Stream.of(value), Stream.of(StringUtil.split(value))).map(String::strip)
                .filter(part -> !part.isEmpty());
    }

    private Stream<Property> replacedRecently(StateWithTrial now) {
        return LongStream.rangeClosed(Math.max(firstRevision, now.revision() - RECENT_REVISIONS) + 1, now.revision())
                .filter(revision -> now.committed().reaches(revision - 1)).boxed()
                .flatMap(revision -> Stream.ofNullable(now.committed().findRevision(revision)))
                .flatMap(revision -> revision.changes().stream()).flatMap(change -> Stream.ofNullable(change.before()));
    }
}
