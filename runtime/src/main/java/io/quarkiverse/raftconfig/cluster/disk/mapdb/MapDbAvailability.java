package io.quarkiverse.raftconfig.cluster.disk.mapdb;

/** Checks whether MapDB is on the class path. A member needs it, but a follower may be packaged without it. */
public final class MapDbAvailability {
    /** A constant for the build of a native executable, which then leaves out the code that needs MapDB. */
    public static final boolean IS_MISSING = isMissing();
    public static final String HOW_TO_ADD = "This application was built without MapDB (org.mapdb:mapdb), which a member needs for "
            + "its data directory. Use quarkus-raft-config-embedded, and don't remove or exclude MapDB";

    private MapDbAvailability() {
    }

    private static boolean isMissing() {
        try {
            Class.forName("org.mapdb.Store", false, MapDbAvailability.class.getClassLoader());
            return false;
        } catch (ClassNotFoundException e) {
            return true;
        }
    }
}
