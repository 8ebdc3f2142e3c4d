package io.quarkiverse.raftconfig.rest.properties;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.ETags;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;

/**
 * The headers {@code If-Match} and {@code If-None-Match} of a write.
 *
 * @param ifMatch a revision, or {@link #ANY}; null if missing
 * @param isForNew whether the write is only for a property that does not exist ({@code If-None-Match: *})
 */
record Precondition(@Nullable Long ifMatch, boolean isForNew) {

    static final Precondition NONE = new Precondition(null, false);

    private static final long ANY = -1;

    static Precondition of(ApiCall call) {
        RequestChecks checks = call.checks();
        String match = call.header("If-Match");
        Long ifMatch = "*".equals(match) ? Long.valueOf(ANY)
                : ETags.newest(match, checks, "must be * or an ETag, such as \"42\"");
        String noneMatch = call.header("If-None-Match");
        if (noneMatch != null && !noneMatch.equals("*")) {
            checks.addViolation("ifNoneMatch", "must be * on a write");
        } else if (noneMatch != null && match != null) {
            checks.addViolation("ifNoneMatch", "must not be sent together with If-Match");
        }
        return new Precondition(ifMatch, noneMatch != null);
    }

    boolean matchesAnyRevision() {
        return ifMatch != null && ifMatch == ANY;
    }

    long matchedRevision() {
        return ifMatch == null ? Transaction.ANY_REVISION : ifMatch;
    }

    /** For a write of one property. */
    Expectation expectation() {
        if (isForNew) {
            return Expectation.absent();
        } else if (ifMatch == null) {
            return Expectation.none();
        }
        // Revision 0 must not match any property, and no property has the largest possible revision.
        return ifMatch == ANY ? Expectation.present() : Expectation.revision(ifMatch == 0 ? Long.MAX_VALUE : ifMatch);
    }
}
