package io.quarkiverse.raftconfig.writes;

/** What a write must pass. {@link WritePolicy} says which writes, and {@link RuleChecks} has the code. */
enum WriteRule {
    /** A begin and an end are in the future. */
    TIMES,
    /** With {@code secret=true}: this node has a key. */
    KEY,
    /** Secrets are overwritten, and files imported, only with {@code If-Match}. */
    IF_MATCH,
    /** New values of {@code names.trial} have a trial, or an administrator gives a reason. */
    REQUIRED_TRIAL,
    /** A write of {@code names.approval} becomes a proposal, or an administrator gives a reason. */
    APPROVAL,
    /** Clients don't write the properties that store plans and proposals. */
    RESERVED_NAMES,
    /** A proposal has an author, and nothing that only its approval can decide. */
    PROPOSABLE,
    /** The limits of names, values and whole writes. */
    SIZE,
    /** Names are valid and not protected, and values are text without expressions. */
    NAMES,
    /** As {@link #NAMES}, and values have the types and constraints that the application declares. */
    TYPES,
    /** As {@link #TYPES}, a mapping has each name below its prefix, and a flag stays one. */
    NEW_VALUES,
    /** The caller may write the properties that the write turns out to change. */
    RIGHTS,

    // The following rules come after retries are recognized. They see the current state if RuleChecks.needCurrentState says so.

    /** Conditions hold now, where the write would otherwise use up its idempotency key or be sent in vain. */
    CONDITIONS,
    /** It overwrites nothing that others have changed since the last import from the source in its {@link ImportLimits}. */
    DRIFT,

    /** It removes at most as many properties as its {@link ImportLimits} allow. */
    REMOVALS,
    /** No other end is planned before a begin, and this node can read the values that an end restores. */
    PLANNABLE,
    /** The application on this node could still start (ADR 0095). */
    NEXT_START,
    /** The other applications can use the new values, and could still start (ADR 0091). */
    OTHER_APPLICATIONS,

    // The following rules see the verdicts of the other applications.

    /** Another application with a name knows its own names that get new values. */
    KNOWN_NAMES,
    /** An application uses each name that gets a new value, if its {@link ImportLimits} demand that. */
    USED_NAMES,
    /** The running applications that read a secret have the key with which it is encrypted. */
    READABLE_SECRETS,
    /** With {@code unchecked=reject}: the applications that may read the names have made all their checks. */
    CHECKED,
    /** Running instances can try at least one value. An import needs none: a pipeline asks for a trial of every file. */
    TRIABLE;

    enum Stage {
        BEFORE_READ,
        AFTER_READ,
        AFTER_VERDICTS
    }

    Stage stage() {
        return compareTo(CONDITIONS) < 0 ? Stage.BEFORE_READ
                : compareTo(KNOWN_NAMES) < 0 ? Stage.AFTER_READ : Stage.AFTER_VERDICTS;
    }
}
