package io.quarkiverse.raftconfig.rest.imports;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.name.Embedding;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.rest.properties.WriteRequest;
import io.quarkiverse.raftconfig.writes.model.ImportSafeguards;
import io.quarkiverse.raftconfig.writes.model.ImportSource;

/**
 * The parameters that only imports have.
 *
 * @param replaces whether to remove properties that the file does not have
 * @param replacedProfiles of the properties with a profile, only those of these profiles are removed; null for all
 * @param skipsRefused whether to leave out properties that can't be stored, and import the others
 * @param prefix of the stored names that it may change; empty for all
 * @param ownPrefix the same for the own properties, if the file is for the namespace of an embedded store; otherwise null
 * @param isOfFlags whether the file is one of flagd
 * @param keepsSecrets whether to write only the secrets that the store lacks
 * @param source null if the file has none
 * @param keepsDrift whether to leave out overrides, and what others have changed since the last import from the source
 */
record ImportOptions(boolean replaces, @Nullable Set<String> replacedProfiles, boolean skipsRefused,
        ApplicationFile application, String prefix, @Nullable String ownPrefix, boolean isOfFlags, boolean keepsSecrets,
        boolean keepsLogLevels, @Nullable ImportSource source, boolean keepsDrift, ImportSafeguards safeguards) {

    private static final Pattern COUNT = Pattern.compile("[0-9]{1,9}");
    /** A URL with a user may have a token, which everybody could read in the history. */
    private static final Pattern SOURCE = Pattern.compile("(?!.*://[^/]*@)[!-~]{1,200}");
    private static final Pattern COMMIT = Pattern.compile("[!-~]{1,100}");
    private static final Pattern EXPORTED = Pattern.compile("exported=([0-9]{1,18})");
    /** Leaves room for the mark of the source, and for the words of an exemption. */
    private static final int COMMENT_LENGTH_MAX = 600;

    static ImportOptions of(ApiCall call, WriteRequest request, boolean isOfFlags, Embedding embedding) {
        ApplicationFile application = ApplicationFile.ofImport(call);
        String prefix = application.stored(PropertyFiles.prefix(call, isOfFlags));
        String drift = call.oneOf("drift", "reject", "keep", "overwrite");
        ImportSource source = source(call, request, prefix, embedding.own(prefix));
        ImportSafeguards safeguards = new ImportSafeguards(removalsMax(call),
                drift == null || drift.equals("reject") ? source : null, !"overwrite".equals(drift),
                List.of());
        return new ImportOptions("replace".equals(call.oneOf("mode", "merge", "replace")), replacedProfiles(call),
                call.oneOf("skip", "refused") != null, application, prefix, embedding.own(prefix), isOfFlags,
                call.oneOf("secrets", "missing") != null,
                call.oneOf("logLevels", "keep") != null, source, "keep".equals(drift), safeguards);
    }

    private static @Nullable Set<String> replacedProfiles(ApiCall call) {
        String given = call.get("replaceProfiles");
        if (given == null) {
            return null;
        }
        List<String> profiles = given.isEmpty() ? List.of() : List.of(given.split(",", -1));
        if (!profiles.stream().allMatch(PropertyName::isProfile)) {
            call.checks().addViolation("replaceProfiles",
                    "must be names of profiles, separated by commas, such as prod,orders");
        }
        return Set.copyOf(profiles);
    }

    private static @Nullable ImportSource source(ApiCall call, WriteRequest request, String prefix,
            @Nullable String ownPrefix) {
        RequestChecks checks = call.checks();
        String name = checks.matching(SOURCE, "source", call.get("source"),
                "must be 1 to 200 printable ASCII characters without spaces, and must not be a URL with a user or password");
        String commit = checks.matching(COMMIT, "commit", call.get("commit"),
                "must be 1 to 100 printable ASCII characters without spaces");
        if (name == null) {
            if (commit != null) {
                checks.addViolation("commit", "must be sent together with source");
            }
            return null;
        }
        String comment = request.comment();
        if (comment != null && !comment.isBlank()) {
            checks.limited("comment", comment, COMMENT_LENGTH_MAX);
        } else if (request.skipsTrial() || request.skipsApproval()) {
            // Otherwise the mark would pass for a reason.
            checks.addViolation("comment", ReasonCode.COMMENT_REQUIRED
                    .of(request.skipsTrial() ? "trial" : "approval", "why the import can't wait"));
        }
        long exportedAt = call.preferences().stream().map(EXPORTED::matcher).filter(Matcher::matches)
                .mapToLong(it -> Long.parseLong(it.group(1))).findFirst().orElse(0);
        return new ImportSource(name, commit, prefix, ownPrefix, exportedAt, call.preferences().contains("intent=add"));
    }

    private static long removalsMax(ApiCall call) {
        String count = call.checks().matching(COUNT, "maxRemovals", call.get("maxRemovals"), "must be a number, such as 5");
        return count != null && COUNT.matcher(count).matches() ? Long.parseLong(count) : ImportSafeguards.NONE.removalsMax();
    }

    /** As for rights, the prefix ends where a segment does: a replace of {@code shop} must not remove {@code shopping.x}. */
    boolean covers(String name) {
        return ParsedName.isBelow(prefix, name) || coversAsOwn(name);
    }

    boolean coversAsOwn(String name) {
        return ownPrefix != null && ParsedName.isBelow(ownPrefix, name);
    }

    /** Whether {@code stored} may be removed if the file lacks it. A flagd file has no lists, and no values but flags. */
    boolean mayRemove(Property stored) {
        String profile = ParsedName.of(stored.name()).profile();
        if (replacedProfiles != null && profile != null && !replacedProfiles.contains(profile)) {
            return false;
        }
        return !isOfFlags || (replaces && FeatureFlags.isValue(stored.value()));
    }

    /** Whether {@code name} is left as it is, whatever the file has. */
    boolean ignores(String name, NameRules names) {
        return keepsLogLevels
                && (LogLevelNames.isSetBy(name) || LogLevelNames.withQuotes(name) != null || names.isOfLogging(name));
    }
}
