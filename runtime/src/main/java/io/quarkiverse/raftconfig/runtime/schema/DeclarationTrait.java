package io.quarkiverse.raftconfig.runtime.schema;

/** A flag that marks a special case of a {@link PropertyDeclaration}. */
public enum DeclarationTrait {
    /** The name of a {@code @ConfigProperty}, not an element of it. */
    INJECTED,
    /** A map of values in a mapping: its last {@code *} stands for any text, also with dots. */
    ANY_KEY,
    /** Its converter converts the whole text, though its type may be a list or map. */
    ONE_TEXT,
    /** A {@code Secret} of a mapping. */
    SECRET,
    /** Of feature flags. They are not secrets, whatever words their names have. */
    FLAG,
    /** Of a live mapping or class that is also injected where it keeps its values. */
    ALSO_KEPT,
    /** Live only because of the setting {@code live}: the code does not ask for new values. */
    MADE_LIVE,
    /** In a bean that may live for a moment or until the stop, such as a {@code @Dependent} one that is looked up. */
    LIFETIME_UNKNOWN,
    /** An {@code Instance} with {@code @WithCaching}: it reads the value at its first use, and keeps it. */
    READ_AT_FIRST_USE,
    /** In an {@code Optional}, a {@code Supplier} or the like. Quarkus starts even if it can't convert the value. */
    UNCHECKED_AT_START,
    /** Read at each lookup of a bean. Whether the application keeps that bean is not known. */
    LOOKED_UP,
    /** The whole {@code cron} or {@code every} of a job, with a default value in the annotation. */
    SCHEDULE_WITH_DEFAULT,
    /** Of a setting of another extension that can be stored. All declarations at one place are names of one setting. */
    SETTING,
    /** Of a {@link #SETTING}: a name that only counts if the setting has no value of its own. */
    DEFAULT,
    /** Of a setting of Quarkus: lists for people show another of its names. */
    OTHER_NAME,
    /**
     * Of a setting that is {@link #TUNABLE}, or below a prefix in {@code quarkus.raft-config.open}. It is read at the start.
     */
    OPENED,
    /** Of a setting that each application opens, such as a timeout or the size of a pool. */
    TUNABLE,
    /** Of a {@link #TUNABLE} setting that a member does not open, because a wrong value could prevent its own undo. */
    ONLY_FOLLOWERS,
    /** As {@link #OPENED}, but the build has fixed it. */
    FIXED,
    /** Its converter checks flags, also those of other applications. It declares no property. */
    FLAG_CHECK,
    /** Its name is the beginning of the names that an extension passes to its library. It declares no property. */
    LIBRARY,
    /** Its class lists the names of the configuration, and may read any of them. It declares no property. */
    LISTING,
    /** Its code passes this name to {@code Config}. It declares no property, because that code may expect any value. */
    READ_BY_NAME,
    /** Of Spring's {@code @ConfigurationProperties} that nothing injects. */
    NOT_INJECTED,
    /** Of a mapping with {@code @StaticInitSafe}. Quarkus creates it before the node starts, and keeps that instance. */
    STATIC_INIT
}
