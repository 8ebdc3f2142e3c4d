package io.quarkiverse.raftconfig.writes.rules;

import java.util.List;

import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;

/** What an administrator can leave out in an emergency, with a reason. */
enum AdminExemption {
    FROM_TRIAL("without a trial", "trial", "why the value can't be tried first"),
    FROM_APPROVAL("without approval", "approval", "why nobody can approve the change first");

    /** Begins the comment. */
    private final String without;
    private final String skipped;
    /** What the reason must say. */
    private final String why;

    AdminExemption(String without, String skipped, String why) {
        this.without = without;
        this.skipped = skipped;
        this.why = why;
    }

    /**
     * Requires an administrator, and a reason in the comment.
     *
     * @param names of the properties that need it
     */
    void check(Write write, List<String> names) {
        write.rights().requireAdmin("a write " + without + " of " + PropertyName.shortened(names, name -> name));
        String reason = write.transaction().comment();
        int lengthMax = WriteOptions.COMMENT_LENGTH_MAX - without.length() - 2;
        if (reason == null || reason.isBlank()) {
            throw RejectedWrite.invalid("comment", ReasonCode.COMMENT_REQUIRED.of(skipped, why));
        } else if (reason.length() > lengthMax) {
            throw RejectedWrite.invalid("comment", "must have at most " + lengthMax + " characters for a write " + without);
        }
    }

    /** The same write, with a comment that says what was left out. Store it only after {@link #check}. */
    Write noted(Write write) {
        return write.with(write.transaction().commented(without + ": " + write.transaction().comment()));
    }
}
