package io.quarkiverse.raftconfig.raft;

import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The name an operator gives a node: 1 to 63 characters of {@code [A-Za-z0-9._-]}, the first a letter or a digit (a
 * Kubernetes pod name is one). Ordered by character.
 */
public record NodeId(String value) implements Comparable<NodeId> {
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    /** @throws IllegalArgumentException if {@code value} has another form; the message does not quote the value */
    public NodeId {
        if (!isValid(value)) {
            throw new IllegalArgumentException(
                    "a node id has 1 to 63 characters of [A-Za-z0-9._-] and starts with a letter or a digit");
        }
    }

    public static boolean isValid(String value) {
        return FORM.matcher(value).matches();
    }

    @Override
    public int compareTo(NodeId other) {
        return value.compareTo(other.value);
    }

    /** See {@link ReplicaId#equals}. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NodeId that && value.equals(that.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value;
    }
}
