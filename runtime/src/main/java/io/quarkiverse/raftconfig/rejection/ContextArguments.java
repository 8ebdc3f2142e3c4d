package io.quarkiverse.raftconfig.rejection;

import java.util.List;

/** The arguments that a reason with any code can have. They say where it was found, and leave the code as it is. */
public final class ContextArguments {
    /** Another application has given the reason. */
    public static final String APPLICATION = "application";
    /** The build of that application, if several run. */
    public static final String BUILD = "build";
    /** The reason concerns this other property, whose value the write changes. */
    public static final String DEPENDENT = "dependent";
    /** The reason concerns the time after the planned end of a temporary value. */
    public static final String AFTER_PLANNED_END = "afterPlannedEnd";
    /** A member has given the reason for the write of a follower. */
    public static final String FORWARDED = "forwarded";
    /** What that member has rejected. */
    public static final String PROPERTY = "property";

    public static final List<String> ALL = List.of(APPLICATION, BUILD, DEPENDENT, AFTER_PLANNED_END, FORWARDED, PROPERTY);

    private ContextArguments() {
    }
}
