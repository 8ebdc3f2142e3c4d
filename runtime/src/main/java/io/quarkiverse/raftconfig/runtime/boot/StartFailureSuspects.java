package io.quarkiverse.raftconfig.runtime.boot;

import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;

/**
 * Lists the replicated properties that may have made the application's start fail, for the log. It has names only, no values.
 *
 * @param valuesBefore the value of {@code startup.values} that starts the application without these changes
 * @param changes a sentence about each property, who has changed it, and when
 */
record StartFailureSuspects(String valuesBefore, String changes) {
    private static final String NONE = "none";
    /** So that the message stays short. */
    private static final int SHOWN_MAX = 3;

    /**
     * @param read what the application has read
     * @param isRead false for the names that can't have had an effect on it
     * @param lastGood the revision with which it last started; null if unknown
     */
    static StartFailureSuspects of(ClientVisibleState read, Predicate<String> isRead, @Nullable Long lastGood) {
        if (lastGood == null || lastGood > read.revision() || !read.reaches(lastGood)) {
            Map<String, Revision> last = read.lastChangesAfter(0, isRead);
            return new StartFailureSuspects(NONE, last.isEmpty() ? "But the history has no change of a property that it reads."
                    : "The last changes were: " + shown(last) + ".");
        }
        Map<String, Revision> changed = read.differingFrom(lastGood, isRead);
        String since = " since the application last started on this node, at revision " + lastGood;
        return changed.isEmpty() ? new StartFailureSuspects(NONE, "But no replicated property has changed" + since + ".")
                : new StartFailureSuspects(lastGood == 0 ? NONE : lastGood.toString(),
                        "Changed" + since + ": " + shown(changed) + ".");
    }

    private static String shown(Map<String, Revision> changed) {
        String newest = changed.entrySet().stream().limit(SHOWN_MAX)
                .map(it -> PropertyName.printable(it.getKey() + " (revision " + it.getValue().revision()
                        + (it.getValue().by().isEmpty() ? "" : " by " + it.getValue().by())
                        + " at " + it.getValue().at().truncatedTo(ChronoUnit.SECONDS) + ")"))
                .collect(Collectors.joining(", "));
        return changed.size() <= SHOWN_MAX ? newest : newest + " and " + (changed.size() - SHOWN_MAX) + " more";
    }
}
