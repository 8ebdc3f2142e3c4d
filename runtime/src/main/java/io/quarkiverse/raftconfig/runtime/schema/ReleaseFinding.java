package io.quarkiverse.raftconfig.runtime.schema;

/**
 * One result of the check of a release.
 *
 * @param text begins with the name of the property, if it is about one. It never has a value
 */
public record ReleaseFinding(Kind kind, String text) {
    public enum Kind {
        /** The start needs a value that no source has. */
        MISSING,
        /** The start fails because of a value, or the instance does not become ready. */
        INVALID,
        /** A value is missing or invalid, but only the code that uses it can fail. */
        WRONG_LATER,
        /** The build does not declare a stored property, or ignores it. */
        UNREAD,
        /** Only a real start can check it. */
        UNCHECKED
    }

    public boolean preventsStart() {
        return kind == Kind.MISSING || kind == Kind.INVALID;
    }
}
