package io.quarkiverse.raftconfig.fleet.followers;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The ways in which an instance can be worse during a trial than before it. The writer can accept each of them. */
public enum ObjectionKind {
    /** More requests get a status from 500 on. */
    FAILURES,
    /** More requests get a status from 400 to 499. */
    REFUSALS,
    /** Requests take longer, or hang. */
    LATENCY,
    /** More errors are logged. */
    ERRORS;

    /** In frames, settings, parameters and the history. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Leaves out the words of a later version. An instance does not object for a reason that it does not know. */
    public static List<ObjectionKind> named(Collection<String> words) {
        return Stream.of(values()).filter(it -> words.contains(it.word())).toList();
    }
}
